package io.kittenfs.commands.foreign;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Sequence;
import io.kittenfs.commands.foreign.ForeignFailure.Kind;
import io.kittenfs.commands.targets.S3Address;
import io.kittenfs.commands.targets.S3Clients;
import io.kittenfs.model.ObjectLock;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.SdkResponse;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/**
 * Reads another S3 server. What the server does not implement is returned as absent; what it
 * refuses to show is a {@link ForeignFailure}. Thread-safe.
 */
public final class ForeignS3 implements AutoCloseable {
  private final S3Address address;
  private final S3Client client;

  /**
   * @param environment has the keys; see {@link S3Clients}
   */
  public ForeignS3(S3Address address, Map<String, String> environment) throws CommandFailure {
    this.address = address;
    this.client =
        new S3Clients(environment, _ -> {}).connect(address.endpoint(), List.of(new RawAnswers()));
  }

  public S3Address address() {
    return address;
  }

  /** The bucket of the address, or all buckets if it names none. */
  public List<String> buckets() throws ForeignFailure {
    if (!address.bucket().isEmpty()) {
      return List.of(address.bucket());
    }
    List<String> names = new ArrayList<>();
    String next = "";
    do {
      String token = Strings.emptyToNull(next);
      Element page =
          ask(
              "ListAllMyBucketsResult",
              raw ->
                  client.listBuckets(it -> it.continuationToken(token).overrideConfiguration(raw)));
      page.all("Buckets", "Bucket").forEach(bucket -> names.add(bucket.textOf("Name")));
      next = page.textOf("ContinuationToken");
    } while (!next.isEmpty());
    return List.copyOf(names);
  }

