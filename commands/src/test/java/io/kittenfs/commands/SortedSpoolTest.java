package io.kittenfs.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.commands.selection.KeyLookup;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.model.Key;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A spool returns what a stable sort in memory does, however often it has spilled. */
class SortedSpoolTest {

  record Row(String key, int number, Instant time) {}

  @Test
  void forRandomRows() {
    Comparator<Row> order = Comparator.comparing(Row::key, KeyLookup.ORDER);
    Seeds.each(
        50,
        choices -> {
          List<Row> rows =
              new ArrayList<>(
                  choices.list(
                      0,
                      60,
                      () ->
                          new Row(
                              choices.text(1, 2),
                              choices.nextInt(),
                              choices.of(null, Instant.EPOCH))));
          if (choices.nextBoolean()) {
            rows.sort(order);
          }
          try (SortedSpool<Row> spool =
              new SortedSpool<>(Row.class, order, choices.between(1, 20))) {
            rows.forEach(spool::add);
            rows.sort(Comparator.comparing(row -> Key.of(row.key())));
            for (int reading = 0; reading < 2; reading++) {
              List<Row> read = new ArrayList<>();
              spool.forEach(read::add);
              assertThat(read).isEqualTo(rows);
            }
          }
        });
  }
}
