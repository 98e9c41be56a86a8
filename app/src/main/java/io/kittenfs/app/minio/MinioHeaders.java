package io.kittenfs.app.minio;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.io.BaseEncoding;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.request.MediaTypes;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.s3.operations.ObjectFields;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Tags;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Translates the headers that MinIO has stored with a version. */
final class MinioHeaders {
  private static final String LOCK = "x-amz-object-lock-";

  /** By their bits in the first number of a stored checksum. */
  private static final ImmutableMap<Integer, Checksum> CHECKSUMS =
      ImmutableMap.of(
          2,
          new Checksum("sha256", 32),
          4,
          new Checksum("sha1", 20),
          8,
          new Checksum("crc32", 4),
          16,
          new Checksum("crc32c", 4),
          256,
          new Checksum("crc64nvme", 8));

  private static final int OF_PARTS = 64;
  private static final int OF_WHOLE = 512;

  private record Checksum(String name, int bytes) {}

  private MinioHeaders() {}

  static RepresentationFields of(MinioVersion version) throws Loss.Found {
    if (version.isMarker()) {
      return RepresentationFields.NONE;
    }
    Map<String, String> stored = version.facts().headers();
    try {
      Map<String, String> fields =
          new HashMap<>(
              Maps.toMap(
                  RepresentationFields.NAMES,
                  name -> stored.getOrDefault(Ascii.toLowerCase(name), "")));
      String etag = stored.getOrDefault("etag", "");
      fields.put(RepresentationFields.nameOfMd5(etag), etag);
      fields.put(RepresentationFields.S3_EXPIRES, stored.getOrDefault("expires", ""));
      fields.put(
          RepresentationFields.METADATA, ObjectFields.metadata(stored.keySet(), stored::get));
      fields.put(
          RepresentationFields.TAGS, Tags.ofQuery(stored.getOrDefault("x-amz-tagging", "")).text());
      fields.put(RepresentationFields.LOCK, lock(stored).text());
      fields.put(
          RepresentationFields.S3_CHECKSUM,
          checksum(version.facts().internal().getOrDefault("x-minio-internal-crc", "")));
      fields.values().removeIf(String::isEmpty);
      fields.putIfAbsent(RepresentationFields.CONTENT_TYPE, MediaTypes.BYTES);
      return RepresentationFields.checked(fields);
    } catch (KittenException
        | S3Error
        | DateTimeException
        | IllegalArgumentException
        | BufferUnderflowException e) {
      throw Loss.UNSUPPORTED.because("its headers do not fit: " + e.getMessage(), e);
    }
  }

  private static ObjectLock lock(Map<String, String> stored) {
    Function<String, Optional<String>> field =
        name ->
            Optional.ofNullable(Strings.emptyToNull(stored.get(LOCK + name)))
                .map(Ascii::toUpperCase);
    return new ObjectLock(
        field
            .apply("mode")
            .map(
                mode ->
                    new ObjectLock.Period(
                        ObjectLock.Mode.valueOf(mode),
                        Instant.parse(field.apply("retain-until-date").orElse("")))),
        field.apply("legal-hold").map("ON"::equals),
        0);
  }

  private static String checksum(String stored) {
    ByteBuffer bytes = ByteBuffer.wrap(stored.getBytes(StandardCharsets.ISO_8859_1));
    int type = stored.isEmpty() ? 0 : number(bytes);
    for (Map.Entry<Integer, Checksum> known : CHECKSUMS.entrySet()) {
      if ((type & known.getKey()) != 0) {
        byte[] sum = new byte[known.getValue().bytes()];
        bytes.get(sum);
        return known.getValue().name()
            + "="
            + BaseEncoding.base64().encode(sum)
            + ((type & (OF_PARTS | OF_WHOLE)) == OF_PARTS ? "-" + number(bytes) : "");
      }
    }
    return "";
  }

  /** A varint of one or two bytes. */
  private static int number(ByteBuffer bytes) {
    int first = bytes.get();
    return first >= 0 ? first : (first & 0x7f) | (bytes.get() << 7);
  }
}
