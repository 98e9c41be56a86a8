package io.kittenfs.store.record;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.Digests;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.Origin;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.Timeline;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.store.value.BlobValue;
import io.kittenfs.store.value.InlineValue;
import io.kittenfs.store.value.StoredValue;
import io.kittenfs.store.value.ValueRow;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/**
 * A record as it is stored on the disk: a header with the metadata, then the value itself, the
 * number of its row, or the id of its blob. The digest of a record covers only the header, which
 * includes the digest of the value, because copies may store the value in different places.
 *
 * <pre>
 * layout(1) version(8) created(8) modified(8) expires(8) key(2+n) content type(2+n) size(8) digest(32)
 * from layout 2 on: further fields(2+n), in layout 3: origin
 * | kind(1) value(n), blob id(32) or number of the row(8)
 * </pre>
 *
 * A record is written in the lowest layout that has all of it. The digests of slots are updated
 * with each write, so the digest of a record must be the same before and after an upgrade.
 *
 * @param metadata the metadata of the value
 * @param value the bytes, or the place where they are
 */
public record StoredRecord(Metadata metadata, StoredValue value) {
  private static final byte FORMAT_WITH_TYPE_ONLY = 1;
  private static final byte FORMAT_WITH_FIELDS = 2;
  private static final byte FORMAT_WITH_ORIGIN = 3;
  private static final byte INLINE = 0;
  private static final byte BLOB = 1;
  private static final byte ROW = 2;
  private static final int VALUE_DIGEST_BYTES = 32;
  private static final int FIXED_HEADER_BYTES =
      1 + 4 * Long.BYTES + 2 * Short.BYTES + Long.BYTES + VALUE_DIGEST_BYTES;
  private static final long NEVER_EXPIRES = 0;
  private static final String DELETE_MARKER_CONTENT_TYPE = "application/octet-stream";

  /** The maximum size of a record without its key, its fields and its value. */
  private static final int MAX_OVERHEAD_BYTES = 128;

  /** The blob that contains the value, if there is one. */
  public Optional<BlobId> blob() {
    return value instanceof BlobValue blob ? Optional.of(blob.id()) : Optional.empty();
  }

  /** This record with another version. */
  public StoredRecord withVersion(long version) {
    return new StoredRecord(metadata.withVersion(version), value);
  }

  /**
   * This record with other times at which it was first stored and last written, in milliseconds
   * since 1970; see {@link Metadata#withDates}.
   */
  public StoredRecord withDates(long storedMillis, long writtenMillis) {
    return new StoredRecord(metadata.withDates(storedMillis, writtenMillis), value);
  }

  /** This record with another origin. */
  public StoredRecord withOrigin(Origin origin) {
    return new StoredRecord(metadata.withOrigin(origin), value);
  }

  /** This record with another lock. */
  public StoredRecord with(ObjectLock lock) {
    return new StoredRecord(metadata.withFields(lock.addTo(metadata.fields())), value);
  }

  /** This record with another timeline. */
  public StoredRecord with(Timeline timeline) {
    return withOrigin(metadata.origin().withTimeline(timeline));
  }

  /** This record with another {@link Origin#twin}. */
  public StoredRecord withTwin(long twinVersionId) {
    return withOrigin(metadata.origin().withTwin(twinVersionId));
  }

  /**
   * This record as a link: it has no bytes of its own, and shares those of another version (its
   * twin).
   */
  public StoredRecord asLinkWithoutBytes() {
    return withValue(
        new InlineValue(new byte[0], 0, 0, Hashing.sha256().hashBytes(new byte[0]).asBytes()),
        true);
  }

  /** This record with the bytes of another version, so that it is no longer a link to them. */
  public StoredRecord withBytesOf(StoredRecord twin) {
    return withBytes(twin.value);
  }

  /** This record with other bytes, and their size and digest. */
  public StoredRecord withBytes(StoredValue other) {
    return withValue(other, false);
  }

  private StoredRecord withValue(StoredValue other, boolean isLink) {
    return new StoredRecord(
        new Metadata(
            metadata.key(),
            metadata.version(),
            metadata.created(),
            metadata.modified(),
            metadata.fields(),
            other.size(),
            HashCode.fromBytes(other.digest()),
            metadata.expires(),
            metadata.origin().with(Origin.Trait.LINK, isLink)),
        other);
  }

  /** A delete marker. */
  public static StoredRecord deleteMarker(Key key, long version, Origin origin, Instant time) {
    HashCode digest = Hashing.sha256().hashBytes(new byte[0]);
    return new StoredRecord(
            new Metadata(
                key,
                version,
                time,
                time,
                RepresentationFields.ofType(DELETE_MARKER_CONTENT_TYPE),
                0,
                digest,
                Optional.empty(),
                origin.with(Origin.Trait.MARKER, true)),
            new InlineValue(new byte[0], 0, 0, digest.asBytes()))
        .withDates(time.toEpochMilli(), time.toEpochMilli());
  }

  /** This record with another expiry time; empty for never. */
  public StoredRecord withExpiry(Optional<Instant> expires) {
    return new StoredRecord(metadata.withExpires(expires), value);
  }

  /** An upper bound of the encoded size in bytes, calculated without encoding it. */
  public int maxEncodedBytes() {
    return maxEncodedBytes(metadata.key(), metadata.fields(), value)
        + OriginFormat.size(metadata.origin());
  }

