package io.kittenfs.model;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;

/**
 * What a bucket holds, or a change of that. Immutable.
 *
 * @param objects all that count towards its quota, old versions and delete markers included
 * @param bytes likewise: those of its objects, and all other bytes here
 * @param heldBytes of values that the right safe_write has deleted or replaced
 * @param uploadBytes of the parts of unfinished uploads
 * @param versions how many of the objects are old versions or delete markers
 */
public record Usage(
    long objects,
    long bytes,
    long heldBytes,
    long uploadBytes,
    @JsonSetter(nulls = Nulls.AS_EMPTY) long versions,
    @JsonSetter(nulls = Nulls.AS_EMPTY) long versionBytes) {
  /** Nothing. */
  public static final Usage ZERO = new Usage(0, 0, 0, 0);

  /** That of a bucket without old versions. */
  public Usage(long objects, long bytes, long heldBytes, long uploadBytes) {
    this(objects, bytes, heldBytes, uploadBytes, 0, 0);
  }

  /** That of one old version. */
  public static Usage ofVersion(long bytes) {
    return new Usage(1, bytes, 0, 0, 1, bytes);
  }

  /** That of objects with this many bytes together. */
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
        versionBytes + other.versionBytes);
  }

  /** This without the other. */
  public Usage minus(Usage other) {
    return plus(other.negated());
  }

  /** The change that removes this. */
  public Usage negated() {
    return new Usage(-objects, -bytes, -heldBytes, -uploadBytes, -versions, -versionBytes);
  }
}
