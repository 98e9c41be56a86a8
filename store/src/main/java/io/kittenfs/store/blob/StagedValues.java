package io.kittenfs.store.blob;

import com.google.common.collect.Lists;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.ValueSource;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.store.value.BlobValue;
import io.kittenfs.store.value.StagedValue;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Complete values that no record of the store names yet. Thread-safe. */
public final class StagedValues {
  /**
   * A record may only name a blob that was staged less than this long ago. Older ones may be
   * removed as orphans.
   */
  private static final long MAX_STAGED_MILLIS = Duration.ofHours(1).toMillis();

  private final int inlineMax;
  private final BlobFiles files;
  private final ValueWriter.DiskSpace room;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final BlobPeers peers;
  private final Scheduler scheduler;

  private final IncomingBlobs incoming;

  /** The blobs that are sent to other copies, and that no record names yet. */
  private final Map<BlobId, BlobPeers.Replication> replications = new ConcurrentHashMap<>();

  /**
   * @param inlineMax the size in bytes of the largest value that is stored in its record instead of
   *     a file
   * @param random chooses the names of blobs; thread-safe
   */
  public StagedValues(
      int inlineMax,
      BlobFiles files,
      ValueWriter.DiskSpace room,
      InstantSource clock,
      RandomGenerator random,
      BlobPeers peers,
      Scheduler scheduler) {
    this.scheduler = scheduler;
    this.inlineMax = inlineMax;
    this.files = files;
    this.room = room;
    this.clock = clock;
    this.random = random;
    this.peers = peers;
    this.incoming = new IncomingBlobs(files, room, clock, random, scheduler);
  }

  /**
   * The size in bytes of the largest value that is stored in its record instead of a file; see
   * {@link StoreOptions#inlineMax}.
   */
  public int inlineMax() {
    return inlineMax;
  }

  /** Starts a value. */
  public ValueWriter newValue() {
    return writer(inlineMax);
  }

  /** A large value with a new id and no file, for a record whose file is lost. */
  public StagedValue withoutFile(long size, byte[] digest) {
    return new BlobValue(BlobId.random(random), size, digest, clock.millis());
  }

  /** Starts a value that gets a file even if it is small. */
  public ValueWriter newBlob() {
    return writer(0);
  }

  private ValueWriter writer(int maxInlineBytes) {
    return new ValueWriter(
        maxInlineBytes,
        () -> new StagedFile(files, BlobId.random(random), scheduler, Optional.empty()),
        peers.hasOthers() ? new ReplicatingListener() : ValueWriter.Listener.NONE,
        clock,
        room);
  }

  /** Sends a file to the other copies while it is written. */
  private final class ReplicatingListener implements ValueWriter.Listener {
    private FollowedFile file;
    private BlobPeers.Replication replication;

    @Override
    public void created(BlobId id, ValueWriter.ExpectedValue plan) {
      file = new FollowedFile(id, plan, files, scheduler);
      replication = peers.replicate(file);
      replications.put(id, replication);
    }

    @Override
    public void grewBy(byte[] bytes, int offset, int length) {
      file.grewBy(bytes, offset, length);
      replication.keepPace();
    }

    @Override
    public void ended(BlobContent content) {
      file.end(content);
      replication.keepPace();
    }

    @Override
    public void givenUp() {
      file.abandon();
      discardOnOtherCopies(file.id());
    }
  }

  /** The receiver for the files that other copies send to this one. */
  public IncomingBlobs incoming() {
    return incoming;
  }

  /**
   * Stages a value that consists of blobs, on a majority of the copies.
   *
   * @return empty if they cannot be joined here
   * @throws KittenException as {@link #replicate}
   */
  public Optional<StagedValue> join(List<BlobContent> parts, long size, byte[] digest) {
    return stageLinks(
        size,
        digest,
        new ValueSource.Joined(Lists.transform(parts, BlobContent::asPart)),
        whole -> incoming.join(whole, Lists.transform(parts, BlobContent::id)));
  }

  /** Stages a value that shares the files of a copy's source, as {@link #join} does. */
  public Optional<StagedValue> link(
      ValueSource.Copied source, LinkableFiles sourceFiles, byte[] digest) {
    return stageLinks(
        sourceFiles.size(), digest, source, whole -> incoming.link(whole, sourceFiles));
  }

  private Optional<StagedValue> stageLinks(
      long size, byte[] digest, ValueSource source, Predicate<BlobContent> linking) {
    BlobValue whole = new BlobValue(BlobId.random(random), size, digest, clock.millis());
    if (!linking.test(BlobContent.of(whole))) {
      return Optional.empty();
    }
    try {
      replications.put(
          whole.id(),
          peers.replicate(
              new OutgoingBlob.CompleteBlob(
                  BlobContent.of(whole),
                  Optional.of(source),
                  () -> files.read(whole.id()).stream())));
      replicate(whole);
      return Optional.of(whole);
    } catch (KittenException e) {
      discard(whole);
      throw e;
    }
  }

  /**
   * Checks that there is room for a value, apart from its bytes. May wait until there is.
   *
   * @throws KittenException DISK_FULL otherwise
   */
  public void checkSpace() {
    room.require(0);
    checkOtherCopies();
  }

  /**
   * Whether so many disks of the other copies are known to be full that no majority has room. Does
   * not block.
   */
  public boolean areOtherCopiesFull() {
    return peers.areFull();
  }

  /**
   * Checks that a majority of the copies has room, as far as that is known. Does not wait.
   *
   * @throws KittenException DISK_FULL otherwise
   */
  public void checkOtherCopies() {
    if (areOtherCopiesFull()) {
      throw new KittenException(
          ErrorCode.DISK_FULL,
          "Too many of the disks that would store this are nearly full, so nothing was stored. Delete"
              + " something, add disk space, or lower --min-free; reads and deletes still work.");
    }
  }

  /**
   * Waits until a majority of the store's copies has the value. Call this for each value, before a
   * record names it. If it fails, {@linkplain #discard discard} the value.
   *
   * @throws KittenException UNAVAILABLE when no majority can store the value, DISK_FULL when too
   *     many disks are full for a majority
   */
  public void replicate(StagedValue value) {
    if (peers.hasOthers() && value instanceof BlobValue blob) {
      Optional.ofNullable(replications.get(blob.id()))
          .orElseThrow(
              () -> new IllegalStateException("blob " + blob.id().hex() + " is not staged"))
          .awaitMajority();
    }
  }

  /** Ends the staging of a value when a record names it, or may name it. */
  public void endStaging(StagedValue value) {
    if (value instanceof BlobValue blob) {
      replications.remove(blob.id());
    }
  }

  /**
   * Checks that a record may still name this value.
   *
   * @throws KittenException UNAVAILABLE when the value was staged too long ago
   */
  public void checkFresh(StagedValue value) {
    if (value instanceof BlobValue blob
        && clock.millis() - blob.stagedMillis() > MAX_STAGED_MILLIS) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE, "This value waited too long to be stored. Send it again.");
    }
  }

  /** Removes a staged value that will have no record, also from the other copies. */
  public void discard(StagedValue value) {
    if (value instanceof BlobValue blob) {
      discardOnOtherCopies(blob.id());
      try {
        files.delete(blob.id());
      } catch (IOException e) {
        // No record names the file, so it is removed later as an orphan.
      }
    }
  }

  private void discardOnOtherCopies(BlobId id) {
    BlobPeers.Replication replication = replications.remove(id);
    if (replication != null) {
      replication.cancel();
      peers.discard(id);
    }
  }
}
