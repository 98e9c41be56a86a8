package io.kittenfs.store.legacy;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.reflect.TypeToken;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.Span;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.model.history.GivenOrigin;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.model.history.Removal;
import io.kittenfs.store.command.IncomingRecord;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.value.BlobId;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Reads the fields of commands up to format 7. Numbers are big-endian. A field that varies in size
 * begins with its length, which is checked before memory is allocated. Each method throws any
 * RuntimeException when the bytes are damaged.
 */
final class PositionalFields {
  /** A kind is written as its index in its list. */
  static final ImmutableList<Removal.Kind> REMOVAL_KINDS =
      ImmutableList.of(
          Removal.Kind.PRESENT,
          Removal.Kind.MARK,
          Removal.Kind.FOREVER,
          Removal.Kind.HELD,
          Removal.Kind.VERSION,
          Removal.Kind.OLD_VERSION,
          Removal.Kind.PURGE);

  static final ImmutableList<GivenVersion.Kind> VERSION_KINDS =
      ImmutableList.of(GivenVersion.Kind.VERSION, GivenVersion.Kind.MARKER, GivenVersion.Kind.HELD);
  static final ImmutableList<Precondition> PLAIN_CONDITIONS =
      ImmutableList.of(
          new Precondition.None(), new Precondition.Absent(), new Precondition.Present());

  static final byte MATCHES = 3;
  static final byte REMOVED_RECORD = 0;
  static final int BYPASS_GOVERNANCE_BIT = 0x40;
  static final int HAS_ORIGIN_BIT = 0x40;
  static final long NO_TIME = -1;

  /** A component of the type Optional is always a time to live. */
  private static final ImmutableMap<Class<?>, Function<ByteBuffer, ?>> READERS =
      ImmutableMap.<Class<?>, Function<ByteBuffer, ?>>builder()
          .put(int.class, ByteBuffer::getInt)
          .put(long.class, ByteBuffer::getLong)
          .put(boolean.class, PositionalFields::flag)
          .put(byte[].class, PositionalFields::bytes)
          .put(String.class, PositionalFields::text)
          .put(Key.class, PositionalFields::key)
          .put(KeyHash.class, PositionalFields::hash)
          .put(BlobId.class, in -> BlobId.of(bytes(in, BlobId.BYTES)))
          .put(Layer.class, in -> Layer.ofCode(in.get()))
          .put(SlotRange.class, in -> new SlotRange(in.getInt(), in.getInt(), in.getLong()))
          .put(Optional.class, PositionalFields::ttl)
          .put(Precondition.class, PositionalFields::condition)
          .put(Removal.class, PositionalFields::removal)
          .put(IncomingRecord.class, PositionalFields::incoming)
          .buildOrThrow();

  private PositionalFields() {}

  static Object read(ByteBuffer in, Type type) {
    Class<?> raw = TypeToken.of(type).getRawType();
    return raw == List.class
        ? list(in, same -> read(in, ((ParameterizedType) type).getActualTypeArguments()[0]))
        : READERS.get(raw).apply(in);
  }

  static boolean flag(ByteBuffer in) {
    return Objects.checkIndex(in.get(), 2) == 1;
  }

  static byte[] bytes(ByteBuffer in) {
    return bytes(in, length(in));
  }

  private static byte[] bytes(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  /** Reads a length in bytes, or the size of a list, whose elements have at least one byte each. */
  private static int length(ByteBuffer in) {
    return Objects.checkIndex(in.getInt(), in.remaining() + 1);
  }

  static <T> List<T> list(ByteBuffer in, Function<ByteBuffer, T> element) {
    return IntStream.range(0, length(in)).mapToObj(_ -> element.apply(in)).toList();
  }

  static String text(ByteBuffer in) {
    return new String(bytes(in), StandardCharsets.UTF_8);
  }

  static Key key(ByteBuffer in) {
    return Key.ofUtf8(bytes(in));
  }

  private static KeyHash hash(ByteBuffer in) {
    return KeyHash.ofBytes(bytes(in, KeyHash.BYTES));
  }

  static Optional<Duration> ttl(ByteBuffer in) {
    return Optional.of(in.getLong()).filter(millis -> millis != 0).map(Duration::ofMillis);
  }

  static Optional<Instant> time(ByteBuffer in, long none) {
    return Optional.of(in.getLong()).filter(millis -> millis != none).map(Instant::ofEpochMilli);
  }

  static Precondition condition(ByteBuffer in) {
    byte kind = in.get();
    return kind == MATCHES
        ? new Precondition.Matches(list(in, PositionalFields::text))
        : PLAIN_CONDITIONS.get(kind);
  }

  private static Removal removal(ByteBuffer in) {
    int kind = in.get();
    return new Removal(
        REMOVAL_KINDS.get(kind & ~BYPASS_GOVERNANCE_BIT),
        new VersionId(in.getLong()),
        Instant.ofEpochMilli(in.getLong()),
        (kind & BYPASS_GOVERNANCE_BIT) != 0);
  }

  static GivenVersion version(ByteBuffer in) {
    Optional<Instant> ended = time(in, NO_TIME);
    VersionId id = new VersionId(in.getLong());
    int kind = in.get();
    return new GivenVersion(
        id,
        VERSION_KINDS.get(kind & ~HAS_ORIGIN_BIT),
        flag(in),
        ended,
        (kind & HAS_ORIGIN_BIT) == 0 ? GivenOrigin.NONE : origin(in));
  }

  private static GivenOrigin origin(ByteBuffer in) {
    return new GivenOrigin(
        text(in),
        text(in),
        list(in, same -> new Span(in.getLong(), in.getLong())),
        text(in),
        flag(in));
  }

  private static IncomingRecord incoming(ByteBuffer in) {
    byte code = in.get();
    return code == REMOVED_RECORD
        ? IncomingRecord.removal(hash(in))
        : IncomingRecord.of(Layer.ofCode(code), StoredRecord.decode(bytes(in)));
  }
}