  /** The document of a setting, as the server sends it; empty if the bucket has none. */
  public Optional<byte[]> setting(String bucket, BucketDocument kind) throws ForeignFailure {
    try {
      return optional(kind.request(client, bucket), body -> body);
    } catch (ForeignFailure e) {
      // For a setting that a bucket lacks, Garage answers 404 without a code.
      if (kind != BucketDocument.VERSIONING && e.kind() == Kind.GONE) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Whether a bucket keeps versions, or has done so. */
  public boolean hasVersions(String bucket) throws ForeignFailure {
    return optional(
            BucketDocument.VERSIONING.request(client, bucket),
            body -> body.length == 0 ? "" : Element.parse(body).textOf("Status"))
        .filter(status -> status.equals("Enabled") || status.equals("Suspended"))
        .isPresent();
  }

  /**
   * Lists a bucket, with the keys in the server's order. The versions of a key follow each other,
   * the latest first.
   *
   * @param withVersions see {@link #hasVersions}
   */
  public void listUnsorted(
      String bucket, String prefix, boolean withVersions, Sequence.Visitor<ListedVersion> visitor)
      throws IOException {
    LatestFirst ordered = new LatestFirst(visitor);
    List<String> start = List.of("", "");
    while (true) {
      Element page = page(bucket, prefix, withVersions, start);
      for (Element entry : page.children()) {
        boolean isMarker = entry.name().equals("DeleteMarker");
        if (isMarker || entry.name().equals(withVersions ? "Version" : "Contents")) {
          ordered.visit(
              new ListedVersion(
                  bucket,
                  decode(page, entry.textOf("Key")),
                  entry.textOf("VersionId"),
                  isMarker,
                  !entry.textOf("IsLatest").equals("false"),
                  isMarker ? 0 : Long.parseLong(entry.textOf("Size")),
                  unquoted(entry.textOf("ETag")),
                  Instant.parse(entry.textOf("LastModified"))));
        }
      }
      if (!page.textOf("IsTruncated").equals("true")) {
        ordered.flush();
        return;
      }
      List<String> next =
          withVersions
              ? List.of(
                  decode(page, page.textOf("NextKeyMarker")), page.textOf("NextVersionIdMarker"))
              : List.of(page.textOf("NextContinuationToken"), "");
      if (next.getFirst().isEmpty() || next.equals(start)) {
        throw new ForeignFailure(
            Kind.REFUSED, address + " does not continue its list of " + bucket + ".", null);
      }
      start = next;
    }
  }

  private Element page(String bucket, String prefix, boolean withVersions, List<String> start)
      throws ForeignFailure {
    String marker = Strings.emptyToNull(start.getFirst());
    return withVersions
        ? ask(
            "ListVersionsResult",
            raw ->
                client.listObjectVersions(it ->
                    it.bucket(bucket)
                        .prefix(Strings.emptyToNull(prefix))
                        .encodingType(EncodingType.URL)
                        .keyMarker(marker)
                        .versionIdMarker(Strings.emptyToNull(start.getLast()))
                        .overrideConfiguration(raw)))
        : ask(
            "ListBucketResult",
            raw ->
                client.listObjectsV2(it ->
                    it.bucket(bucket)
                        .prefix(Strings.emptyToNull(prefix))
                        .encodingType(EncodingType.URL)
                        .continuationToken(marker)
                        .overrideConfiguration(raw)));
  }

  private static String decode(Element page, String key) {
    return page.textOf("EncodingType").equals("url")
        ? URLDecoder.decode(key, StandardCharsets.UTF_8)
        : key;
  }

  private static String unquoted(String etag) {
    return CharMatcher.is('"').trimFrom(Strings.nullToEmpty(etag));
  }

  /**
   * The response headers of a version, with its checksum. Names are in lower case, and values have
   * one character for each byte. A server omits the lock and the count of tags if the keys lack the
   * right to read them, so only {@link #lock} and {@link #tags} prove that there are none.
   */
  public Map<String, String> headers(ListedVersion version) throws ForeignFailure {
    return head(version, null);
  }

  /** As {@link #headers}, for one part of an upload in parts. The first has the number 1. */
  public Map<String, String> headersOfPart(ListedVersion version, int number)
      throws ForeignFailure {
    return head(version, number);
  }

  private Map<String, String> head(ListedVersion version, Integer part) throws ForeignFailure {
    Map<String, String> headers =
        headersOf(
            send(() ->
                client.headObject(it ->
                    it.bucket(version.bucket())
                        .key(version.key())
                        .versionId(idOf(version))
                        .partNumber(part)
                        .checksumMode(ChecksumMode.ENABLED))));
    if (part == null && !unquoted(headers.get("etag")).equals(version.etag())) {
      throw changed();
    }
    return headers;
  }

  /** Whether the server has a version of this key with this id, whatever its content. */
  public boolean exists(String bucket, String key, String id) throws ForeignFailure {
    try {
      var _ =
          send(() ->
              client.headObject(
                  it -> it.bucket(bucket).key(key).versionId(Strings.emptyToNull(id))));
      return true;
    } catch (ForeignFailure e) {
      if (e.kind() == Kind.GONE) {
        return false;
      }
      throw e;
    }
  }

  static Map<String, String> headersOf(SdkResponse response) {
    Map<String, String> headers = new HashMap<>();
    response
        .sdkHttpResponse()
        .forEachHeader(
            (name, values) -> headers.put(Ascii.toLowerCase(name), String.join(",", values)));
    return headers;
  }

  /** Opens the bytes of a version. Fails with {@link Kind#GONE} unless it is as it was listed. */
  public ForeignBytes open(ListedVersion version) throws ForeignFailure {
    return new ForeignBytes(offset -> get(version, offset), version.size());
  }

  private ResponseInputStream<GetObjectResponse> get(ListedVersion version, long offset)
      throws ForeignFailure {
    ResponseInputStream<GetObjectResponse> answer =
        send(() ->
            client.getObject(it ->
                it.bucket(version.bucket())
                    .key(version.key())
                    .versionId(idOf(version))
                    .range(offset == 0 ? null : "bytes=" + offset + "-")
                    // With checksumMode, the library would verify the bytes a second time.
                    .overrideConfiguration(
                        more -> more.putHeader("x-amz-checksum-mode", "ENABLED"))));
    Long length = answer.response().contentLength();
    if (!unquoted(answer.response().eTag()).equals(version.etag())
        || (length == null
            ? offset > 0 && answer.response().contentRange() == null
            : length != version.size() - offset)) {
      answer.abort();
      throw changed();
    }
    return answer;
  }

  private static ForeignFailure changed() {
    return new ForeignFailure(Kind.GONE, "it has changed since it was listed.", null);
  }

  private static String idOf(ListedVersion version) {
    return Strings.emptyToNull(version.id());
  }

  /** The tags of a version, sorted by name. */
  public Map<String, String> tags(ListedVersion version) throws ForeignFailure {
    Map<String, String> tags = new TreeMap<>();
    optional(
            raw ->
                client.getObjectTagging(it ->
                    it.bucket(version.bucket())
                        .key(version.key())
                        .versionId(idOf(version))
                        .overrideConfiguration(raw)),
            body -> Element.parse(body).all("TagSet", "Tag"))
        .orElse(List.of())
        .forEach(tag -> tags.put(tag.textOf("Key"), tag.textOf("Value")));
    return tags;
  }

  /**
   * The lock of a version. It takes two requests, so call it only if the bucket has object lock.
   */
  public ObjectLock lock(ListedVersion version) throws ForeignFailure {
    Optional<ObjectLock.RetentionPeriod> period =
        optional(
                raw ->
                    client.getObjectRetention(it ->
                        it.bucket(version.bucket())
                            .key(version.key())
                            .versionId(idOf(version))
                            .overrideConfiguration(raw)),
                Element::parse)
            .filter(it -> !it.textOf("Mode").isEmpty())
            .map(it ->
                new ObjectLock.RetentionPeriod(
                    ObjectLock.Mode.valueOf(Ascii.toUpperCase(it.textOf("Mode"))),
                    Instant.parse(it.textOf("RetainUntilDate"))));
    Optional<Boolean> hold =
        optional(
                raw ->
                    client.getObjectLegalHold(it ->
                        it.bucket(version.bucket())
                            .key(version.key())
                            .versionId(idOf(version))
                            .overrideConfiguration(raw)),
                body -> Element.parse(body).textOf("Status"))
            .filter(status -> !status.isEmpty())
            .map(status -> Ascii.equalsIgnoreCase(status, "ON"));
    return new ObjectLock(period, hold, 0);
  }

  /** Fails for another document than the expected one, which would look like an empty list. */
  private Element ask(String rootName, RawAnswers.Request request) throws ForeignFailure {
    Element answer = send(() -> RawAnswers.ask(request, Element::parse));
    if (!answer.name().equals(rootName)) {
      throw new ForeignFailure(
          Kind.REFUSED,
          "%s answers with %s instead of a list. Check that it is an S3 server."
              .formatted(address, answer.name()),
          null);
    }
    return answer;
  }

  private <T> Optional<T> optional(RawAnswers.Request request, RawAnswers.Parser<T> parser)
      throws ForeignFailure {
    try {
      return Optional.of(send(() -> RawAnswers.ask(request, parser)));
    } catch (ForeignFailure e) {
      if (e.kind() == Kind.NOT_IMPLEMENTED || e.kind() == Kind.NOT_SET) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private <T> T send(Supplier<T> request) throws ForeignFailure {
    try {
      return request.get();
    } catch (SdkException e) {
      throw new ForeignFailure(address, e);
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
