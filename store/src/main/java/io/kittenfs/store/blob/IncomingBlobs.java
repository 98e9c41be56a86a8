package io.kittenfs.store.blob;

import com.google.common.hash.HashCode;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.IoAction;
import io.kittenfs.model.ValueDigests;
import io.kittenfs.store.record.TransferFormat;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.store.value.BlobValue;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, on this copy, the files of large values whose ids the leader has chosen: by receiving
 * them from another copy, from bytes kept while forwarding, or by joining parts. Thread-safe.
 */
public final class IncomingBlobs {
  private static final Logger LOGGER = LoggerFactory.getLogger(IncomingBlobs.class);

  private static final int COPY_BYTES = 64 << 10;

  private final BlobFiles files;
  private final ValueWriter.DiskSpace room;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final Scheduler scheduler;

  /** The blobs that are being created, each with a future that completes when its creation ends. */
  private final Map<BlobId, CompletableFuture<Void>> receiving = new ConcurrentHashMap<>();

  private final Map<BlobId, RelayedValue> relayed = new ConcurrentHashMap<>();

  /**
   * @param random thread-safe
   */
  public IncomingBlobs(
      BlobFiles files,
      ValueWriter.DiskSpace room,
      InstantSource clock,
      RandomGenerator random,
      Scheduler scheduler) {
    this.files = files;
    this.room = room;
    this.clock = clock;
    this.random = random;
    this.scheduler = scheduler;
  }

  /**
   * Stores a file that another copy sends, durably, unless it is already here.
   *
   * @param source the bytes of the file; opened only if needed, read to the end and closed
   * @throws KittenException BAD_GATEWAY when the bytes are damaged, DISK_FULL when there is no
   *     room, CONFLICT while another thread receives the same file; nothing is stored then
   * @throws IOException when the transfer breaks off
   */
  public void receive(BlobContent blob, BlobPeers.Source source) throws IOException {
    create(blob, () -> copy(blob, source));
  }

  /**
   * Stores a file like {@link #receive}, while the sending copy is still writing it. The digest is
   * not known in advance, so it follows the bytes.
   *
   * @param hasSha256 whether its digest is a SHA-256; see {@link ValueDigests}
   * @param expectedSize 0 if it is unknown
   * @param source the bytes of the file, followed by its digest
   * @param directBuffer a buffer for {@link DirectWrites}, if nobody will read this copy soon
   */
  public void receiveGrowing(
      BlobId id,
      boolean hasSha256,
      long expectedSize,
      BlobPeers.Source source,
      Optional<ByteBuffer> directBuffer)
      throws IOException {
    exclusively(
        id,
        () -> {
          if (!files.has(id)) {
            copyWithDigest(writer(id, hasSha256, expectedSize, directBuffer), source);
          }
        });
  }

  private static void copyWithDigest(ValueWriter writer, BlobPeers.Source source)
      throws IOException {
    try (writer;
        InputStream bytes = source.open()) {
      byte[] last = new byte[ValueDigests.BYTES];
      byte[] buffer = new byte[last.length + COPY_BYTES];
      if (bytes.readNBytes(buffer, 0, last.length) < last.length) {
        throw TransferFormat.damaged();
      }
      // The buffer always begins with the last bytes that were read, which are the digest if the
      // stream ends there.
      for (int read; (read = bytes.read(buffer, last.length, COPY_BYTES)) >= 0; ) {
        writer.write(buffer, 0, read);
        System.arraycopy(buffer, read, buffer, 0, last.length);
      }
      System.arraycopy(buffer, 0, last, 0, last.length);
      if (!(writer.finish(HashCode.fromBytes(last)) instanceof BlobValue)) {
        throw TransferFormat.damaged();
      }
    }
  }

