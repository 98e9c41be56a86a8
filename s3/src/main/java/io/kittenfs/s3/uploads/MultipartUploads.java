package io.kittenfs.s3.uploads;

import com.google.common.base.Ascii;
import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import com.google.common.hash.HashCode;
import com.google.common.io.BaseEncoding;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.request.ByteRange;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.keys.BucketDirectory;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.CopiedValues;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyListing;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.keys.Value;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.model.Checksum;
import io.kittenfs.model.Digests;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.Quota;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.event.EventType;
import io.kittenfs.s3.body.CheckedBody;
import io.kittenfs.s3.body.Checks;
import io.kittenfs.s3.operations.CopySource;
import io.kittenfs.s3.operations.ObjectFields;
import io.kittenfs.s3.operations.ObjectRoutes;
import io.kittenfs.s3.operations.SelfCopies;
import io.kittenfs.s3.operations.StoredChecksum;
import io.kittenfs.s3.operations.UploadIds;
import io.kittenfs.s3.operations.Versions;
import io.kittenfs.s3.protocol.KeepAliveResponse;
import io.kittenfs.s3.protocol.Parameters;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.S3Request;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.s3.protocol.XmlBody;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.ValuePart;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the operations of multipart uploads. The state of an upload is stored in keys of the
 * cluster: {@code .s3/ID} has the target key and the headers of the future object, {@code
 * .s3/ID/00001-N} has the first part, and {@code .s3/done/ID} has the ETag of the completed object.
 * The number N is chosen so that a part is in the same slot as the target, whose owner can then
 * join the parts. These keys expire after a week, or as a lifecycle rule says. Safe for use by many
 * threads.
 */
public final class MultipartUploads {
  private static final Logger LOG = LoggerFactory.getLogger(MultipartUploads.class);

  private static final String UPLOADS_PREFIX = PartKey.PREFIX;
  private static final String COMPLETED_PREFIX = UPLOADS_PREFIX + "done/";

  /**
   * The suffix of the key {@code .s3/ID/done}, with which earlier releases recorded that an upload
   * was completed.
   */
  private static final String LEGACY_COMPLETED_SUFFIX = "/done";

  private static final Optional<Duration> A_WEEK = Optional.of(Duration.ofDays(7));

  /**
   * How long the marker of a completed upload is kept in a bucket with a quota. The time is short
   * because the quota does not count these markers.
   */
  private static final Optional<Duration> COMPLETED_MARKER_TTL_WITH_QUOTA =
      Optional.of(Duration.ofMinutes(10));

  /** The most bytes that are read from an upload's own keys: more than a key and an ETag take. */
  private static final int MAX_TEXT_BYTES = 4096;

  /** The shortest time to live of a part, which allows for a node whose clock is ahead. */
  private static final long MIN_PART_SECONDS = 3_600;

  private static final String ALGORITHM = "x-amz-checksum-algorithm";
  private static final int MAX_PARTS = 10_000;

  private final ClusterKeys keys;
  private final BucketDirectory buckets;
  private final ObjectRoutes objects;
  private final RandomGenerator random;
  private final InstantSource clock;
  private final Scheduler scheduler;
  private final Executor cleanup;
  private final PartChecksums partChecksums;

  /** A part that was stored. */
  private record Part(Key key, ListingEntry entry) {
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
   * @param random a secure source: anyone who knows the id of an upload can add parts
   * @param cleanup deletes the parts of complete uploads
   */
  public MultipartUploads(
      BucketDirectory buckets,
      ObjectRoutes objects,
      RandomGenerator random,
      InstantSource clock,
      Scheduler scheduler,
      Executor cleanup) {
    this.cleanup = cleanup;
    this.buckets = buckets;
    this.keys = buckets.keys();
    this.partChecksums = new PartChecksums(keys);
    this.objects = objects;
    this.random = random;
    this.clock = clock;
    this.scheduler = scheduler;
  }

