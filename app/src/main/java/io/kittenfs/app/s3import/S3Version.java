package io.kittenfs.app.s3import;

import com.google.common.collect.Maps;
import com.google.common.io.BaseEncoding;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.imports.ObjectHeaders;
import io.kittenfs.app.imports.Proof;
import io.kittenfs.app.imports.RecordedDigest;
import io.kittenfs.app.imports.SourceVersion;
import io.kittenfs.commands.foreign.ForeignBytes;
import io.kittenfs.commands.foreign.ForeignFailure;
import io.kittenfs.commands.foreign.ForeignS3;
import io.kittenfs.commands.foreign.ListedVersion;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.s3.protocol.Tags;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import okhttp3.Headers;

/** A version in a running S3 server. Not thread-safe. */
final class S3Version implements SourceVersion, Closeable {
  private static final int BUFFER_BYTES = 128 << 10;
  private static final String CHECKSUM_PREFIX = "x-amz-checksum-";
  private static final String ENCRYPTION = "x-amz-server-side-encryption";

  /** The headers that describe an object. Others describe the server or the request. */
  private static final Pattern OBJECT_HEADERS =
      Pattern.compile(
          "content-(type|encoding|language|disposition)|cache-control|expires"
              + "|x-amz-(meta-.*|missing-meta|object-lock-.*|storage-class|website-redirect-location|server-side-encryption)");

  private final ForeignS3 server;
  private final ListedVersion listed;
  private final long nanos;
  private final boolean mayHaveRandomEtag;

  /** The answer from which the headers were read, until its bytes are read, too. */
  private Optional<ForeignBytes> opened = Optional.empty();

  private boolean isProvedByStore;
  private boolean hasWrongEtag;

  private S3Version(ForeignS3 server, ListedVersion listed, long nanos, boolean mayHaveRandomEtag) {
    this.server = server;
    this.listed = listed;
    this.nanos = nanos;
    this.mayHaveRandomEtag = mayHaveRandomEtag;
  }

  /**
   * The versions of a key, the newest first. Those of one millisecond are numbered from the oldest,
   * so that a newer one changes no id.
   *
   * @param mayHaveRandomEtags whether the operator has said that ETags may only look like an MD5
   */
  static List<S3Version> allOf(
      ForeignS3 server, List<ListedVersion> versions, boolean mayHaveRandomEtags) {
    List<S3Version> all = new ArrayList<>();
    for (ListedVersion version : versions.reversed()) {
      long millis = version.modified().toEpochMilli();
      long nanos =
          !all.isEmpty() && all.getLast().modifiedAtMillis() == millis
              ? all.getLast().nanos + 1
              : TimeUnit.MILLISECONDS.toNanos(millis);
      all.add(new S3Version(server, version, nanos, mayHaveRandomEtags));
    }
    return all.reversed();
  }

  ListedVersion listed() {
    return listed;
  }

  @Override
  public boolean isMarker() {
    return listed.marker();
  }

  @Override
  public boolean isNull() {
    return listed.hasNullId();
  }

  @Override
  public long size() {
    return listed.size();
  }

  @Override
  public long nanos() {
    return nanos;
  }

  /**
   * A list of versions may show when a version was stored, and its header an earlier time that the
   * client gave. The header has only seconds. Call {@link #open} first.
   */
  @Override
  public Instant lastModified() {
    return opened
        .map(answer -> answer.headers().get("last-modified"))
        .map(text -> Headers.of("Date", text).getInstant("Date"))
        .filter(time -> time.getEpochSecond() != listed.modified().getEpochSecond())
        .orElse(listed.modified());
  }

  @Override
  public String name(String key) {
    return listed.name();
  }

  /** Requests the bytes for {@link #copyTo}, and returns the headers of that answer. */
  Map<String, String> open() throws IOException {
    try {
      opened = Optional.of(server.open(listed));
      return opened.get().headers();
    } catch (ForeignFailure e) {
      if (e.getMessage().contains("InvalidObjectState")) {
        throw Loss.TIERED.because("it is archived. Restore it in the source first.", e);
      }
      if (e.getMessage().matches("(?is).* 400 .*(server.side.encryption|encrypted).*")) {
        throw Loss.ENCRYPTED.because("only the client that stored it has its key.", e);
      }
      throw e;
    }
  }

  /**
   * The fields that this version keeps in KittenFS.
   *
   * @param asksForTags whether to request the tags even if the headers do not count any
   */
  RepresentationFields fields(Map<String, String> headers, boolean asksForTags, Findings findings)
      throws ForeignFailure {
    Map<String, String> own =
        new HashMap<>(Maps.filterKeys(headers, OBJECT_HEADERS.asMatchPredicate()::test));
    own.put("etag", listed.etag());
    if (asksForTags || !headers.getOrDefault("x-amz-tagging-count", "0").equals("0")) {
      own.put(Tags.HEADER, new Tags(new TreeMap<>(server.tags(listed))).text());
    }
    return ObjectHeaders.of(listed.name(), own, checksum(headers), findings);
  }