  /**
   * Starts saving the bytes of a value that this machine forwards to the leader, so that the leader
   * need not send them back. The caller closes the result.
   */
  public RelayedValue relay() {
    BlobId name = BlobId.random(random);
    RelayedValue value =
        new RelayedValue(
            name, writer(name, Optional.empty()), scheduler, () -> relayed.remove(name));
    relayed.put(name, value);
    return value;
  }

  /**
   * Turns the bytes that {@link #relay} kept under a name into the file of a blob; false if that is
   * impossible.
   *
   * @throws KittenException CONFLICT while another thread receives the same file
   */
  public boolean takeRelayed(BlobContent blob, BlobId relayId) throws IOException {
    RelayedValue value = relayed.get(relayId);
    if (value != null) {
      create(blob, () -> value.turnIntoBlob(blob));
    }
    return files.has(blob.id(), blob.size());
  }

  boolean isReceiving(BlobId id) {
    return receiving.containsKey(id);
  }

  /** Completes when the current transfer of this file succeeds or fails; at once without one. */
  CompletableFuture<Void> endOfTransfer(BlobId id) {
    return receiving.getOrDefault(id, CompletableFuture.completedFuture(null));
  }

  /**
   * Creates a blob by joining part files that this copy has, repeating a join that another copy has
   * done. Does nothing if the blob is already here.
   *
   * @return false if that is impossible here, see {@link BlobFiles#join}
   * @throws KittenException CONFLICT while another thread receives the same file
   */
  public boolean join(BlobContent blob, List<BlobId> parts) {
    return join(blob, () -> files.join(blob, parts));
  }

  /** Creates a blob from the files of a copy's source, like {@link #join(BlobContent, List)}. */
  public boolean link(BlobContent blob, LinkableFiles source) {
    return join(blob, () -> files.link(blob, source.files()));
  }

  /**
   * Creates a joined blob by running an action that hard-links its parts, unless the blob is
   * already here. Returns false if linking is impossible.
   */
  boolean join(BlobContent blob, IoAction linking) {
    try {
      create(blob, linking);
      return true;
    } catch (IOException | UnsupportedOperationException e) {
      LOGGER.info(
          "The parts of blob {} cannot be linked, so they are copied: {}",
          blob.id().hex(),
          e.toString());
      return false;
    }
  }

  /** Runs an action that creates a blob, unless it is here. */
  private void create(BlobContent blob, IoAction creation) throws IOException {
    exclusively(
        blob.id(),
        () -> {
          if (!files.has(blob.id(), blob.size())) {
            creation.run();
          }
        });
  }

  /**
   * Runs the creation of a blob; throws CONFLICT if another thread is creating it. Meanwhile the
   * blob is protected from removal, so that if its record is stored and deleted again during the
   * creation, the file is removed afterwards.
   */
  private void exclusively(BlobId id, IoAction creation) throws IOException {
    if (receiving.putIfAbsent(id, new CompletableFuture<>()) != null) {
      throw new KittenException(
          ErrorCode.CONFLICT, "The file " + id.hex() + " is already being received.");
    }
    try {
      files.whilePinned(List.of(id), creation);
    } finally {
      receiving.remove(id).complete(null);
    }
  }

  private void copy(BlobContent blob, BlobPeers.Source source) throws IOException {
    try (ValueWriter writer =
            writer(blob.id(), ValueDigests.isSha256(blob.digest()), blob.size(), Optional.empty());
        InputStream bytes = source.open()) {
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

  /** Creates a writer, and refuses a file that cannot fit before its bytes are requested. */
  private ValueWriter writer(
      BlobId id, boolean hasSha256, long size, Optional<ByteBuffer> directBuffer) {
    ValueWriter writer = writer(id, directBuffer);
    writer.useSha256(hasSha256);
    writer.expect(size);
    return writer;
  }

  private ValueWriter writer(BlobId id, Optional<ByteBuffer> directBuffer) {
    return new ValueWriter(
        0,
        () -> new StagedFile(files, id, scheduler, directBuffer),
        ValueWriter.Listener.NONE,
        clock,
        room);
  }
}
