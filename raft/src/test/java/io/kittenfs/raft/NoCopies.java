package io.kittenfs.raft;

import java.io.IOException;
import java.util.function.BooleanSupplier;

/** For members that lack no entry that the log has removed. */
final class NoCopies implements SnapshotSource {
  @Override
  public void copy(BooleanSupplier isCancelled, Switchover switchover) throws IOException {
    throw new IOException("there are no other copies");
  }
}