  private static Key partKey(String id, int number, Target target) {
    return new PartKey(UPLOADS_PREFIX + id + "/", number).keyInSlot(target.key().slot());
  }

  /**
   * Refuses an upload of this size if it would exceed the bucket's quota, before any of its parts
   * is sent.
   */
  public void requireQuotaFor(S3Request request, Target target, long bytes) {
    String bucket = target.bucket();
    Quota quota = buckets.settings(bucket).quota();
    if (!quota.equals(Quota.NONE)) {
      Usage used = keys.usage(bucket, 1).buckets().getOrDefault(bucket, Usage.ZERO);
      quota.require(bucket, used, Usage.of(0, bytes - bytesFreedBy(request, target)));
    }
  }

  /** The bytes of a quota that become free when an upload replaces its target. */
  private long bytesFreedBy(S3Request request, Target target) {
    BucketSettings bucket = buckets.settings(target.bucket());
    return bucket.quota().bytes() == null
            || bucket.versioning() == Versioning.ENABLED
            || request.signer().mustHoldOldValueOf(target)
        ? 0
        : keys.head(target.key())
            .filter(value -> value.version().filter(it -> !it.id().isNull()).isEmpty())
            .map(ValueInfo::size)
            .orElse(0L);
  }

  /** Begins an upload. */
  public void begin(S3Request request, Target target) throws IOException {
    Optional<String> algorithm = request.fields().nonEmpty(ALGORITHM);
    // Refuses an unknown algorithm now, since no part could have such a checksum.
    var unused = algorithm.map(Ascii::toLowerCase).map(Checksum::of);
    String id = UploadIds.next(random, request.signer());
    keys.put(
        Key.of(UPLOADS_PREFIX + id),
        ObjectFields.putOptions(request)
            .withTtl(
                Optional.of(
                    Duration.ofDays(
                        buckets.settings(target.bucket()).daysUntilUploadAbort(target.text())))),
        ReplayableBody.of(target.text().getBytes(StandardCharsets.UTF_8)));
    objects.keepBucketOf(target);
    algorithm.ifPresent(name -> request.header(ALGORITHM, name));
    Xml.of("InitiateMultipartUploadResult")
        .add("Bucket", target.bucket())
        .add("Key", target.object())
        .add("UploadId", id)
        .write(request, 200);
  }

