package io.kittenfs.s3.uploads;

import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyListing;
import io.kittenfs.keys.NoIndexException;
import io.kittenfs.keys.UploadDescription;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.UploadName;
import io.kittenfs.s3.operations.Buckets;
import io.kittenfs.s3.operations.UploadIds;
import io.kittenfs.s3.protocol.Parameters;
import io.kittenfs.s3.protocol.S3Request;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.s3.uploads.UploadPages.Upload;
import io.kittenfs.wire.ListedKey;
import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lists the uploads of a bucket that have not ended, from the index of {@link UploadName}s. Safe
 * for use by many threads.
 */
public final class UploadList {

  /** Sorts after all ids of uploads. */
  private static final String LAST_ID = "~";

  private final ClusterKeys keys;
  private final Buckets buckets;

  public UploadList(ClusterKeys keys, Buckets buckets) {
    this.buckets = buckets;
    this.keys = keys;
  }

  public void list(S3Request request, Target bucket) throws IOException {
    Parameters parameters = request.parameters();
    Set<Upload> found;
    try {
      found = new Search(bucket, parameters).inIndex();
    } catch (NoIndexException e) {
      found = new Search(bucket, parameters).withoutIndex();
    }
    buckets.requireExistsIfEmpty(request, bucket, found);
    UploadPages.page(bucket, parameters, found).write(request, 200);
  }

  /** The search for the uploads of one page. */
  private final class Search {

    private final String bucket;
    private final Parameters parameters;
    private final Set<Upload> found = new HashSet<>();

    /** Uploads whose targets must still be read, with the times at which they began. */
    private final Map<Key, Instant> uploadsWithUnreadTarget = new LinkedHashMap<>();

    Search(Target bucket, Parameters parameters) {
      this.bucket = bucket.text();
      this.parameters = parameters;
    }

    Set<Upload> inIndex() throws IOException {
      int needed = UploadPages.limit(parameters) + 1;
      UploadName start = UploadName.of(bucket + parameters.text("prefix"), "");
      String delimiter = start.isCut() ? "" : parameters.text("delimiter");
      KeyListing listing =
          keys.list(new ListScope(start.head(), delimiter).ofUploads(), marker(), needed);
      // Uploads whose names are truncated to the same text are not sorted by target in the index,
      // so all of them must be read.
      String cutHead = "";
      while (found.size() < needed || !cutHead.isEmpty()) {
        Optional<ListedKey> next = listing.next();
        if (next.isEmpty()) {
          break;
        }
        String before = cutHead;
        cutHead = add(next.get());
        if (!before.isEmpty() && !before.equals(cutHead)) {
          readTargets();
          cutHead = found.size() < needed ? cutHead : "";
        }
      }
      readTargets();
      return found;
    }

    /**
     * The position in the index after which to list. It is never after an upload that belongs on
     * the page.
     */
    private Optional<Key> marker() {
      String key = parameters.text("key-marker");
      String id = parameters.text("upload-id-marker");
      if (key.isEmpty()) {
        return Optional.empty();
      }
      UploadName first = UploadName.of(bucket + key, "");
      boolean isExact = !first.isCut() && (id.isEmpty() || UploadIds.isValid(id));
      return Optional.of(
          (isExact ? UploadName.of(bucket + key, id.isEmpty() ? LAST_ID : id) : first).key());
    }

    /**
     * Adds a listed upload or prefix. Returns the truncated target if the index has truncated it,
     * and otherwise empty text.
     */
    private String add(ListedKey listed) throws IOException {
      if (listed.isPrefix()) {
        add(listed.key().text(), "", Instant.EPOCH);
        return "";
      }
      UploadName name = UploadName.parse(listed.key());
      if (name.isCut()) {
        queueForBatchRead(name.descriptionKey(), listed.entry().modifiedAt());
        return name.head();
      }
      add(name.head(), name.id(), listed.entry().modifiedAt());
      return "";
    }

    private void add(UploadDescription upload) {
      add(upload.target(), UploadName.uploadIdIn(upload.key()).orElseThrow(), upload.initiated());
    }

    private void add(String target, String id, Instant initiated) {
      if (target.startsWith(bucket) && !target.equals(bucket) && Key.isWithinMaxLength(target)) {
        Upload upload = new Upload(Key.of(target.substring(bucket.length())), id, initiated);
        UploadPages.asListed(upload, parameters).ifPresent(found::add);
      }
    }

    /**
     * Searches all uploads without the index, which is needed until every group has built its
     * index.
     */
    Set<Upload> withoutIndex() {
      UploadDescription.all(keys).forEach(this::add);
      return found;
    }

    private void queueForBatchRead(Key descriptionKey, Instant initiated) {
      uploadsWithUnreadTarget.put(descriptionKey, initiated);
      if (uploadsWithUnreadTarget.size() == ClusterKeys.KEYS_PER_BATCH) {
        readTargets();
      }
    }

    private void readTargets() {
      UploadDescription.read(keys, uploadsWithUnreadTarget).forEach(this::add);
      uploadsWithUnreadTarget.clear();
    }
  }
}
