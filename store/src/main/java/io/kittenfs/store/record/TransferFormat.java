package io.kittenfs.store.record;

import com.google.common.hash.HashCode;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Origin;
import io.kittenfs.model.RepresentationFields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/**
 * The format in which records are sent between stores. A stream ends with the number of its records
 * and bytes, so that an incomplete one is detected. Each value follows its header, and its digest
 * is checked.
 *
 * <pre>
 * "KITTEN03"
 * then per record: 1(1) key(2+n) content type(2+n) version(8) created(8) modified(8) expires(8)
 *                  size(8) digest(32) further fields(2+n) value(size)
 *   or per removal: 2(1) hash(32)
 *   or per record of another {@link Layer}: the same with its code(1)
 *   before a record that has one: 127(1) origin(2+n)
 *   before a locked version whose value is lost, and does not follow: 126(1)
 * then: 0(1) records(8) bytes(8)
 * </pre>
 */
public final class TransferFormat {
  private static final long MAGIC = 0x4b495454454e3033L;
  private static final byte END_CODE = 0;
  private static final byte REMOVAL_CODE = 2;
  private static final byte LOST_VALUE_CODE = 126;
  private static final byte ORIGIN_CODE = 127;
  private static final int DIGEST_BYTES = 32;
  private static final long NEVER_EXPIRES = 0;

  private TransferFormat() {}

  /** An element of a stream. */
  public sealed interface Item permits Header, RecordWithLostValue, Removal, End {}

  /**
   * The metadata of a record, which precedes its value.
   *
   * @param metadata has the size and the digest of the value that follows
   * @param layer the layer of the record
   */
  public record Header(Metadata metadata, Layer layer) implements Item {}

  /** A record without its value. */
  public record RecordWithLostValue(Header header) implements Item {}

  /**
   * The removal of a key.
   *
   * @param hash the hash of the key
   */
  public record Removal(KeyHash hash) implements Item {}

  /**
   * The end of a stream, with its totals.
   *
   * @param records the number of records, without removals
   * @param bytes the sum of the sizes of their values
   */
  public record End(long records, long bytes) implements Item {}

  /**
   * Begins a stream.
   *
   * @throws IOException when the receiver fails
   */
  public static void writeStart(DataOutputStream out) throws IOException {
    out.writeLong(MAGIC);
  }

  /**
   * Writes the metadata of a record. The caller must write the value next.
   *
   * @param layer the layer of the record
   * @throws IOException when the receiver fails
   */
  public static void writeHeader(DataOutputStream out, StoredRecord record, Layer layer)
      throws IOException {
    Metadata metadata = record.metadata();
    if (!metadata.origin().equals(Origin.NONE)) {
      out.writeByte(ORIGIN_CODE);
      writeBytes(out, OriginFormat.encode(metadata.origin()));
    }
    out.writeByte(layer.code());
    writeBytes(out, metadata.key().utf8());
    writeBytes(out, metadata.contentType().getBytes(StandardCharsets.UTF_8));
    out.writeLong(metadata.version());
    out.writeLong(metadata.created().toEpochMilli());
    out.writeLong(metadata.modified().toEpochMilli());
    out.writeLong(metadata.expires().map(Instant::toEpochMilli).orElse(NEVER_EXPIRES));
    out.writeLong(metadata.size());
    out.write(record.value().digest());
    writeBytes(out, FieldsFormat.encode(metadata.fields()));
  }

  /** Writes a record whose value is lost. */
  public static void writeRecordWithLostValue(
      DataOutputStream out, StoredRecord record, Layer layer) throws IOException {
    out.writeByte(LOST_VALUE_CODE);
    writeHeader(out, record, layer);
  }

  /**
   * Writes the removal of the key with this hash.
   *
   * @throws IOException when the receiver fails
   */
  public static void writeRemoval(DataOutputStream out, KeyHash hash) throws IOException {
    out.writeByte(REMOVAL_CODE);
    out.write(hash.bytes());
  }

