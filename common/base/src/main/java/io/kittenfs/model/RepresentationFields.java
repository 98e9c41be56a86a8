package io.kittenfs.model;

import static io.kittenfs.error.KittenException.invalid;

import com.google.common.base.CharMatcher;
import com.google.common.base.Utf8;
import com.google.common.collect.Maps;
import com.google.common.hash.HashCode;
import com.google.common.io.BaseEncoding;
import io.kittenfs.error.KittenException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The header fields that a client sent with a value, and that every reader gets back: the
 * representation metadata of RFC 9110, section 8, as far as it is kept. Immutable.
 *
 * @param values the values by header field name, spelled and ordered as in {@link #ALL_FIELD_NAMES}
 */
public record RepresentationFields(Map<String, String> values) {
  /** The type of the value. Every stored value has one. */
  public static final String CONTENT_TYPE = "Content-Type";

  /** How long caches may keep the value. */
  public static final String CACHE_CONTROL = "Cache-Control";

  /** Any data that a client keeps with the value. */
  public static final String METADATA = "Kitten-Metadata";

  /**
   * The field with the MD5 of the value in hex. A PUT that sends this field, with any content, asks
   * the store to compute the MD5.
   */
  public static final String MD5 = "Kitten-MD5";

  /**
   * Of a value that was uploaded in parts: the MD5 of their MD5s in hex, a hyphen, and their
   * number.
   */
  public static final String PARTS_MD5 = "Kitten-Parts-MD5";

  /** The tags of an S3 object, written like a query. */
  public static final String TAGS = "Kitten-Tags";

  /** The {@code Expires} of an S3 object, which is for caches and deletes nothing. */
  public static final String S3_EXPIRES = "Kitten-S3-Expires";

  /**
   * The checksum that the upload of an S3 object was acknowledged with, such as {@code
   * crc32=NhCmhg==}. On a PUT, the name of an algorithm alone asks for it to be computed.
   */
  public static final String S3_CHECKSUM = "Kitten-S3-Checksum";

  /** The {@link ObjectLock} of a version. A copy of the value does not inherit it. */
  public static final String LOCK = "Kitten-Object-Lock";

  /**
   * When a value came to its key, if it was modified on an earlier day. The store sets this field.
   * No client can send it, and neither copies nor backups have it. It is not set during a rolling
   * upgrade.
   */
  public static final String ARRIVED_AT = "Kitten-Arrived-At";

  /** The only field that may have bytes of UTF-8, each as one character. */
  public static final String DISPOSITION = "Content-Disposition";

  /** The fields that clients can store. */
  public static final List<String> STORED_FIELD_NAMES =
      List.of(
          CONTENT_TYPE,
          "Content-Encoding",
          "Content-Language",
          DISPOSITION,
          CACHE_CONTROL,
          METADATA,
          MD5,
          PARTS_MD5,
          TAGS,
          S3_EXPIRES,
          S3_CHECKSUM,
          LOCK);

  /**
   * All fields that are kept. Records on the disk refer to them by their position here, so no
   * position may change.
   */
  public static final List<String> ALL_FIELD_NAMES =
      Stream.concat(STORED_FIELD_NAMES.stream(), Stream.of(ARRIVED_AT)).toList();

  /** The fields must fit into a record, and into the headers of a response to GET. */
  public static final int MAX_TOTAL_BYTES = 4096;

  private static final CharMatcher PRINTABLE_ASCII =
      CharMatcher.inRange(' ', '~').or(CharMatcher.is('\t'));

  private static final Pattern BEYOND_ASCII = Pattern.compile("[^\\x00-\\x7f]+");

  /** No fields, not even a type. */
  public static final RepresentationFields NONE = new RepresentationFields(Map.of());

  /** Copies the map. */
  public RepresentationFields {
    // Most values have only a type, and Map.copyOf keeps such a map if it is immutable.
    boolean isOnlyType = values.size() == 1 && values.containsKey(CONTENT_TYPE);
    values = isOnlyType ? Map.copyOf(values) : ordered(values);
  }

  private static Map<String, String> ordered(Map<String, String> values) {
    Map<String, String> ordered = new LinkedHashMap<>();
    for (String name : ALL_FIELD_NAMES) {
      if (values.containsKey(name)) {
        ordered.put(name, values.get(name));
      }
    }
    return Collections.unmodifiableMap(ordered);
  }

  /**
   * The fields that a client sent, without those that are not kept.
   *
   * @throws KittenException INVALID_REQUEST when a value is too long, or has a byte that different
   *     programs read as different characters
   */
  public static RepresentationFields checked(Map<String, String> clientFields) {
    RepresentationFields fields = new RepresentationFields(clientFields);
    fields.values.forEach(RepresentationFields::check);
    // The lock and the arrival do not count towards the limit, because the worker that owns the key
    // may still add them.
    if (fields.withoutLock().without(ARRIVED_AT).totalBytes() > MAX_TOTAL_BYTES) {
      throw invalid(
          String.join(", ", fields.values.keySet())
              + " together are longer than "
              + MAX_TOTAL_BYTES
              + " bytes. Send shorter ones; nothing was stored.");
    }
    return fields;
  }

  /** Percent-encodes characters beyond ASCII, which only the fields of the oldest stores have. */
  public static String inAscii(String value) {
    return BEYOND_ASCII
        .matcher(value)
        .replaceAll(part -> URLEncoder.encode(part.group(), StandardCharsets.UTF_8));
  }

  /** Fields with only a type. */
  public static RepresentationFields ofType(String contentType) {
    return new RepresentationFields(Map.of(CONTENT_TYPE, contentType));
  }

  private static boolean isUtf8(String bytes) {
    return PRINTABLE_ASCII.or(CharMatcher.inRange((char) 0x80, (char) 0xff)).matchesAllOf(bytes)
        && Utf8.isWellFormed(bytes.getBytes(StandardCharsets.ISO_8859_1));
  }

  private static void check(String name, String value) {
    if (name.equals(LOCK)) {
      var _ = ObjectLock.parse(value);
    }
    if (name.equals(PARTS_MD5) && !value.matches("[0-9a-f]{32}-[0-9]{1,5}")) {
      throw invalid(
          "The " + name + " must be 32 hex digits, a hyphen and a number; nothing was stored.");
    }
    if (!PRINTABLE_ASCII.matchesAllOf(value) && !(name.equals(DISPOSITION) && isUtf8(value))) {
      throw invalid(
          "The "
              + name
              + " has a byte that is not a visible ASCII character, space or tab. In a file name,"
              + " write it as filename*=UTF-8''%C3%A9; nothing was stored.");
    }
  }

  /**
   * These fields with another type.
   *
   * @throws KittenException as {@link #checked} does
   */
  public RepresentationFields withType(String contentType) {
    return with(CONTENT_TYPE, contentType);
  }

  /** These fields with the MD5 of their value. */
  public RepresentationFields withMd5(HashCode digest) {
    return with(MD5, digest.toString());
  }

  /** The algorithm of the checksum that a PUT with these fields asks the store to compute. */
  public Optional<String> requestedChecksumAlgorithm() {
    return Optional.ofNullable(values.get(S3_CHECKSUM)).filter(text -> !text.contains("="));
  }

  /** These fields with the checksum that they ask for. */
  public RepresentationFields withChecksum(byte[] sum) {
    return with(
        S3_CHECKSUM,
        requestedChecksumAlgorithm().orElseThrow() + "=" + BaseEncoding.base64().encode(sum));
  }

  /** These fields without the object lock, which a copy of the value does not inherit. */
  public RepresentationFields withoutLock() {
    return without(LOCK);
  }

  /**
   * The time from which lifecycle rules count the age of a value with these fields.
   *
   * @param modified when the value was modified
   */
  public Instant arrival(Instant modified) {
    return Optional.ofNullable(values.get(ARRIVED_AT)).map(Instant::parse).orElse(modified);
  }

  /** These fields with other tags, or without any if the text is empty. */
  public RepresentationFields withTags(String tags) {
    return tags.isEmpty() ? without(TAGS) : with(TAGS, tags);
  }

  /** The tags, if there are any. */
  public Optional<String> tags() {
    return Optional.ofNullable(values.get(TAGS));
  }

  /** These fields with one more. Throws as {@link #checked} does. */
  public RepresentationFields with(String name, String value) {
    if (value.equals(values.get(name))) {
      return this;
    }
    Map<String, String> changed = new LinkedHashMap<>(values);
    changed.put(name, value);
    return checked(changed);
  }

  /** The type, if there is one. */
  public Optional<String> contentType() {
    return Optional.ofNullable(values.get(CONTENT_TYPE));
  }

  /** The MD5 of the value in hex, if its PUT has asked for it. */
  public Optional<String> md5() {
    return Optional.ofNullable(values.get(MD5));
  }

  /** The MD5 of the value, or else the MD5 of its parts. */
  public Optional<String> md5OfValueOrParts() {
    return Optional.ofNullable(values.getOrDefault(MD5, values.get(PARTS_MD5)));
  }

  /**
   * The name of the field in which a result of {@link #md5OfValueOrParts} belongs: the one for a
   * plain MD5, or the one for the MD5 of a multipart upload.
   */
  public static String fieldNameForMd5(String md5) {
    return md5.indexOf('-') < 0 ? MD5 : PARTS_MD5;
  }

  /**
   * Whether an entity tag is the result of {@link #md5OfValueOrParts} in quotes, as S3 clients send
   * it.
   */
  public boolean isMd5Tag(String tag) {
    return md5OfValueOrParts()
        .filter(hex -> tag.length() == hex.length() + 2 && tag.contains(hex))
        .isPresent();
  }

  /** These fields without one of them. */
  public RepresentationFields without(String name) {
    return values.containsKey(name)
        ? new RepresentationFields(Maps.filterKeys(values, other -> !other.equals(name)))
        : this;
  }

  /** The size of all values together, in bytes. */
  public int totalBytes() {
    int size = 0;
    for (String value : values.values()) {
      size += Utf8.encodedLength(value);
    }
    return size;
  }
}
