package io.kittenfs.s3.uploads;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.keys.BucketDirectory;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyListing;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.keys.Value;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.bucket.Quota;
import io.kittenfs.s3.operations.ObjectFields;
import io.kittenfs.s3.operations.UploadIds;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.ValuePart;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of multipart uploads, which is stored in keys of the cluster: {@code .s3/ID} has the
 * target key and the headers of the future object, {@code .s3/ID/00001-N} has the first part, and
 * {@code .s3/done/ID} has the ETag of the completed object. The number N is chosen so that a part
 * is in the same slot as the target, whose owner can then join the parts. These keys expire after a
 * week, or as a lifecycle rule says. Safe for use by many threads.
 */
final class UploadState {
  static final int MAX_PARTS = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(UploadState.class);

  private static final String UPLOADS_PREFIX = PartKey.PREFIX;
  private static final String COMPLETED_PREFIX = UPLOADS_PREFIX + "done/";

  static final Optional<Duration> A_WEEK = Optional.of(Duration.ofDays(7));

  /**
   * How long the marker of a completed upload is kept in a bucket with a quota. The time is short
   * because the quota does not count these markers.
   */
  private static final Optional<Duration> COMPLETED_MARKER_TTL_WITH_QUOTA =
      Optional.of(Duration.ofMinutes(10));

  /** The most bytes that are read from an upload's own keys: more than a key and an ETag take. */
  private static final int MAX_TEXT_BYTES = 4096;

  private final BucketDirectory buckets;
  private final ClusterKeys keys;
  private final Executor cleanup;

  /** A part that was stored. */
  record Part(Key key, ListingEntry entry) {
    int number() {
      return PartKey.of(key).orElseThrow().number();
    }

    String etag() {
      return ObjectFields.etag(entry);
    }

    ValuePart listed() {
      return new ValuePart(key.text(), entry.etag());
    }
  }

  /**
   * @param cleanup deletes the parts of complete uploads
   */
  UploadState(BucketDirectory buckets, Executor cleanup) {
    this.buckets = buckets;
    this.keys = buckets.keys();
    this.cleanup = cleanup;
  }

  static Key partKey(String id, int number, Target target) {
    return new PartKey(UPLOADS_PREFIX + id + "/", number).keyInSlot(target.key().slot());
  }

