package io.kittenfs.store.legacy;

import io.kittenfs.log.Command;
import io.kittenfs.log.CommandCodec;
import io.kittenfs.store.command.FormatCommand;
import io.kittenfs.store.command.StoreCodec;
import io.kittenfs.store.command.StoreCommand;
import io.kittenfs.wire.Releases;
import io.kittenfs.wire.UpgradeGate;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads the commands of all formats. Writes those of format 7 until all workers are upgraded, and
 * refuses a command that format 7 cannot express. Thread-safe.
 */
public record LegacyCodec(StoreCodec present, UpgradeGate upgrade) implements CommandCodec {
  @Override
  public byte[] encode(Command<?> command) {
    if (command instanceof UpgradeStep step) {
      return PositionalWriter.encode(step);
    }
    byte[] tagged = present.encode(command);
    if (upgrade.isOpen()) {
      return tagged;
    }
    if (command instanceof FormatCommand format) {
      // The janitor adds the rest, as for any earlier store.
      return PositionalWriter.encode(new UpgradeStep.FormatSlots(format.slots(), format.owned()));
    }

    byte[] positional = PositionalWriter.encode((StoreCommand<?>) command);
    // Reading it back finds each field that format 7 lacks, also one that is added later.
    if (!Arrays.equals(tagged, present.encode(decode(ByteBuffer.wrap(positional))))) {
      throw Releases.notUpgraded();
    }
    return positional;
  }

  @Override
  public Command<?> decode(ByteBuffer bytes) {
    boolean isPositional = bytes.hasRemaining() && bytes.get(bytes.position()) < StoreCodec.VERSION;
    return isPositional ? PositionalReader.decode(bytes) : present.decode(bytes);
  }
}
