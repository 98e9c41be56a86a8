package io.kittenfs.raft;

import java.nio.ByteBuffer;

/** A command that was submitted here and has no result yet. */
final class PendingCommand<R> extends WaitingCaller<R> {
  final ByteBuffer bytes;
  final int weight;

  /**
   * @param bytes the encoded command
   * @param weight an upper bound of its size
   */
  PendingCommand(long deadline, byte[] bytes, int weight) {
    super(deadline);
    this.bytes = ByteBuffer.wrap(bytes);
    this.weight = weight;
  }
}
