package io.kittenfs.store;

import com.google.common.cache.CacheBuilder;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.Digests;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.PartKey;
import io.kittenfs.store.blob.GrowingBlob;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.tasks.Mutex;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import io.kittenfs.wire.ValuePart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the SHA-256 of uploads in the background as their parts arrive, so that completing one
 * reads little. This is only a cache: after a restart it begins again with the first part.
 * Thread-safe.
 */
final class UploadDigests implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(UploadDigests.class);
  private static final int MAX_UPLOADS = 1_000;
  private static final int BUFFER_BYTES = GrowingBlob.BLOCK_BYTES;

  private final StoreReader reader;
  private final Scheduler scheduler;
  private final TaskQueue tasks;
  private final Map<String, Upload> uploads =
      CacheBuilder.newBuilder().maximumSize(MAX_UPLOADS).<String, Upload>build().asMap();

  UploadDigests(StoreReader reader, Scheduler scheduler) {
    this.reader = reader;
    this.scheduler = scheduler;
    this.tasks = new TaskQueue(scheduler, "upload-digests");
  }

  /**
   * Continues to hash an upload in the background if this newly stored key is one of its parts.
   * Does not block.
   */
  void onKeyStored(Key key) {
    PartKey.of(key)
        .map(PartKey::upload)
        .ifPresent(prefix -> {
          Upload upload = uploads.computeIfAbsent(prefix, _ -> new Upload());
          if (upload.isQueued.compareAndSet(false, true)) {
            tasks.execute(() -> upload.lock.run(() -> upload.catchUp(prefix)));
          }
        });
  }

  /**
   * The SHA-256 of the concatenation of these parts. Reads only the parts that are not hashed yet.
   *
   * @throws KittenException UNAVAILABLE when such a part has changed or is gone, INTERNAL when it
   *     cannot be read
   */
  byte[] sha256Of(List<Metadata> parts) {
    Upload upload =
        PartKey.of(parts.get(0).key())
            .map(first -> uploads.remove(first.upload()))
            .orElseGet(Upload::new);
    upload.lock.run(() -> upload.complete(parts));
    return upload.value.digest();
  }

  private final class Upload {
    private final Mutex lock = new Mutex(scheduler);
    private final AtomicBoolean isQueued = new AtomicBoolean();
    private final MessageDigest value = Digests.of("SHA-256");

    /**
     * A fingerprint of the parts that {@link #value} includes, because the client may complete the
     * upload with other parts.
     */
    private Hasher hashedPartsFingerprint = Hashing.sha256().newHasher();

    private int hashedPartCount;
    private boolean isComplete;

    void catchUp(String prefix) {
      isQueued.set(false);
      try {
        while (!isComplete && !tasks.isStopped()) {
          List<Metadata> next =
              reader
                  .list(
                      ListScope.of(new PartKey(prefix, hashedPartCount + 1).prefix()),
                      Optional.empty(),
                      new PageLimits(1, 1))
                  .entries();
          if (next.isEmpty()) {
            return;
          }
          addToFingerprint(hashedPartsFingerprint, next.get(0));
          read(next.get(0));
        }
      } catch (KittenException e) {
        LOGGER.debug("The digest of {} is computed later", prefix, e);
        reset();
      }
    }

    void complete(List<Metadata> parts) {
      isComplete = true;
      Hasher wanted = Hashing.sha256().newHasher();
      parts.stream().limit(hashedPartCount).forEach(part -> addToFingerprint(wanted, part));
      if (!wanted.hash().equals(hashedPartsFingerprint.hash())) {
        reset();
      }
      parts.subList(hashedPartCount, parts.size()).forEach(this::read);
    }

    private static void addToFingerprint(Hasher fingerprint, Metadata part) {
      fingerprint
          .putBytes(part.key().hash().bytes())
          .putLong(part.version())
          .putBytes(part.digest().asBytes());
    }

    private void reset() {
      value.reset();
      hashedPartsFingerprint = Hashing.sha256().newHasher();
      hashedPartCount = 0;
    }

    private void read(Metadata part) {
      try (OpenValue found =
          reader.get(part.key().hash()).orElseThrow(ValuePart.of(part)::changedError)) {
        ValuePart.of(part).requireUnchanged(found.metadata());
        ReadableByteChannel bytes = found.read(0, part.size());
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        while (bytes.read(buffer.clear()) >= 0) {
          if (tasks.isStopped()) {
            throw new KittenException(
                ErrorCode.UNAVAILABLE, "The store is closed. Try again when it is open.");
          }
          value.update(buffer.flip());
        }
      } catch (IOException e) {
        throw new KittenException(
            ErrorCode.INTERNAL,
            "The part " + part.key() + " cannot be read. Nothing was stored; upload it again.",
            e);
      }
      hashedPartCount++;
    }
  }

  @Override
  public void close() {
    tasks.close();
  }
}
