package io.kittenfs.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Samples;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.cluster.ClusterMap;
import io.kittenfs.wire.cluster.ClusterView;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SlotTableTest {
  private static SlotTable table(Choices choices) {
    SlotTable.Builder table = SlotTable.EMPTY.toBuilder();
    int owner = 0;
    for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
      owner = choices.nextInt(10) == 0 ? choices.nextInt(5) - 1 : owner;
      table.set(slot, owner, choices.nextInt(50) == 0 ? 2 : owner + 1);
    }
    return table.build();
  }

  @Test
  void isReadAsItWasWritten() {
    Seeds.each(100, choices -> checkReadAsWritten(table(choices)));
  }

  private void checkReadAsWritten(SlotTable table) throws IOException {
    assertThat(WireJson.read(WireJson.write(table), SlotTable.class)).isEqualTo(table);
    ClusterView view =
        new ClusterView(
            new UUID(1, 2),
            1,
            5,
            List.of(Samples.member(4, new UUID(3, 4), "http://a:1", Instant.EPOCH, false)),
            table);
    ClusterMap map = ClusterMap.of(view);
    assertThat(map.table()).isEqualTo(table);
    assertThat(WireJson.read(WireJson.write(map), ClusterMap.class)).isEqualTo(map);
  }

  @Test
  void mergingTakesTheHigherEpochOfEachSlot() {
    Seeds.each(100, choices -> checkMerged(table(choices), table(choices)));
  }

  private static void checkMerged(SlotTable one, SlotTable other) {
    SlotTable merged = one.merge(other);

    for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
      SlotTable right = other.epoch(slot) > one.epoch(slot) ? other : one;
      assertThat(merged.group(slot)).isEqualTo(right.group(slot));
      assertThat(merged.epoch(slot)).isEqualTo(right.epoch(slot));
    }
    assertThat(merged.merge(one)).isEqualTo(merged);
  }

  @Test
  void theRangesOfAWorkerAreItsSlots() {
    Seeds.each(100, choices -> checkRanges(table(choices)));
  }

  private static void checkRanges(SlotTable table) {
    List<SlotRange> ranges = table.rangesOf(2);
    for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
      int wanted = slot;
      List<SlotRange> with =
          ranges.stream().filter(range -> range.from() <= wanted && wanted <= range.to()).toList();
      assertThat(with).hasSize(table.group(slot) == 2 ? 1 : 0);
      assertThat(with).allMatch(range -> range.epoch() == table.epoch(wanted));
    }
    assertThat(table.slotCountOf(2)).isEqualTo((int) table.slotsOf(2).count());
  }

  @Test
  void aTableWithoutOwnersIsShort() {
    assertThat(new String(WireJson.write(SlotTable.EMPTY), java.nio.charset.StandardCharsets.UTF_8))
        .isEqualTo("[]");
    assertThat(SlotTable.EMPTY.isEmpty()).isTrue();
    assertThat(SlotTable.EMPTY.group(0)).isEqualTo(SlotTable.NO_OWNER);
    assertThat(ClusterMap.of(ClusterView.EMPTY).slots()).isEmpty();
  }
}
