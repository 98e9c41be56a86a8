package io.kittenfs.store.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Seeds;
import io.kittenfs.log.Command;
import io.kittenfs.store.RandomCommands;
import io.kittenfs.store.SameCommands;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** Any command can be decoded from its bytes. */
class CommandRoundTripTest {
  private final StoreCodec codec = new StoreCodec();

  @Test
  void anyCommandComesBack() {
    Seeds.each(100, choices -> new RandomCommands(choices).ofEachKind().forEach(this::check));
  }

  private void check(StoreCommand<?> command) {
    byte[] bytes = codec.encode(command);
    Command<?> read = codec.decode(ByteBuffer.wrap(bytes));
    SameCommands.assertSame(read, command);
    assertThat(codec.encode(read)).isEqualTo(bytes);
  }
}
