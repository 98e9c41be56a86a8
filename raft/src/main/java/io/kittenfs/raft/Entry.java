package io.kittenfs.raft;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * An entry of the log: version(1) term(8) writer(8) number(8) count(4), then the length(4) and the
 * bytes of each command, with big-endian numbers.
 *
 * <p>The term is that of the leadership for which the entry was made. An entry that was appended in
 * another term is void: it changes nothing, on any copy. That happens when a node lost its
 * leadership and regained it without noticing. So the fate of an entry is certain as soon as an
 * entry of a higher term is committed, however late it was appended.
 *
 * @param term the term in which it must be appended
 * @param writer a random number of the process that created it
 * @param number distinguishes it from other entries of that process
 * @param commands the encoded commands, in order; empty in an entry that only verifies that this
 *     node still leads
 */
record Entry(long term, long writer, long number, List<ByteBuffer> commands) {
  private static final byte VERSION = 1;
  private static final int HEADER_BYTES = 1 + 3 * Long.BYTES + Integer.BYTES;

  /** Encodes the entry; the buffers of the commands do not change. */
  byte[] encode() {
    int size = HEADER_BYTES;
    for (ByteBuffer command : commands) {
      size += Integer.BYTES + command.remaining();
    }
    ByteBuffer out = ByteBuffer.allocate(size);
    out.put(VERSION).putLong(term).putLong(writer).putLong(number).putInt(commands.size());
    for (ByteBuffer command : commands) {
      out.putInt(command.remaining()).put(command.duplicate());
    }
    return out.array();
  }

  /**
   * Decodes an entry; its commands share these bytes.
   *
   * @throws KittenException INTERNAL when this node cannot read the bytes
   */
  static Entry decode(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    try {
      if (in.get() != VERSION) {
        throw damaged(null);
      }
      long term = in.getLong();
      long writer = in.getLong();
      long number = in.getLong();
      int count = in.getInt();
      List<ByteBuffer> commands = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        int size = in.getInt();
        commands.add(in.slice(in.position(), size));
        in.position(in.position() + size);
      }
      if (in.hasRemaining()) {
        throw damaged(null);
      }
      return new Entry(term, writer, number, commands);
    } catch (BufferUnderflowException | IllegalArgumentException | IndexOutOfBoundsException e) {
      throw damaged(e);
    }
  }

  private static KittenException damaged(RuntimeException cause) {
    return new KittenException(
        ErrorCode.INTERNAL,
        "An entry of the log is damaged, or was written by a later version of KittenFS.",
        cause);
  }
}
