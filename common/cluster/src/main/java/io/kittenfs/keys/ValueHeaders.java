package io.kittenfs.keys;

import com.google.common.base.CharMatcher;
import io.kittenfs.http.request.ByteRange;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.VersionTag;
import io.kittenfs.wire.KvProtocol;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpDateTime;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;

/** Writes and parses the header fields that describe a value in the response to a read. */
public final class ValueHeaders {
  /** The field with the SHA-256 of a value (RFC 9530). */
  public static final String DIGEST = "Repr-Digest";

  /**
   * The header that is sent when a value was stored with a Cache-Control that equals the default.
   * It lets the receiver distinguish that case from a value stored without a Cache-Control.
   */
  public static final String STORED_HEADER = "Kitten-Stored";

  /** The header of a HEAD for a value whose bytes are known to be damaged. */
  public static final String DAMAGED_HEADER = "Kitten-Damaged";

  /** The Cache-Control of a value that was stored without one. */
  public static final String DEFAULT_CACHE_CONTROL = "no-cache";

  /**
   * The Content-Security-Policy that is sent with every value. A stored HTML page must not act with
   * its reader's credentials, so it cannot run scripts, submit forms or send pings. Its links,
   * downloads and fonts still work.
   */
  private static final String SANDBOX_POLICY =
      "sandbox allow-downloads allow-popups allow-popups-to-escape-sandbox allow-same-origin;"
          + " connect-src 'none'";

  /**
   * Characters outside ISO 8859-1, which a header cannot carry. A stored field may still have them.
   */
  private static final CharMatcher NON_LATIN1 =
      CharMatcher.inRange((char) 0x100, Character.MAX_VALUE);

  private static final Pattern CONTENT_RANGE = Pattern.compile("bytes ([0-9]+)-[0-9]+/([0-9]+)");

  private ValueHeaders() {}

  /** Writes the fields of a 304. */
  public static void write(Validators value, BiConsumer<String, String> setHeader) {
    setHeader.accept("ETag", value.etag());
    value.md5().ifPresent(md5 -> setHeader.accept(RepresentationFields.fieldNameForMd5(md5), md5));
    setHeader.accept("Last-Modified", Conditions.httpDate(value.modified()));
    setHeader.accept(
        RepresentationFields.CACHE_CONTROL, value.cacheControl().orElse(DEFAULT_CACHE_CONTROL));
    if (value.cacheControl().filter(DEFAULT_CACHE_CONTROL::equals).isPresent()) {
      setHeader.accept(STORED_HEADER, RepresentationFields.CACHE_CONTROL);
    }
    value.expires().ifPresent(end -> setHeader.accept("Expires", Conditions.httpDate(end)));
    value.s3Expires().ifPresent(text -> setHeader.accept(RepresentationFields.S3_EXPIRES, text));
  }

  /**
   * Writes the fields of a 200 or, with a range, of a 206.
   *
   * @param setHeader sets a field, and replaces one of the same name
   */
  public static void write(
      ValueInfo value, Optional<ByteRange.Part> range, BiConsumer<String, String> setHeader) {
    range.ifPresent(part -> setHeader.accept("Content-Range", part.contentRange(value.size())));
    writeStored(value, setHeader);
    setHeader.accept("Accept-Ranges", "bytes");
    setHeader.accept("X-Content-Type-Options", "nosniff");
    setHeader.accept("Content-Security-Policy", SANDBOX_POLICY);
    setHeader.accept(
        "Content-Length", Long.toString(range.isPresent() ? range.get().length() : value.size()));
  }

  /** Writes only the fields that {@link #info} reads. */
  public static void describe(ValueInfo value, BiConsumer<String, String> setHeader) {
    writeStored(value, setHeader);
    setHeader.accept("Content-Length", Long.toString(value.size()));
  }

  private static void writeStored(ValueInfo value, BiConsumer<String, String> setHeader) {
    write(value.validators(), setHeader);
    value
        .fields()
        .values()
        .forEach((name, text) -> setHeader.accept(name, NON_LATIN1.replaceFrom(text, '?')));
    value.digest().ifPresent(digest -> setHeader.accept(DIGEST, Metadata.reprDigestOf(digest)));
    value.version().ifPresent(version -> write(version, setHeader));
    if (value.isDamaged()) {
      setHeader.accept(DAMAGED_HEADER, "true");
    }
  }

