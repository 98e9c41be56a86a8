package io.kittenfs.model;

import java.util.Optional;

/**
 * Which keys a list contains, and how. With a delimiter it has only one level: keys with the same
 * beginning, up to the first delimiter after the prefix, are listed once, as this beginning.
 *
 * @param prefix only keys that start so; empty for all
 * @param delimiter such as a slash; empty to list each key by itself
 * @param kind of the values that are listed
 * @param salvage whether keys beside a damaged record are listed by name alone; otherwise the list
 *     fails
 */
public record ListScope(String prefix, String delimiter, Kind kind, boolean salvage) {
  /** Which value of a key is listed. */
  public enum Kind {
    /** The present one. */
    PRESENT,
    /** The one that is kept for undo, unless the key exists. */
    DELETED,
    /** The one that is kept for undo, also if it was replaced. */
    KEPT,
    /** The description of an unfinished upload, under its {@link UploadName}. */
    UPLOADS
  }

  /** Whether it lists values that are kept for undo. */
  public boolean deleted() {
    return kind == Kind.DELETED || kind == Kind.KEPT;
  }

  /** Keys that exist. */
  public ListScope(String prefix, String delimiter) {
    this(prefix, delimiter, Kind.PRESENT, false);
  }

  /** All keys with this prefix, each by itself. */
  public static ListScope of(String prefix) {
    return new ListScope(prefix, "");
  }

  /** The same for the deleted keys whose values are kept. */
  public ListScope ofDeleted() {
    return new ListScope(prefix, delimiter, Kind.DELETED, salvage);
  }

  /** The same for deleted and replaced values. */
  public ListScope ofKept() {
    return new ListScope(prefix, delimiter, Kind.KEPT, salvage);
  }

  /** The same for the uploads whose targets have this prefix. */
  public ListScope ofUploads() {
    return new ListScope(prefix, delimiter, Kind.UPLOADS, false);
  }

  /** The key whose value is listed under a name. */
  public Key storedAs(Key listed) {
    return kind == Kind.UPLOADS ? UploadName.parse(listed).description() : listed;
  }

  /** The beginning that stands for a key in the list; empty when it is listed by itself. */
  public Optional<Key> beginning(Key key) {
    String text =
        kind == Kind.UPLOADS
            ? key.text().substring(0, UploadName.endOfHead(key.text()))
            : key.text();
    if (delimiter.isEmpty() || !text.startsWith(prefix)) {
      return Optional.empty();
    }
    int at = text.indexOf(delimiter, prefix.length());
    return at < 0
        ? Optional.empty()
        : Optional.of(Key.of(text.substring(0, at + delimiter.length())));
  }
}
