package io.kittenfs.s3.uploads;

import com.google.common.base.Ascii;
import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import com.google.common.hash.HashCode;
import com.google.common.io.BaseEncoding;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.request.ByteRange;
import io.kittenfs.keys.BucketDirectory;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.CopiedValues;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.model.Digests;
import io.kittenfs.model.Key;
import io.kittenfs.model.PartKey;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.Quota;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.model.event.EventType;
import io.kittenfs.model.history.GivenTimes;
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
import io.kittenfs.s3.uploads.UploadState.Part;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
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

/**
 * Answers the operations of multipart uploads, whose state is in {@link UploadState}. Safe for use
 * by many threads.
 */
public final class MultipartUploads {
  /** The shortest time to live of a part, which allows for a node whose clock is ahead. */
  private static final long MIN_PART_SECONDS = 3_600;

  private final ClusterKeys keys;
  private final BucketDirectory buckets;
  private final ObjectRoutes objects;
  private final RandomGenerator random;
  private final InstantSource clock;
  private final Scheduler scheduler;
  private final UploadState state;
  private final PartChecksums partChecksums;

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
    this.state = new UploadState(buckets, cleanup);
    this.buckets = buckets;
    this.keys = buckets.keys();
    this.partChecksums = new PartChecksums(keys);
    this.objects = objects;
    this.random = random;
    this.clock = clock;
    this.scheduler = scheduler;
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
    ChecksumSettings checksum = ChecksumSettings.of(request);
    PutOptions options = ObjectFields.putOptions(request);
    String id = UploadIds.next(random, request.signer());
    state.create(id, target, options.withFields(checksum.addTo(options.fields())));
    objects.keepBucketOf(target);
    checksum
        .algorithm()
        .ifPresent(
            name -> request.header(StoredChecksum.ALGORITHM_HEADER, Ascii.toUpperCase(name)));
    Xml.of("InitiateMultipartUploadResult")
        .add("Bucket", target.bucket())
        .add("Key", target.object())
        .add("UploadId", id)
        .write(request, 200);
  }

  /** Stores a part, from the body or another object. */
  public void put(S3Request request, Target target) throws IOException {
    String id = UploadIds.fromRequest(request);
    int number = request.parameters().number("partNumber", 0, 1, UploadState.MAX_PARTS);
    ValueInfo upload = state.requireUpload(id, target);
    Optional<String> algorithm = ChecksumSettings.of(upload.fields()).algorithm();
    PutOptions options = optionsForPart(upload, target, bytesFreedBy(request, target));
    Key part = UploadState.partKey(id, number, target);
    if (!ObjectRoutes.isCopy(request)) {
      CheckedBody body = CheckedBody.of(request);
      Optional<String> missing = algorithm.filter(name -> !body.algorithms().contains(name));
      WriteResult stored =
          keys.forRequest(request.requestId())
              .put(part, StoredChecksum.computing(missing, options), body);
      partChecksums.save(part, stored.tags().etag(), body.checksums());
      state.refuseIfUploadEnded(id, part);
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
      PutOptions tagged =
          StoredChecksum.computing(algorithm, options.withFields(options.fields().withTags(tags)));
      WriteResult stored = answer.await(() -> keys.put(part, tagged, body));
      state.refuseIfUploadEnded(id, part);
      Xml result =
          Xml.of("CopyPartResult")
              .add("LastModified", clock.instant())
              .add("ETag", ObjectFields.etag(stored));
      algorithm
          .flatMap(any -> StoredChecksum.read(keys, part, stored))
          .ifPresent(sum -> sum.addTo(result));
      answer.end(result);
    } catch (S3Error | KittenException e) {
      answer.refuse(objects.refusalOfCopy(request, e, source).withBucketAndKeyOf(target));
    }
  }

  /**
   * The options for storing a part. A part expires with its upload, because afterwards it would
   * still count against the quota and nobody could delete it.
   */
  private PutOptions optionsForPart(ValueInfo upload, Target target, long quotaCreditBytes) {
    Optional<Duration> left =
        upload
            .expires()
            .map(end ->
                Duration.ofSeconds(
                    Math.max(
                        MIN_PART_SECONDS,
                        end.getEpochSecond() - clock.instant().getEpochSecond())));
    return PutOptions.of(
            PartKey.withQuotaCredit(
                RepresentationFields.ofType(PartKey.contentTypeFor(target.bucket())),
                quotaCreditBytes))
        .withTtl(left.or(() -> UploadState.A_WEEK))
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
        XmlBody.tree(CheckedBody.readListDocument(request, Checks.ofBody(request)))
            .list(
                "Part",
                Stream.concat(Stream.of("PartNumber", "ETag"), ObjectChecksum.ELEMENTS.stream())
                    .toList(),
                UploadState.MAX_PARTS);

    Optional<String> done = state.etagOfComplete(id, target);
    if (done.isPresent()) {
      repeatCompletion(request, target, done.get());
      return;
    }
    RepresentationFields upload = state.requireUpload(id, target).fields();
    ChecksumSettings asked = ChecksumSettings.of(upload);
    String type = asked.typeAtCompletion(request);
    RepresentationFields fields =
        upload.without(RepresentationFields.MD5).without(RepresentationFields.S3_CHECKSUM);
    ChangeOptions change =
        ObjectFields.changeOptionsOfPut(request, target).as(EventType.COMPLETE_MULTIPART_UPLOAD);
    ClusterKeys cluster = keys.forRequest(request.requestId());
    List<ObjectChecksum> checksums = ObjectChecksum.of(request, type);
    KeepAliveResponse answer = new KeepAliveResponse(request, scheduler);
    try {
      List<Part> parts = requireListedParts(state.parts(id), wanted);
      RepresentationFields all = withMd5Of(parts, fields);
      long bytes = parts.stream().mapToLong(part -> part.entry().size()).sum();
      Optional<String> size = request.header("x-amz-mp-object-size");
      if (size.isPresent() && !size.get().equals(Long.toString(bytes))) {
        throw new S3Error(400, "InvalidRequest", "The parts have " + bytes + " bytes.");
      }
      List<ListingEntry> entries = parts.stream().map(Part::entry).toList();
      GivenTimes times = SelfCopies.checkParts(request, cluster, entries, fields, target);
      objects.setExpirationHeader(request, target.key(), fields, bytes);
      // The last of these checksums is stored and returned: the one that the upload began with, or
      // the one in the request's headers, or else the one computed from its list of parts.
      List<StoredChecksum> sums = new ArrayList<>();
      WriteResult object =
          answer.await(() -> {
            PartChecksums.SavedChecksums saved = partChecksums.of(entries);
            sums.addAll(ObjectChecksum.verifyListed(wanted, entries, saved, type));
            for (ObjectChecksum checksum : checksums) {
              sums.add(checksum.verify(entries, saved));
            }
            Optional<String> missing =
                asked
                    .algorithm()
                    .filter(
                        name -> checksums.stream().noneMatch(it -> it.algorithm().equals(name)));
            if (missing.isPresent()) {
              sums.add(ObjectChecksum.compute(missing.get(), type, entries, saved));
            }
            PutOptions options =
                PutOptions.of(sums.isEmpty() ? all : Iterables.getLast(sums).addTo(all))
                    .withChange(change)
                    .withTimes(times);
            WriteResult stored = join(cluster, parts, target.key(), options);
            state.finish(id, target, ObjectFields.etag(stored));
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

  private void repeatCompletion(S3Request request, Target target, String etag) throws IOException {
    Xml result = completionXml(request, target, etag);
    Optional<ValueInfo> stored =
        keys.head(target.key()).filter(value -> ObjectFields.etag(value.validators()).equals(etag));
    Versions.setVersionHeaders(request, stored.flatMap(ValueInfo::version));
    stored.flatMap(value -> StoredChecksum.of(value.fields())).ifPresent(sum -> sum.addTo(result));
    result.write(request, 200);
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
    // Only parts in the slot of the key can be joined in place, so these are copied.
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
    var _ = state.requireUpload(id, target);
    state.abort(id);
    request.status(204);
  }

  /** Lists the parts of an upload. */
  public void list(S3Request request, Target target) throws IOException {
    String id = UploadIds.fromRequest(request);
    ValueInfo upload = state.requireUpload(id, target);
    Parameters parameters = request.parameters();
    int after = parameters.number("part-number-marker", 0, 0, Integer.MAX_VALUE);
    int limit = parameters.number("max-parts", UploadState.MAX_PARTS, 0, Integer.MAX_VALUE);
    List<Part> rest = state.parts(id, after, Math.min(limit, UploadState.MAX_PARTS) + 1);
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
    ChecksumSettings.of(upload.fields()).addTo(answer);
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
          .forEach((algorithm, sum) ->
              answer.add(
                  "Checksum" + Ascii.toUpperCase(algorithm),
                  BaseEncoding.base64().encode(sum.asBytes())));
      answer.end("Part");
    }
    answer.write(request, 200);
  }
}