  /**
   * An upper bound of the encoded size in bytes of a record with this key, these fields and this
   * value, without its origin.
   */
  public static int maxEncodedBytes(Key key, RepresentationFields fields, StoredValue value) {
    int inRecord = value instanceof InlineValue inline ? inline.length() : BlobId.BYTES;
    return MAX_OVERHEAD_BYTES + key.utf8().length + fields.totalBytes() + inRecord;
  }

  /** 128 bits that change with everything on which the copies of this record must agree. */
  ByteBuffer digest() {

    byte[] all = Digests.of("SHA-256").digest(header(0).array());
    return ByteBuffer.wrap(all, 0, 2 * Long.BYTES);
  }

  /** The row, as {@link #decode} reads it. */
  public byte[] encode() {
    return switch (value) {
      case InlineValue inline ->
          header(1 + inline.length())
              .put(INLINE)
              .put(inline.array(), inline.offset(), inline.length())
              .array();
      case BlobValue blob -> header(1 + BlobId.BYTES).put(BLOB).put(blob.id().bytes()).array();
      case ValueRow row -> header(1 + Long.BYTES).put(ROW).putLong(row.number()).array();
    };
  }

  private ByteBuffer header(int extraCapacityBytes) {
    byte[] key = metadata.key().utf8();
    byte[] contentType = metadata.contentType().getBytes(StandardCharsets.UTF_8);
    byte[] further = FieldsFormat.encode(metadata.fields());
    int length = FIXED_HEADER_BYTES + key.length + contentType.length + extraCapacityBytes;
    boolean hasOrigin = !metadata.origin().equals(Origin.NONE);
    boolean hasFurther = hasOrigin || further.length > 0;
    length +=
        (hasFurther ? Short.BYTES + further.length : 0)
            + (hasOrigin ? OriginFormat.size(metadata.origin()) : 0);
    ByteBuffer out = ByteBuffer.allocate(length);
    out.put(
            hasOrigin
                ? FORMAT_WITH_ORIGIN
                : hasFurther ? FORMAT_WITH_FIELDS : FORMAT_WITH_TYPE_ONLY)
        .putLong(metadata.version())
        .putLong(metadata.created().toEpochMilli())
        .putLong(metadata.modified().toEpochMilli())
        .putLong(metadata.expires().map(Instant::toEpochMilli).orElse(NEVER_EXPIRES));
    putLengthPrefixed(out, key);
    putLengthPrefixed(out, contentType);
    out.putLong(value.size()).put(value.digest());
    if (hasFurther) {
      putLengthPrefixed(out, further);
    }
    return hasOrigin ? out.put(OriginFormat.encode(metadata.origin())) : out;
  }

  /**
   * Reads a row. An inline value keeps using its array.
   *
   * @throws RuntimeException when it is damaged, or has another format
   */
  public static StoredRecord decode(byte[] encoded) {
    ByteBuffer in = ByteBuffer.wrap(encoded);
    byte format = in.get();
    Formats.check(format, FORMAT_WITH_TYPE_ONLY, FORMAT_WITH_ORIGIN);
    long version = in.getLong();
    Instant created = Instant.ofEpochMilli(in.getLong());
    Instant modified = Instant.ofEpochMilli(in.getLong());
    long expires = in.getLong();
    Key key = Key.ofUtf8(readLengthPrefixed(in));
    String contentType = new String(readLengthPrefixed(in), StandardCharsets.UTF_8);
    long size = in.getLong();
    byte[] digest = new byte[VALUE_DIGEST_BYTES];
    in.get(digest);
    byte[] further = format == FORMAT_WITH_TYPE_ONLY ? new byte[0] : readLengthPrefixed(in);
    return new StoredRecord(
        new Metadata(
            key,
            version,
            created,
            modified,
            FieldsFormat.decode(contentType, further),
            size,
            HashCode.fromBytes(digest),
            expiry(expires),
            format == FORMAT_WITH_ORIGIN ? OriginFormat.decode(in) : Origin.NONE),
        decodeValue(in, size, digest));
  }

  private static Optional<Instant> expiry(long millis) {
    return millis == NEVER_EXPIRES ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
  }

  private static StoredValue decodeValue(ByteBuffer in, long size, byte[] digest) {
    byte kind = in.get();
    if (kind == INLINE && in.remaining() == size) {
      return new InlineValue(in.array(), in.position(), (int) size, digest);
    }
    if (kind == BLOB && in.remaining() == BlobId.BYTES) {
      byte[] id = new byte[BlobId.BYTES];
      in.get(id);
      return new BlobValue(BlobId.of(id), size, digest, 0);
    }
    if (kind == ROW && in.remaining() == Long.BYTES) {
      return new ValueRow(in.getLong(), size, digest);
    }
    throw new KittenException(ErrorCode.INTERNAL, "A record on this disk is damaged.");
  }

  private static void putLengthPrefixed(ByteBuffer out, byte[] bytes) {
    out.putShort((short) bytes.length).put(bytes);
  }

  private static byte[] readLengthPrefixed(ByteBuffer in) {
    byte[] bytes = new byte[Short.toUnsignedInt(in.getShort())];
    in.get(bytes);
    return bytes;
  }
}
