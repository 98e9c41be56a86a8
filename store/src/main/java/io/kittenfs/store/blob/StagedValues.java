package io.kittenfs.store.blob;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.IoAction;
import io.kittenfs.model.ValueDigests;
import io.kittenfs.store.record.BlobId;
import io.kittenfs.store.record.BlobValue;
import io.kittenfs.store.record.StagedValue;
import io.kittenfs.store.record.TransferFormat;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Complete values that no record of the store names yet. Thread-safe. */
public final class StagedValues {
  private static final Logger LOGGER = LoggerFactory.getLogger(StagedValues.class);

  /**
   * A record may only name a blob that was staged less than this long ago. Older ones may be
   * removed as orphans.
   */
  private static final long MAX_STAGED_MILLIS = Duration.ofHours(1).toMillis();

  private static final int COPY_BYTES = 64 << 10;

  private final int inlineMax;
  private final BlobFiles files;
  private final ValueWriter.Room room;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final BlobPeers peers;
  private final Scheduler scheduler;

  /** The blobs that were sent to other copies, and that no record names yet. */
  private final Set<BlobId> replicated = ConcurrentHashMap.newKeySet();

  /** The blobs that other copies are sending, each with the end of its transfer. */
  private final Map<BlobId, CompletableFuture<Void>> receiving = new ConcurrentHashMap<>();

  /**
   * @param inlineMax as {@link StoreOptions#inlineMax}
   * @param random chooses the names of blobs; thread-safe
   */
  public StagedValues(
      int inlineMax,
      BlobFiles files,
      ValueWriter.Room room,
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
  }

  /** As {@link StoreOptions#inlineMax}. */
  public int inlineMax() {
    return inlineMax;
  }

  /** Starts a value. */
  public ValueWriter newValue() {
    return writer(inlineMax, () -> BlobId.random(random));
  }

  /** Names a large value whose file is lost. */
  public StagedValue withoutFile(long size, byte[] digest) {
    return new BlobValue(BlobId.random(random), size, digest, clock.millis());
  }

  /** Starts a value that gets a file even if it is small. */
  public ValueWriter newBlob() {
    return writer(0, () -> BlobId.random(random));
  }

  private ValueWriter writer(int inMemory, Supplier<BlobId> id) {
    return new ValueWriter(inMemory, () -> new StagedFile(files, id.get(), scheduler), clock, room);
  }

  /**
   * Stores a file that another copy sends, durably, unless it is already here.
   *
   * @param sent the bytes of the file; opened only if needed, read to the end and closed
   * @throws KittenException BAD_GATEWAY when the bytes are damaged, DISK_FULL when there is no
   *     room, CONFLICT while another thread receives the same file; nothing is stored then
   * @throws IOException when the transfer breaks off
   */
  public void receive(BlobContent blob, BlobPeers.Source sent) throws IOException {
    create(
        blob,
        () -> {
          room.require(blob.size());
          copy(blob, sent);
        });
  }

  /** Completes when the current transfer of this file succeeds or fails; at once without one. */
  CompletableFuture<Void> endOfTransfer(BlobId id) {
    return receiving.getOrDefault(id, CompletableFuture.completedFuture(null));
  }

  /**
   * Joins blobs of this copy, as another copy has, unless the result is already here.
   *
   * @return false if that is impossible here, see {@link BlobFiles#join}
   * @throws KittenException CONFLICT while another thread receives the same file
   */
  public boolean join(BlobContent blob, List<BlobId> parts) {
    try {
      create(blob, () -> files.join(blob, parts));
      return true;
    } catch (IOException | UnsupportedOperationException e) {
      LOGGER.info(
          "The parts of blob {} cannot be linked, so they are copied: {}",
          blob.id().hex(),
          e.toString());
      return false;
    }
  }

  /**
   * Stages a value that consists of blobs, on a majority of the copies.
   *
   * @return empty if they cannot be joined here
   * @throws KittenException as {@link #replicate}
   */
  public Optional<StagedValue> join(List<BlobId> parts, long size, byte[] digest) {
    BlobValue whole = new BlobValue(BlobId.random(random), size, digest, clock.millis());
    if (!join(BlobContent.of(whole), parts)) {
      return Optional.empty();
    }
    try {
      replicate(whole, parts);
      return Optional.of(whole);
    } catch (KittenException e) {
      discard(whole);
      throw e;
    }
  }

  private void create(BlobContent blob, IoAction creation) throws IOException {
    if (receiving.putIfAbsent(blob.id(), new CompletableFuture<>()) != null) {
      throw new KittenException(
          ErrorCode.CONFLICT, "The file " + blob.id().hex() + " is already being received.");
    }
    try {
      if (!files.has(blob.id(), blob.size())) {
        creation.run();
      }
    } finally {
      receiving.remove(blob.id()).complete(null);
    }
  }

  private void copy(BlobContent blob, BlobPeers.Source sent) throws IOException {
    try (InputStream bytes = sent.open();
        ValueWriter writer = writer(0, blob::id)) {
      writer.useSha256(ValueDigests.isSha256(blob.digest()));
      byte[] buffer = new byte[COPY_BYTES];
      long left = blob.size();
      for (int read = bytes.read(buffer); read >= 0; read = bytes.read(buffer)) {
        left -= read;
        if (left < 0) {
          throw TransferFormat.damaged();
        }
        writer.write(buffer, 0, read);
      }
      writer.finish(blob.digest());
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

  /** As {@link BlobPeers#areFull}. */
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
   * Waits until a majority of the store's copies has the value. Call this once for each value,
   * before a record names it. If it fails, {@linkplain #discard discard} the value.
   *
   * @throws KittenException UNAVAILABLE when no majority has the value in time, DISK_FULL when too
   *     many disks are full for a majority
   */
  public void replicate(StagedValue value) {
    replicate(value, List.of());
  }

  private void replicate(StagedValue value, List<BlobId> parts) {
    if (peers.hasOthers()
        && value instanceof BlobValue blob
        // First, because some copies may have the value even if this fails.
        && replicated.add(blob.id())) {
      peers.replicate(BlobContent.of(blob), parts, () -> files.read(blob.id()).stream());
    }
  }

  /** Ends the staging of a value when a record names it, or may name it. */
  public void handOver(StagedValue value) {
    if (value instanceof BlobValue blob) {
      replicated.remove(blob.id());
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
      if (replicated.remove(blob.id())) {
        peers.discard(blob.id());
      }
      try {
        files.delete(blob.id());
      } catch (IOException e) {
        // It has no record.
      }
    }
  }
}