  /**
   * Ends a stream, which stays open and is not flushed.
   *
   * @throws IOException when the receiver fails
   */
  public static void writeEnd(DataOutputStream out, End end) throws IOException {
    out.writeByte(END_CODE);
    out.writeLong(end.records());
    out.writeLong(end.bytes());
  }

  /**
   * Reads the beginning of a stream.
   *
   * @throws KittenException BAD_GATEWAY when this release cannot read the format
   * @throws IOException when the stream breaks off
   */
  public static void readStart(DataInputStream in) throws IOException {
    if (in.readLong() != MAGIC) {
      throw unsupportedFormatException();
    }
  }

  public static KittenException unsupportedFormatException() {
    return new KittenException(
        ErrorCode.BAD_GATEWAY,
        "The source sent a format that this release cannot read; nothing was changed."
            + " Run the same release on all servers.");
  }

  /**
   * Reads the next item. After a header, the caller must read the value.
   *
   * @throws KittenException BAD_GATEWAY when the stream is damaged
   * @throws IOException when it breaks off
   */
  public static Item read(DataInputStream in) throws IOException {
    byte code = in.readByte();
    if (code != LOST_VALUE_CODE) {
      return read(in, code);
    }
    if (read(in, in.readByte()) instanceof Header header) {
      return new RecordWithLostValue(header);
    }
    throw damaged();
  }

  private static Item read(DataInputStream in, byte code) throws IOException {
    return switch (code) {
      case REMOVAL_CODE -> new Removal(KeyHash.ofBytes(readFully(in, KeyHash.BYTES)));
      case END_CODE -> new End(in.readLong(), in.readLong());
      case ORIGIN_CODE -> {
        Origin origin = origin(readBytes(in));
        Header header = readHeader(in, layer(in.readByte()));
        yield new Header(header.metadata().withOrigin(origin), header.layer());
      }
      default -> readHeader(in, layer(code));
    };
  }

  private static Origin origin(byte[] encoded) {
    try {
      return OriginFormat.decode(ByteBuffer.wrap(encoded));
    } catch (RuntimeException e) {
      throw damaged();
    }
  }

  private static Layer layer(byte code) {
    try {
      return Layer.ofCode(code);
    } catch (IllegalArgumentException e) {
      throw damaged();
    }
  }

  private static Header readHeader(DataInputStream in, Layer layer) throws IOException {
    Key key = Key.ofUtf8(readBytes(in));
    String contentType = new String(readBytes(in), StandardCharsets.UTF_8);
    long version = in.readLong();
    Instant created = Instant.ofEpochMilli(in.readLong());
    Instant modified = Instant.ofEpochMilli(in.readLong());
    long expires = in.readLong();
    long size = in.readLong();
    if (size < 0) {
      throw damaged();
    }
    HashCode digest = HashCode.fromBytes(readFully(in, DIGEST_BYTES));
    return new Header(
        new Metadata(
            key,
            version,
            created,
            modified,
            fields(contentType, readBytes(in)),
            size,
            digest,
            expires == NEVER_EXPIRES
                ? Optional.empty()
                : Optional.of(Instant.ofEpochMilli(expires))),
        layer);
  }

  private static RepresentationFields fields(String contentType, byte[] encodedFields) {
    try {
      return FieldsFormat.decode(contentType, encodedFields);
    } catch (RuntimeException e) {
      throw damaged();
    }
  }

  /** The refusal, with BAD_GATEWAY, of damaged data. */
  public static Refusal damaged() {
    return new Refusal(
        ErrorCode.BAD_GATEWAY,
        "The data from the source is damaged; nothing was changed. Try again.");
  }

  private static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
    out.writeShort(bytes.length);
    out.write(bytes);
  }

  private static byte[] readBytes(DataInputStream in) throws IOException {
    return readFully(in, in.readUnsignedShort());
  }

  private static byte[] readFully(DataInputStream in, int length) throws IOException {
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }
}
