package io.kittenfs.app.minio.drives;

import com.google.common.collect.ImmutableMap;
import com.google.common.io.BaseEncoding;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.ObjectHeaders;
import io.kittenfs.model.RepresentationFields;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Reads the headers and the checksum that MinIO has stored with a version. */
public final class MinioHeaders {
  private static final int CRC64_BIT = 256;

  /** The algorithms, by their bits in the first number of a stored checksum. */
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
          CRC64_BIT,
          new Checksum("crc64nvme", 8));

  private static final int MULTIPART_BIT = 64;
  private static final int FULL_OBJECT_BIT = 512;

  private record Checksum(String name, int bytes) {}

  private MinioHeaders() {}

  /**
   * The header fields that a version keeps in KittenFS.
   *
   * @param objectName the name under which problems with this version are reported
   */
  public static RepresentationFields of(
      String objectName, XlMeta.Version version, Findings findings) {
    return version.layout().isEmpty()
        ? RepresentationFields.NONE
        : ObjectHeaders.of(objectName, version.headers(), checksum(version), findings);
  }

  /**
   * The checksum of a version, such as {@code crc32=NhCmhg==}; empty text if it has none that can
   * be read.
   */
  static String checksum(XlMeta.Version version) {
    ByteBuffer bytes =
        ByteBuffer.wrap(
            version
                .internal()
                .getOrDefault("x-minio-internal-crc", "\0")
                .getBytes(StandardCharsets.ISO_8859_1));
    try {
      int type = readVarint(bytes);
      for (Map.Entry<Integer, Checksum> known : CHECKSUMS.entrySet()) {
        if ((type & known.getKey()) != 0) {
          byte[] sum = new byte[known.getValue().bytes()];
          bytes.get(sum);
          // A CRC-64 always covers the whole object, even if the type bits say that it was
          // computed from the parts.
          boolean isOfParts =
              (type & (MULTIPART_BIT | FULL_OBJECT_BIT | CRC64_BIT)) == MULTIPART_BIT;
          return known.getValue().name()
              + "="
              + BaseEncoding.base64().encode(sum)
              + (isOfParts ? "-" + readVarint(bytes) : "");
        }
      }
    } catch (BufferUnderflowException e) {
      // The stored checksum is cut off, so MinIO shows none either.
    }
    return "";
  }

  /** A varint of one or two bytes. */
  private static int readVarint(ByteBuffer bytes) {
    int first = bytes.get();
    return first >= 0 ? first : (first & 0x7f) | (bytes.get() << 7);
  }
}
