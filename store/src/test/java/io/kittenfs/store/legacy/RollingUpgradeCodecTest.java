package io.kittenfs.store.legacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.store.RandomCommands;
import io.kittenfs.store.SameCommands;
import io.kittenfs.store.command.BeginValueRowsCommand;
import io.kittenfs.store.command.FormatCommand;
import io.kittenfs.store.command.PutCommand;
import io.kittenfs.store.command.SampleCommands;
import io.kittenfs.store.command.StoreCodec;
import io.kittenfs.store.command.StoreCommand;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Until all workers are upgraded, a command is written as 1.3.0 reads it, or is refused. */
class RollingUpgradeCodecTest {
  private final LegacyCodec codec = new LegacyCodec(new StoreCodec(), () -> false);

  @Test
  void anyCommandComesBackOrIsRefused() {
    Seeds.each(100, choices -> new RandomCommands(choices).ofEachKind().forEach(this::check));
  }

  private void check(StoreCommand<?> command) {
    if (command instanceof BeginValueRowsCommand
        || command.toString().contains("condition=AsScanned[")) {
      assertRefused(command);
      return;
    }
    byte[] bytes = codec.encode(command);

    assertThat(bytes[0]).isEqualTo(PositionalLayout.VERSION);
    SameCommands.assertSame(
        codec.decode(ByteBuffer.wrap(bytes)),
        command instanceof FormatCommand it
            ? new UpgradeStep.FormatSlots(it.slots(), it.owned())
            : command);
  }

  @Test
  void aFieldThatFormat7LacksIsNotDropped() {
    PutCommand put = (PutCommand) SampleCommands.ALL.get("RepairCommand");
    assertThat(codec.encode(put)).isNotEmpty();

    assertRefused(put.withExpires(Optional.of(Instant.ofEpochMilli(1))));
  }

  private void assertRefused(StoreCommand<?> command) {
    assertThatThrownBy(() -> codec.encode(command))
        .isInstanceOfSatisfying(
            Refusal.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.CONFLICT));
  }
}
