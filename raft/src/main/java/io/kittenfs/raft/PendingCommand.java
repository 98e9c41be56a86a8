package io.kittenfs.raft;

import java.nio.ByteBuffer;

/** A command that was submitted here and has no result yet. */
final class PendingCommand<R> extends WaitingCaller<R> {
  final ByteBuffer bytes;
  final int maxSizeBytes;

  /**
   * @param bytes the encoded command
   * @param maxSizeBytes the room that it takes in queues and entries, at least its size
   */
  PendingCommand(long deadline, byte[] bytes, int maxSizeBytes) {
    super(deadline);
    this.bytes = ByteBuffer.wrap(bytes);
    this.maxSizeBytes = maxSizeBytes;
  }
}