  /** Writes the fields that name a version. */
  public static void write(VersionTag version, BiConsumer<String, String> setHeader) {
    setHeader.accept(KvProtocol.VERSION_ID_HEADER, version.id().text());
    if (version.isMarker()) {
      setHeader.accept(KvProtocol.DELETE_MARKER_HEADER, "true");
    }
  }

  /** Reads the fields that name a version; empty if the response has none. */
  public static Optional<VersionTag> version(HttpFields response) {
    return optional(response, KvProtocol.VERSION_ID_HEADER)
        .flatMap(VersionId::parse)
        .map(id -> new VersionTag(id, response.contains(KvProtocol.DELETE_MARKER_HEADER)));
  }

  /**
   * Reads the fields of a 304.
   *
   * @throws IllegalArgumentException when one is missing or malformed, as do the methods below
   */
  public static Validators validators(HttpFields response) {
    return new Validators(
        required(response, HttpHeader.ETAG),
        md5(response),
        date(required(response, HttpHeader.LAST_MODIFIED)),
        optional(response, HttpHeader.EXPIRES).map(ValueHeaders::date),
        optional(response, RepresentationFields.CACHE_CONTROL)
            .filter(
                text -> !text.equals(DEFAULT_CACHE_CONTROL) || response.contains(STORED_HEADER)),
        optional(response, RepresentationFields.S3_EXPIRES));
  }

  /** Reads the fields of a 200 or 206. */
  public static ValueInfo info(HttpFields response) {

    Map<String, String> fields = new HashMap<>();
    for (String name : RepresentationFields.ALL_FIELD_NAMES) {
      optional(response, name).ifPresent(text -> fields.put(name, text));
    }
    if (!response.contains(STORED_HEADER)) {
      fields.remove(RepresentationFields.CACHE_CONTROL, DEFAULT_CACHE_CONTROL);
    }
    return new ValueInfo(
        required(response, HttpHeader.ETAG),
        date(required(response, HttpHeader.LAST_MODIFIED)),
        optional(response, HttpHeader.EXPIRES).map(ValueHeaders::date),
        new RepresentationFields(fields),
        contentRange(response)
            .map(range -> Long.parseLong(range.group(2)))
            .orElse(length(response)),
        optional(response, DIGEST).map(Metadata::parseReprDigest),
        version(response),
        response.contains(DAMAGED_HEADER));
  }

  /**
   * Reads the MD5 of the value from a response or, if there is none, the MD5 of its parts. The
   * result matches {@link RepresentationFields#md5OfValueOrParts}.
   */
  public static Optional<String> md5(HttpFields response) {
    return optional(response, RepresentationFields.MD5)
        .or(() -> optional(response, RepresentationFields.PARTS_MD5));
  }

  /** The part that a 206 has; empty for a 200. */
  public static Optional<ByteRange.Part> range(HttpFields response) {
    return contentRange(response)
        .map(range -> new ByteRange.Part(Long.parseLong(range.group(1)), length(response)));
  }

  private static Optional<Matcher> contentRange(HttpFields response) {
    Optional<Matcher> range =
        optional(response, HttpHeader.CONTENT_RANGE).map(CONTENT_RANGE::matcher);
    if (range.isPresent() && !range.get().matches()) {
      throw new IllegalArgumentException("malformed Content-Range");
    }
    return range;
  }

  private static long length(HttpFields response) {
    return Long.parseLong(
        optional(response, KvProtocol.OMITTED_BYTES_HEADER)
            .orElseGet(() -> required(response, HttpHeader.CONTENT_LENGTH)));
  }

  private static Instant date(String text) {
    return HttpDateTime.parse(text).toInstant();
  }

  private static Optional<String> optional(HttpFields response, String name) {
    return Optional.ofNullable(response.get(name));
  }

  private static Optional<String> optional(HttpFields response, HttpHeader name) {
    return Optional.ofNullable(response.get(name));
  }

  private static String required(HttpFields response, HttpHeader name) {
    return optional(response, name).orElseThrow(() -> new IllegalArgumentException("no " + name));
  }
}