  /** Such as {@code crc32=NhCmhg==}; empty text if there is none. */
  private static String checksum(Map<String, String> headers) {
    return Stream.of("crc32", "crc32c", "crc64nvme", "sha1", "sha256")
        .filter(name -> headers.containsKey(CHECKSUM_PREFIX + name))
        .map(name -> name + "=" + headers.get(CHECKSUM_PREFIX + name))
        .findFirst()
        .orElse("");
  }

  /**
   * Leaves the proof of the opened bytes to the store if the MD5 alone decides, because the store
   * computes that anyway. Returns the headers that make it do so.
   */
  Map<String, String> leaveProofToStore() {
    Map<String, String> headers = opened.orElseThrow().headers();
    Optional<RecordedDigest> md5 =
        md5(headers)
            .filter(it -> it.parts() == 0 && !mayHaveRandomEtag && checksum(headers).isEmpty());
    isProvedByStore = md5.isPresent() && size() > 0;
    return isProvedByStore
        ? Map.of("Content-MD5", BaseEncoding.base64().encode(md5.get().value().asBytes()))
        : Map.of();
  }

  /** After the store has refused the bytes, reads them again. Throws if they are damaged. */
  void checkRefusedBytes() throws IOException {
    if (isProvedByStore) {
      isProvedByStore = false;
      copyTo(OutputStream.nullOutputStream());
    }
  }

  /** Whether {@link #copyTo} has passed bytes on that do not match their ETag. */
  boolean hasWrongEtag() {
    return hasWrongEtag;
  }

  @Override
  public Proof copyTo(OutputStream out) throws IOException {
    if (size() == 0) {
      return Proof.DIGEST;
    }
    Map<String, String> headers = opened.isPresent() ? opened.get().headers() : open();
    try (ForeignBytes bytes = opened.orElseThrow()) {
      opened = Optional.empty();
      List<RecordedDigest.Comparison> comparisons =
          isProvedByStore ? List.of() : comparisons(headers);
      OutputStream compared = RecordedDigest.streamInto(comparisons);
      byte[] buffer = new byte[(int) Math.min(BUFFER_BYTES, size())];
      int count = 0;
      for (long left = size(); left > 0; left -= count) {
        out.write(buffer, 0, count);
        count = bytes.readNBytes(buffer, 0, (int) Math.min(buffer.length, left));
        compared.write(buffer, 0, count);
      }
      boolean matches = comparisons.stream().anyMatch(RecordedDigest.Comparison::matches);
      hasWrongEtag = !matches && !comparisons.isEmpty();
      if (hasWrongEtag && !(mayHaveRandomEtag && checksum(headers).isEmpty())) {
        throw Loss.DAMAGED.because("its bytes do not match the ETag or checksum in the source.");
      }
      out.write(buffer, 0, count);
      return matches || isProvedByStore ? Proof.DIGEST : Proof.NONE;
    }
  }

  /** With a key from a KMS, the ETag only looks like an MD5. */
  private Optional<RecordedDigest> md5(Map<String, String> headers) {
    return RecordedDigest.ofEtag(listed.etag())
        .filter(_ -> !headers.getOrDefault(ENCRYPTION, "").startsWith("aws:kms"));
  }

  private List<RecordedDigest.Comparison> comparisons(Map<String, String> headers)
      throws ForeignFailure {
    List<RecordedDigest> digests =
        Stream.concat(md5(headers).stream(), RecordedDigest.ofChecksum(checksum(headers)).stream())
            .toList();
    List<Long> parts = partSizes(digests.stream().mapToInt(RecordedDigest::parts).max().orElse(0));
    return digests.stream()
        .filter(digest -> digest.parts() == 0 || digest.parts() == parts.size())
        .map(digest -> digest.compare(parts))
        .toList();
  }

  /** Empty if the server does not show them. */
  private List<Long> partSizes(int count) throws ForeignFailure {
    if (count <= 1) {
      return List.of(size());
    }
    List<Long> sizes = new ArrayList<>();
    long left = size();
    try {
      while (sizes.size() < count && left >= 0) {
        sizes.add(
            Long.parseLong(
                server
                    .headersOfPart(listed, sizes.size() + 1)
                    .getOrDefault("content-length", "0")));
        left -= sizes.getLast();
      }
    } catch (ForeignFailure e) {
      if (e.kind() == ForeignFailure.Kind.NO_ANSWER) {
        throw e;
      }
      return List.of();
    }
    // A server that ignores the number returns the size of the whole.
    return left == 0 ? sizes : List.of();
  }

  @Override
  public void close() throws IOException {
    if (opened.isPresent()) {
      opened.get().close();
      opened = Optional.empty();
    }
  }
}
