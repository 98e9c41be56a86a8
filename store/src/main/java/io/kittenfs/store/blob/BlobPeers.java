package io.kittenfs.store.blob;

import io.kittenfs.error.KittenException;
import io.kittenfs.log.LogPosition;
import io.kittenfs.store.Store;
import io.kittenfs.store.transfer.SnapshotInstall;
import io.kittenfs.store.value.BlobId;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;

/**
 * Access to the other copies of a store. Large values need it, because their files do not travel in
 * the log, and so does a copy that lacks more than the log still has. Thread-safe.
 */
public interface BlobPeers {
  /** For a store with a single copy: no other copy needs its files or has any. */
  BlobPeers NONE = new NoBlobPeers();

  /** Whether the store can have other copies; never changes. */
  boolean hasOthers();

  /** Whether so many disks are known to be full that no majority has room. Does not block. */
  boolean areFull();

  /** Begins to send a file to the other copies. Does not block. */
  Replication replicate(OutgoingBlob blob);

  /** Asks the other copies to remove a file that no record names. Does not wait for them. */
  void discard(BlobId id);

  /**
   * Asks the other copies for a file, one at a time, until the receiver accepts it. If a transfer
   * is damaged or breaks off, the next copy is asked. Copies that did not respond recently are
   * asked last.
   *
   * @return whether the receiver accepted the file; false when no copy that responds has it
   *     complete
   * @throws KittenException when the receiver throws one, other than BAD_GATEWAY
   */
  boolean fetch(BlobId id, Receiver receiver);

  /**
   * Asks the other copies for a range of a file, in the same way as {@link #fetch(BlobId,
   * Receiver)} does for a whole file.
   */
  boolean fetch(BlobId id, long offset, long length, Receiver receiver);

  /**
   * Asks the other copies whether a later command in the log has removed the record of a file, so
   * that no copy needs the file.
   *
   * @param referencedAt a log entry at which a record named the file
   * @return whether a copy that has this entry confirms that; false when none responds
   */
  boolean isDropped(BlobId id, LogPosition referencedAt);

  /**
   * Whether the other members confirm that they lack a file. Called after {@link #fetch} has
   * failed.
   *
   * @param allowsOneSilentMember whether one member may give no answer, so that a failed member can
   *     still be replaced
   */
  boolean isLost(BlobId id, boolean allowsOneSilentMember);

  /**
   * Fetches all rows of the leader's copy, as of one moment, in the format that {@link
   * SnapshotInstall#receiveRows} reads.
   *
   * @throws KittenException when the receiver throws one
   * @throws IOException when no other copy leads, or the leader does not respond or breaks off
   */
  void fetchRows(Receiver receiver) throws IOException;

  /**
   * Asks the leader how many commands its store has, after it has confirmed that it still leads. A
   * copy with as many commands has everything that any copy had acknowledged when this was called.
   * Does not block.
   *
   * @return completes with that number, or exceptionally with a KittenException when no other copy
   *     is known to lead, or the leader does not respond in time or cannot confirm that it leads
   */
  CompletableFuture<Long> commandsAtLeader();

  /**
   * Asks the leader to erase the values kept for undo that were deleted up to this time; see {@link
   * Store#purgeUndoValues}. Does not wait, and ignores failures.
   */
  void purgeUndoValues(long upToMillis);

  /** The sending of one file. Used by one thread at a time. */
  @FunctionalInterface
  interface Replication {
    /**
     * Slows the upload down to the speed of replication: waits while the local file is far ahead of
     * what a majority has received, so that the client need not wait long for its response after
     * the last byte. Called whenever the file has grown, and when its content is known.
     */
    default void keepPace() {}

    /**
     * Waits until a majority of all copies has the file durably. The file must be durable in this
     * copy already. The remaining copies receive the rest meanwhile, or fetch the file later.
     *
     * @throws KittenException UNAVAILABLE when too many copies fail or are silent, DISK_FULL when
     *     too many disks are full; some copies may have the file then: {@link #discard} it
     */
    void awaitMajority();

    /** Ends what is still being sent. Does not block. */
    default void cancel() {}
  }

  /** A file that can be read once for each copy that needs it. */
  @FunctionalInterface
  interface Source {
    /**
     * Opens the file at its beginning. The caller closes it.
     *
     * @throws IOException when the file cannot be read
     */
    InputStream open() throws IOException;
  }

  /** Receives a file, or rows, from another copy. */
  @FunctionalInterface
  interface Receiver {
    /**
     * Stores the data durably.
     *
     * @param bytes may be closed by this method
     * @throws KittenException BAD_GATEWAY when the data is damaged, another code when this node
     *     cannot store it
     * @throws IOException when the transfer breaks off
     */
    void receive(InputStream bytes) throws IOException;
  }
}