  /** Stores the description of a new upload, with the options of its future object. */
  void create(String id, Target target, PutOptions options) {
    int days = buckets.settings(target.bucket()).daysUntilUploadAbort(target.text());
    keys.put(
        Key.of(UPLOADS_PREFIX + id),
        options.withTtl(Optional.of(Duration.ofDays(days))),
        ReplayableBody.of(target.text().getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * The description of an upload, with the header fields of its value.
   *
   * @throws S3Error when there is no such upload for this target
   */
  ValueInfo requireUpload(String id, Target target) {
    if (UploadIds.isValid(id)) {
      Optional<Value> upload = keys.get(Key.of(UPLOADS_PREFIX + id), ReadOptions.NONE);
      if (upload.isPresent() && text(upload.get()).equals(target.text())) {
        return upload.get().info();
      }
    }
    throw noSuchUpload(id);
  }

  private static S3Error noSuchUpload(String id) {
    return new S3Error(
        404, "NoSuchUpload", "There is no upload " + id + ": it ended, or has expired.");
  }

  /**
   * Deletes and refuses a stored part whose upload has ended meanwhile. Completing or aborting an
   * upload deletes its key and then lists its parts, so either that listing or this check finds
   * each part.
   */
  void refuseIfUploadEnded(String id, Key part) {
    try {
      if (keys.head(Key.of(UPLOADS_PREFIX + id)).isPresent()) {
        return;
      }
    } catch (KittenException e) {
      // The part is stored, and at worst stays until it expires.
      LOG.debug("The state of the upload {} is unknown", id, e);
      return;
    }
    tryDelete(id, List.of(part));
    throw noSuchUpload(id);
  }

  /**
   * Returns the ETag of the object if an earlier request has completed this upload, so that a
   * client's retry of that request gets the same answer.
   */
  Optional<String> etagOfComplete(String id, Target target) {
    if (!UploadIds.isValid(id)) {
      return Optional.empty();
    }
    return text(Key.of(COMPLETED_PREFIX + id))
        .filter(text -> text.endsWith('"' + target.text()))
        .map(text -> text.substring(0, text.length() - target.text().length()));
  }

  /** Deletes an upload and its parts. */
  void abort(String id) throws IOException {
    // The upload is deleted after its parts, so that an abort can be repeated after a failure.
    deleteAll(keysOfParts(id));
    keys.delete(Key.of(UPLOADS_PREFIX + id), ChangeOptions.NONE, true);
    tryDeleteParts(id);
  }

  /**
   * Marks an upload as complete and deletes it, as far as that is possible now. Its value is
   * stored, so a failure here must not reach the client. Parts that stay expire.
   */
  void finish(String id, Target target, String etag) {
    boolean hasQuota = !buckets.settings(target.bucket()).quota().equals(Quota.NONE);
    try {
      keys.put(
          Key.of(COMPLETED_PREFIX + id),
          PutOptions.ofType(MediaTypes.BYTES)
              .withTtl(hasQuota ? COMPLETED_MARKER_TTL_WITH_QUOTA : A_WEEK),
          ReplayableBody.of((etag + target.text()).getBytes(StandardCharsets.UTF_8)));
    } catch (KittenException e) {
      LOG.info("The completion of the upload {} cannot be repeated: {}", id, e.getMessage());
    }
    tryDelete(id, List.of(Key.of(UPLOADS_PREFIX + id)));
    cleanup.execute(() -> tryDeleteParts(id));
  }

  private void tryDeleteParts(String id) {
    try {
      tryDelete(id, keysOfParts(id));
    } catch (IOException | KittenException e) {
      LOG.info("The parts of the upload {} cannot be listed, and expire: {}", id, e.getMessage());
    }
  }

  private List<Key> keysOfParts(String id) throws IOException {
    return parts(id).stream().map(Part::key).toList();
  }

  private void tryDelete(String id, List<Key> leftoverKeys) {
    try {
      deleteAll(leftoverKeys);
    } catch (KittenException e) {
      LOG.info("Parts of the upload {} stay until they expire: {}", id, e.getMessage());
    }
  }

  private void deleteAll(List<Key> keysToDelete) {
    keys.runAll(
            keysToDelete.stream()
                .map(key -> new KeyCall.Delete(key, ChangeOptions.NONE, true))
                .toList())
        .forEach(KeyOutcome::orThrow);
  }

  /** The text of a key that describes an upload; empty if there is no such key. */
  private Optional<String> text(Key key) {
    return keys.get(key, ReadOptions.NONE).map(UploadState::text);
  }

  private static String text(Value value) {
    try (value) {
      return new String(value.read(MAX_TEXT_BYTES), StandardCharsets.UTF_8);
    }
  }

  List<Part> parts(String id) throws IOException {
    return parts(id, 0, Integer.MAX_VALUE);
  }

  /** Lists at most {@code maxParts} parts whose numbers are above {@code afterPartNumber}. */
  List<Part> parts(String id, int afterPartNumber, int maxParts) throws IOException {
    String folder = UPLOADS_PREFIX + id + "/";
    Key start = new PartKey(folder, Math.min(afterPartNumber, MAX_PARTS)).keyAfterPart();
    KeyListing listing = keys.list(ListScope.of(folder), Optional.of(start), maxParts);
    List<Part> parts = new ArrayList<>();
    while (parts.size() < maxParts) {
      Optional<ListedKey> part = listing.next();
      if (part.isEmpty()) {
        break;
      }
      if (PartKey.of(part.get().key()).isPresent()) {
        parts.add(new Part(part.get().key(), part.get().entry()));
      }
    }
    return parts;
  }
}
