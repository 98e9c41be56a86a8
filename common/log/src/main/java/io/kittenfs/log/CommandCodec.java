package io.kittenfs.log;

import io.kittenfs.error.KittenException;
import java.nio.ByteBuffer;

/**
 * Encodes the commands of one state machine, for a log that sends them to other nodes or stores
 * them itself. Thread-safe.
 */
public interface CommandCodec {
  /**
   * Encodes a command. Commands with the same meaning have the same bytes.
   *
   * @throws IllegalArgumentException when the state machine has no such command
   * @throws io.kittenfs.error.Refusal CONFLICT when some node could not read it
   */
  byte[] encode(Command<?> command);

  /**
   * Decodes a command from the bytes between the position and the limit of this buffer. The buffer
   * does not change, and the command keeps no reference to it.
   *
   * @throws KittenException INTERNAL when this release cannot read the bytes: they have a later
   *     format, are incomplete, continue after the end of the command, or are damaged in another
   *     way
   */
  Command<?> decode(ByteBuffer bytes);
}