  /**
   * The description of an upload, with the header fields of its value.
   *
   * @throws S3Error when there is no such upload for this target
   */
  private ValueInfo requireUpload(String id, Target target) {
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

  /** Stores a part, from the body or another object. */
  public void put(S3Request request, Target target) throws IOException {
    String id = UploadIds.fromRequest(request);
    int number = request.parameters().number("partNumber", 0, 1, MAX_PARTS);
    PutOptions options =
        optionsForPart(requireUpload(id, target), target, bytesFreedBy(request, target));
    Key part = partKey(id, number, target);
    if (!ObjectRoutes.isCopy(request)) {
      CheckedBody body = CheckedBody.of(request);
      WriteResult stored = keys.forRequest(request.requestId()).put(part, options, body);
      partChecksums.save(part, stored.tags().etag(), body.checksums());
      refuseIfUploadEnded(id, part);
      ObjectRoutes.answerStored(request, stored.tags());
      return;
    }
    CopySource source = objects.source(request);
    KeepAliveResponse answer = new KeepAliveResponse(request, scheduler);
    try {
      ValueInfo value = source.describe(request, keys);
      Optional<ByteRange.Part> range =
          request.header("x-amz-copy-source-range").map(text -> range(text, value.size()));
      CopiedValues body =
          range.isPresent()
              ? source.body(keys).add(source.object().key(), value, range.get())
              : source.body(keys).add(source.object().key(), value);
      String tags =
          SelfCopies.tagsOfPart(source, value, range.map(ByteRange.Part::first).orElse(0L), target);
      PutOptions tagged = options.withFields(options.fields().withTags(tags));
      String etag = ObjectFields.etag(answer.await(() -> keys.put(part, tagged, body)));
      refuseIfUploadEnded(id, part);
      answer.end(Xml.of("CopyPartResult").add("LastModified", clock.instant()).add("ETag", etag));
    } catch (S3Error | KittenException e) {
      answer.refuse(objects.refusalOfCopy(request, e, source).withBucketAndKeyOf(target));
    }
  }

  /**
   * Deletes and refuses a stored part whose upload has ended meanwhile. Completing or aborting an
   * upload deletes its key and then lists its parts, so either that listing or this check finds
   * each part.
   */
  private void refuseIfUploadEnded(String id, Key part) {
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
   * The options for storing a part. A part expires with its upload, because afterwards it would
   * still count against the quota and nobody could delete it.
   */
  private PutOptions optionsForPart(ValueInfo upload, Target target, long quotaCreditBytes) {
    Optional<Duration> left =
        upload
            .expires()
            .map(
                end ->
                    Duration.ofSeconds(
                        Math.max(
                            MIN_PART_SECONDS,
                            end.getEpochSecond() - clock.instant().getEpochSecond())));
    return PutOptions.of(
            PartKey.withQuotaCredit(
                RepresentationFields.ofType(PartKey.contentTypeFor(target.bucket())),
                quotaCreditBytes))
        .withTtl(left.or(() -> A_WEEK))
        .withWantsMd5(true);
  }

  private static ByteRange.Part range(String range, long sourceSize) {
    if (range.matches("bytes=[0-9]{1,18}-[0-9]{1,18}")) {
      String[] ends = range.substring("bytes=".length()).split("-", 2);
      long first = Long.parseLong(ends[0]);
      long last = Long.parseLong(ends[1]);
      if (first <= last && last < sourceSize) {
        return new ByteRange.Part(first, last - first + 1);
      }
      throw new S3Error(416, "InvalidRange", "The source has " + sourceSize + " bytes.");
    }
    throw S3Error.invalid("The range must have the form bytes=0-99.");
  }

  /** Joins the parts that the body lists. */
  public void complete(S3Request request, Target target) throws IOException {
    String id = UploadIds.fromRequest(request);
    List<Map<String, String>> wanted =
        XmlBody.read(
            CheckedBody.readListDocument(request, Checks.ofBody(request)),
            "Part",
            Stream.concat(Stream.of("PartNumber", "ETag"), ObjectChecksum.ELEMENTS.stream())
                .toList(),
            MAX_PARTS);

    Optional<String> done = etagOfComplete(id, target);
    if (done.isPresent()) {
      Xml result = completionXml(request, target, done.get());
      Optional<ValueInfo> stored =
          keys.head(target.key())
              .filter(value -> ObjectFields.etag(value.validators()).equals(done.get()));
      Versions.setVersionHeaders(request, stored.flatMap(ValueInfo::version));
      stored
          .flatMap(value -> StoredChecksum.of(value.fields()))
          .ifPresent(sum -> sum.addTo(result));
      result.write(request, 200);
      return;
    }
    RepresentationFields fields =
        requireUpload(id, target).fields().without(RepresentationFields.MD5);
    ChangeOptions change =
        ObjectFields.changeOptionsOfPut(request, target).as(EventType.COMPLETE_MULTIPART_UPLOAD);
    ClusterKeys cluster = keys.forRequest(request.requestId());
    List<ObjectChecksum> checksums = ObjectChecksum.of(request);
    KeepAliveResponse answer = new KeepAliveResponse(request, scheduler);
    try {
      List<Part> parts = requireListedParts(parts(id), wanted);
      RepresentationFields all = withMd5Of(parts, fields);
      long bytes = parts.stream().mapToLong(part -> part.entry().size()).sum();
      Optional<String> size = request.header("x-amz-mp-object-size");
      if (size.isPresent() && !size.get().equals(Long.toString(bytes))) {
        throw new S3Error(400, "InvalidRequest", "The parts have " + bytes + " bytes.");
      }
      List<ListingEntry> entries = parts.stream().map(Part::entry).toList();
      SelfCopies.checkParts(request, cluster, entries, fields, target);
      objects.setExpirationHeader(request, target.key());
      String type = request.header("x-amz-checksum-type").orElse("");
      // The last of these checksums is stored and returned: the one in the request's headers, or
      // else the one computed from its list of parts.
      List<StoredChecksum> sums = new ArrayList<>();
      WriteResult object =
          answer.await(
              () -> {
                PartChecksums.SavedChecksums saved = partChecksums.of(entries);
                sums.addAll(ObjectChecksum.verifyListed(wanted, entries, saved, type));
                for (ObjectChecksum checksum : checksums) {
                  sums.add(checksum.verify(entries, saved));
                }
                PutOptions options =
                    PutOptions.of(sums.isEmpty() ? all : Iterables.getLast(sums).addTo(all))
                        .withChange(change);
                WriteResult stored = join(cluster, parts, target.key(), options);
                finish(id, target, ObjectFields.etag(stored));
                return stored;
              });
      Versions.setVersionHeaders(request, object.version());
      Xml result = completionXml(request, target, ObjectFields.etag(object));
      Streams.findLast(sums.stream()).ifPresent(sum -> sum.addTo(result));
      answer.end(result);
    } catch (S3Error | KittenException e) {
      answer.refuse(S3Error.ofS3OrKittenException(e).withBucketAndKeyOf(target));
    }
  }

  /**
   * Adds the ETag that clients expect for a multipart object: the MD5 of the parts' MD5s, a hyphen,
   * and the number of parts. Adds nothing if a part has no MD5.
   */
  private static RepresentationFields withMd5Of(List<Part> parts, RepresentationFields fields) {
    if (parts.stream().anyMatch(part -> part.entry().md5() == null)) {
      return fields;
    }
    MessageDigest md5 = Digests.of("MD5");
    parts.forEach(part -> md5.update(HashCode.fromString(part.entry().md5()).asBytes()));
    return fields.with(
        RepresentationFields.PARTS_MD5, HashCode.fromBytes(md5.digest()) + "-" + parts.size());
  }

  private static Xml completionXml(S3Request request, Target target, String etag) {
    return Xml.of("CompleteMultipartUploadResult")
        .add("Location", target.url(request))
        .add("Bucket", target.bucket())
        .add("Key", target.object())
        .add("ETag", etag);
  }

  /**
   * Returns the ETag of the object if an earlier request has completed this upload, so that a
   * client's retry of that request gets the same answer.
   */
  private Optional<String> etagOfComplete(String id, Target target) {
    if (!UploadIds.isValid(id)) {
      return Optional.empty();
    }
    return text(Key.of(COMPLETED_PREFIX + id))
        .or(() -> text(Key.of(UPLOADS_PREFIX + id + LEGACY_COMPLETED_SUFFIX)))
        .filter(text -> text.endsWith('"' + target.text()))
        .map(text -> text.substring(0, text.length() - target.text().length()));
  }

  /**
   * Returns the stored parts that the client lists. Refuses the list if it is out of order, or if a
   * part is missing or has another ETag.
   */
  private static List<Part> requireListedParts(
      List<Part> storedParts, List<Map<String, String>> listedParts) {
    Map<Integer, Part> byNumber = new HashMap<>();
    storedParts.forEach(part -> byNumber.put(part.number(), part));
    List<Part> chosen = new ArrayList<>();
    int last = 0;
    for (Map<String, String> each : listedParts) {
      int number = parsePartNumber(each.get("PartNumber"));
      if (number <= last) {
        throw new S3Error(400, "InvalidPartOrder", "List the parts in their order.");
      }
      last = number;
      Part part = byNumber.get(number);
      String etag = each.getOrDefault("ETag", "").replace("\"", "");
      if (part == null || !part.etag().equals('"' + etag + '"')) {
        throw new S3Error(
            400, "InvalidPart", "Part " + number + " is missing, or has another ETag.");
      }
      chosen.add(part);
    }
    return chosen;
  }

  /** Stores parts under a key, one after the other. */
  private WriteResult join(ClusterKeys cluster, List<Part> parts, Key key, PutOptions options) {
    if (parts.stream().allMatch(part -> part.key().slot() == key.slot())) {
      return cluster.join(key, options, parts.stream().map(Part::listed).toList());
    }
    // An earlier release began this upload, so its parts may be in any slot and must be copied.
    return cluster.put(key, options, read(parts));
  }

  private CopiedValues read(List<Part> parts) {
    CopiedValues value = new CopiedValues(keys);
    parts.forEach(part -> value.add(part.key(), part.entry().etag(), part.entry().size()));
    return value;
  }

  private static int parsePartNumber(String text) {
    if (text == null || !text.matches("[0-9]{1,5}")) {
      throw new S3Error(400, "MalformedXML", "Each part needs a PartNumber.");
    }
    return Integer.parseInt(text);
  }

  /** Aborts an upload: deletes it and its parts, and stores no object. */
  public void abort(S3Request request, Target target) throws IOException {
    String id = UploadIds.fromRequest(request);
    var unused = requireUpload(id, target);
    // The upload is deleted after its parts, so that an abort can be repeated after a failure.
    deleteAll(keysOfParts(id));
    keys.delete(Key.of(UPLOADS_PREFIX + id), ChangeOptions.NONE, true);
    tryDeleteParts(id);
    request.status(204);
  }

  /**
   * Marks an upload as complete and deletes it, as far as that is possible now. Its value is
   * stored, so a failure here must not reach the client. Parts that stay expire.
   */
  private void finish(String id, Target target, String etag) {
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
    return keys.get(key, ReadOptions.NONE).map(MultipartUploads::text);
  }

  private static String text(Value value) {
    try (value) {
      return new String(value.read(MAX_TEXT_BYTES), StandardCharsets.UTF_8);
    }
  }

  private List<Part> parts(String id) throws IOException {
    return parts(id, 0, Integer.MAX_VALUE);
  }

  /** Lists at most {@code maxParts} parts whose numbers are above {@code afterPartNumber}. */
  private List<Part> parts(String id, int afterPartNumber, int maxParts) throws IOException {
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

  /** Lists the parts of an upload. */
  public void list(S3Request request, Target target) throws IOException {
    String id = UploadIds.fromRequest(request);
    var unused = requireUpload(id, target);
    Parameters parameters = request.parameters();
    int after = parameters.number("part-number-marker", 0, 0, Integer.MAX_VALUE);
    int limit = parameters.number("max-parts", MAX_PARTS, 0, Integer.MAX_VALUE);
    List<Part> rest = parts(id, after, Math.min(limit, MAX_PARTS) + 1);
    List<Part> page = rest.subList(0, Math.min(limit, rest.size()));
    Xml answer =
        UploadPages.addOwners(Xml.of("ListPartsResult"))
            .add("Bucket", target.bucket())
            .add("Key", target.object())
            .add("UploadId", id)
            .add("PartNumberMarker", after)
            .add("NextPartNumberMarker", page.isEmpty() ? after : Iterables.getLast(page).number())
            .add("MaxParts", limit)
            .add("IsTruncated", rest.size() > limit);
    PartChecksums.SavedChecksums checksums =
        partChecksums.of(page.stream().map(Part::entry).toList());
    for (Part part : page) {
      answer
          .begin("Part")
          .add("PartNumber", part.number())
          .add("LastModified", part.entry().modifiedAt())
          .add("ETag", part.etag())
          .add("Size", part.entry().size());
      checksums
          .saved(part.entry())
          .forEach(
              (algorithm, sum) ->
                  answer.add(
                      "Checksum" + Ascii.toUpperCase(algorithm),
                      BaseEncoding.base64().encode(sum.asBytes())));
      answer.end("Part");
    }
    answer.write(request, 200);
  }
}
