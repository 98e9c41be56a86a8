package io.kittenfs.model.bucket;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.function.LongBinaryOperator;

/**
 * The objects and bytes that a bucket uses, or a difference between two such figures. Immutable.
 *
 * @param objects all that count towards its quota, old versions and delete markers included
 * @param bytes all that count towards its quota: the bytes of its objects, held values, uploads and
 *     old versions
 * @param heldBytes of values that the right safe_write has deleted or replaced
 * @param uploadBytes of the parts of unfinished uploads
 * @param versions how many of the objects are old versions or delete markers
 * @param overheadBytes what the keys, headers and indexes of all these take; not part of {@code
 *     bytes}
 */
@RecordBuilder
public record Usage(
    long objects,
    long bytes,
    long heldBytes,
    long uploadBytes,
    @JsonSetter(nulls = Nulls.AS_EMPTY) long versions,
    @JsonSetter(nulls = Nulls.AS_EMPTY) long versionBytes,
    @JsonSetter(nulls = Nulls.AS_EMPTY) long overheadBytes)
    implements UsageBuilder.With {
  /** Nothing. */
  public static final Usage ZERO = new Usage(0, 0, 0, 0);

  /** The usage of a bucket without old versions. */
  public Usage(long objects, long bytes, long heldBytes, long uploadBytes) {
    this(objects, bytes, heldBytes, uploadBytes, 0, 0, 0);
  }

  /** The usage of one old version. */
  public static Usage ofVersion(long bytes) {
    return new Usage(1, bytes, 0, 0, 1, bytes, 0);
  }

  /** The usage of objects with this many bytes together. */
  public static Usage of(long objects, long bytes) {
    return new Usage(objects, bytes, 0, 0);
  }

  /** The sum of both. */
  public Usage plus(Usage other) {
    return new Usage(
        objects + other.objects,
        bytes + other.bytes,
        heldBytes + other.heldBytes,
        uploadBytes + other.uploadBytes,
        versions + other.versions,
        versionBytes + other.versionBytes,
        overheadBytes + other.overheadBytes);
  }

  /** This usage minus another. */
  public Usage minus(Usage other) {
    return plus(other.negated());
  }

  /** The change that removes this usage. */
  public Usage negated() {
    return new Usage(
        -objects, -bytes, -heldBytes, -uploadBytes, -versions, -versionBytes, -overheadBytes);
  }

  /** Combines the three figures that a quota limits, and drops the others. */
  public Usage combine(Usage other, LongBinaryOperator operator) {
    return of(
            operator.applyAsLong(objects, other.objects), operator.applyAsLong(bytes, other.bytes))
        .withOverheadBytes(operator.applyAsLong(overheadBytes, other.overheadBytes));
  }
}
