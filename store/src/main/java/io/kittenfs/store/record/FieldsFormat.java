package io.kittenfs.store.record;

import io.kittenfs.model.RepresentationFields;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes the fields other than the type, on the disk and between nodes: for each its position in
 * {@link RepresentationFields#ALL_FIELD_NAMES} (1), the length of its value (2) and the value.
 */
final class FieldsFormat {
  private static final int OVERHEAD_BYTES = 1 + Short.BYTES;

  private FieldsFormat() {}

  /** Encodes the fields; empty if there is only a type. */
  static byte[] encode(RepresentationFields fields) {
    if (fields.values().size() == 1) {
      return new byte[0];
    }
    List<String> names = RepresentationFields.ALL_FIELD_NAMES;
    ByteBuffer out = ByteBuffer.allocate(names.size() * OVERHEAD_BYTES + fields.totalBytes());
    for (int place = 1; place < names.size(); place++) {
      String value = fields.values().get(names.get(place));
      if (value != null) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        out.put((byte) place).putShort((short) bytes.length).put(bytes);
      }
    }
    byte[] encoded = new byte[out.position()];
    out.flip().get(encoded);
    return encoded;
  }

  /**
   * Decodes fields, and adds the type.
   *
   * @throws RuntimeException when they are damaged
   */
  static RepresentationFields decode(String contentType, byte[] encoded) {
    if (encoded.length == 0) {
      return RepresentationFields.ofType(contentType);
    }
    Map<String, String> values = new LinkedHashMap<>();
    values.put(RepresentationFields.CONTENT_TYPE, contentType);
    ByteBuffer in = ByteBuffer.wrap(encoded);
    while (in.hasRemaining()) {
      String name = RepresentationFields.ALL_FIELD_NAMES.get(in.get());
      byte[] value = new byte[Short.toUnsignedInt(in.getShort())];
      in.get(value);
      values.put(name, new String(value, StandardCharsets.UTF_8));
    }
    return new RepresentationFields(values);
  }
}
