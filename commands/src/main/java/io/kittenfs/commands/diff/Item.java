package io.kittenfs.commands.diff;

/**
 * An entry in the list of a {@link Side}.
 *
 * @param name relative to the folder that the user has named
 * @param version its id on its side; null if its name suffices to read it
 * @param etag shows whether it has changed since it was listed; null if there is none
 * @param problem why it cannot be compared; null if the list shows no reason
 */
record Item(
    String name,
    Kind kind,
    String version,
    long size,
    String etag,
    ContentDigests digests,
    String problem) {

  enum Kind {
    /** A file, an object or a version. */
    CONTENT,
    DELETE_MARKER,
    /** A local folder. It equals an empty object of its name, and needs no counterpart. */
    FOLDER,
    /** Something local that cannot be compared. Nor can anything in a folder of its name. */
    UNREADABLE
  }

  static Item withoutContent(String name, Kind kind, String version) {
    return new Item(name, kind, version, 0, null, ContentDigests.NONE, null);
  }

  /** Whether the lists allow that this is the same version as another item. */
  boolean resembles(Item other) {
    return kind == other.kind && size == other.size && !digests.suggestDifference(other.digests);
  }
}
