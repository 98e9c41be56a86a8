package io.kittenfs.model;

import com.google.common.math.LongMath;
import com.google.common.primitives.Bytes;
import java.time.Instant;
import java.util.Optional;

/**
 * Selects the keys and values that a listing returns. With a delimiter the listing has only one
 * level: all keys that agree up to the first delimiter after the prefix are listed once, as their
 * common prefix.
 *
 * @param prefix only keys that start so; empty for all
 * @param delimiter such as a slash; empty to list each key by itself
 * @param kind of the values that are listed
 * @param salvage whether keys beside a damaged record are listed by name alone; otherwise the list
 *     fails
 * @param before only entries of a history with a lower {@link Metadata#historyId}
 * @param partial whether the keys of groups that do not answer are left out; otherwise the list
 *     fails
 */
public record ListScope(
    String prefix, String delimiter, Kind kind, boolean salvage, long before, boolean partial) {
  /** Which value of a key is listed. */
  public enum Kind {
    /** The present value. */
    PRESENT,
    /** The value that is kept for undo, unless the key exists. */
    DELETED,
    /** The value that is kept for undo, also if it was replaced. */
    KEPT,
    /** The description of an unfinished upload, under its {@link UploadName}. */
    UPLOADS,
    /** The versions that S3 knows: the present one, old ones, and delete markers. */
    VERSIONS,
    /** The entries of {@link #VERSIONS}, and the values that are kept or held for undo. */
    HISTORY,
    /**
     * The present, old, kept and held entries of {@link #HISTORY}, but only for keys that have more
     * entries than their present value.
     */
    FORMER,
    /** The value that the key had just {@link ListScope#before} an id. */
    AT,
    /** The value at a past time, like {@link #AT}, but only for the key that equals the prefix. */
    KEY_AT
  }

  /** A scope whose list is complete, or fails. */
  public ListScope(String prefix, String delimiter, Kind kind, boolean salvage, long before) {
    this(prefix, delimiter, kind, salvage, before, false);
  }

  /** A scope without an upper limit on the ids of entries. */
  public ListScope(String prefix, String delimiter, Kind kind, boolean salvage) {
    this(prefix, delimiter, kind, salvage, Long.MAX_VALUE);
  }

  /** Whether this scope lists each key as a {@code VersionsOfKey}. */
  public boolean coversHistory() {
    return kind.compareTo(Kind.VERSIONS) >= 0;
  }

  /** Whether this scope lists keys as they were at a time. */
  public boolean isAtOneTime() {
    return kind == Kind.AT || kind == Kind.KEY_AT;
  }

  /** Whether this scope lists only the key that equals its prefix. */
  public boolean isForOneKey() {
    return kind != Kind.AT && before < Long.MAX_VALUE;
  }

  /** A scope for the same keys that lists another kind of value. */
  public ListScope withKind(Kind other) {
    return new ListScope(prefix, delimiter, other, salvage, Long.MAX_VALUE, partial);
  }

  /** The same keys, as they were at a time. */
  public ListScope at(Instant time) {
    long end = LongMath.saturatedMultiply(time.toEpochMilli() + 1, Metadata.VERSIONS_PER_MILLI);
    return new ListScope(prefix, delimiter, Kind.AT, false, end, partial);
  }

  /** One key, as it was at a time. */
  public static ListScope ofKeyAt(Key key, Instant time) {
    return new ListScope(key.text(), "", Kind.KEY_AT, false, of("").at(time).before());
  }

  /** The entries of one key below an id. */
  public ListScope ofKeyBeforeId(Key key, long historyEntryId) {
    return new ListScope(
        key.text(), "", kind, false, Math.min(historyEntryId, Long.MAX_VALUE - 1), partial);
  }

  /** Whether this scope lists values that are kept for undo. */
  public boolean listsKeptValues() {
    return kind == Kind.DELETED || kind == Kind.KEPT;
  }

  /** A scope for the present values of existing keys. */
  public ListScope(String prefix, String delimiter) {
    this(prefix, delimiter, Kind.PRESENT, false);
  }

  /** All keys with this prefix, each by itself. */
  public static ListScope of(String prefix) {
    return new ListScope(prefix, "");
  }

  /** This scope for the deleted keys whose values are kept. */
  public ListScope ofDeleted() {
    return new ListScope(prefix, delimiter, Kind.DELETED, salvage);
  }

  /** This scope for deleted and replaced values. */
  public ListScope ofKept() {
    return new ListScope(prefix, delimiter, Kind.KEPT, salvage);
  }

  /** This scope for the uploads whose targets have its prefix. */
  public ListScope ofUploads() {
    return new ListScope(prefix, delimiter, Kind.UPLOADS, false);
  }

  /**
   * The stored key behind an entry of the listing. It differs from the listed name only for
   * uploads, where it is the key of the upload's description.
   */
  public Key storedKeyOf(Key listedKey) {
    return kind == Kind.UPLOADS ? UploadName.parse(listedKey).descriptionKey() : listedKey;
  }

  /**
   * The position at which a listing continues after this key or, if the key is listed as a common
   * prefix, after all keys with that prefix. Appending 0xff skips those keys, because UTF-8 never
   * contains that byte.
   */
  public byte[] positionAfter(Key listedKey) {
    return commonPrefixOf(listedKey)
        .map(beginning -> Bytes.concat(beginning.utf8(), new byte[] {(byte) 0xff}))
        .orElseGet(() -> Bytes.concat(listedKey.utf8(), new byte[1]));
  }

  /**
   * The common prefix, up to and including the delimiter, that is listed in place of this key;
   * empty when the key itself is listed.
   */
  public Optional<Key> commonPrefixOf(Key key) {
    String text =
        kind == Kind.UPLOADS
            ? key.text().substring(0, UploadName.endOfTargetKey(key.text()))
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
