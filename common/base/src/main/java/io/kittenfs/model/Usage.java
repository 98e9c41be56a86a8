package io.kittenfs.model;

/**
 * What a bucket holds, or a change of that. Immutable.
 *
 * @param bytes all that count towards its quota: those of its objects, and the next two
 * @param heldBytes of values that the right safe_write has deleted or replaced
 * @param uploadBytes of the parts of unfinished uploads
 */
public record Usage(long objects, long bytes, long heldBytes, long uploadBytes) {
  /** Nothing. */
  public static final Usage ZERO = new Usage(0, 0, 0, 0);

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
        uploadBytes + other.uploadBytes);
  }

  /** This without the other. */
  public Usage minus(Usage other) {
    return plus(other.negated());
  }

  /** The change that removes this. */
  public Usage negated() {
    return new Usage(-objects, -bytes, -heldBytes, -uploadBytes);
  }
}
