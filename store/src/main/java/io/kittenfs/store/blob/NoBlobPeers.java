package io.kittenfs.store.blob;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.log.LogPosition;
import io.kittenfs.store.value.BlobId;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** Stands for the other copies of a store that has none. */
final class NoBlobPeers implements BlobPeers {
  @Override
  public boolean areFull() {
    return false;
  }

  @Override
  public boolean hasOthers() {
    return false;
  }

  @Override
  public Replication replicate(OutgoingBlob blob) {
    return () -> {};
  }

  @Override
  public boolean fetch(BlobId id, long offset, long length, Receiver receiver) {
    return false;
  }

  @Override
  public void discard(BlobId id) {}

  @Override
  public boolean fetch(BlobId id, Receiver receiver) {
    return false;
  }

  @Override
  public boolean isLost(BlobId id, boolean allowsOneSilentMember) {
    return false;
  }

  @Override
  public boolean isDropped(BlobId id, LogPosition referencedAt) {
    return false;
  }

  @Override
  public void fetchRows(Receiver receiver) throws IOException {
    throw new IOException("there is no other copy");
  }

  @Override
  public void purgeUndoValues(long upToMillis) {}

  @Override
  public CompletableFuture<Long> commandsAtLeader() {
    return CompletableFuture.failedFuture(
        new KittenException(ErrorCode.UNAVAILABLE, "There is no other copy."));
  }
}
