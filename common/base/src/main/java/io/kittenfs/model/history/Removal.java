package io.kittenfs.model.history;

import com.google.common.base.Splitter;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.VersionId;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;

/**
 * What a deletion removes of a key. Immutable.
 *
 * @param version the version to remove, for the kinds that remove a single one
 * @param since for {@link Kind#FOREVER} and {@link Kind#HELD}: values that were stored before this
 *     stay
 * @param bypassesGovernance whether a lock in governance mode is overridden
 * @param deletion the id that the deleted value shares with the others of the same deletion; 0 for
 *     none
 */
public record Removal(
    Kind kind, VersionId version, Instant since, boolean bypassesGovernance, long deletion) {
  private static final String BYPASS_SUFFIX = " bypass";

  /** An ordinary deletion. */
  public static final Removal OF_PRESENT_VALUE = of(Kind.PRESENT);

  /**
   * An ordinary deletion through S3, which adds a delete marker in a bucket with versions even if
   * the key has no value.
   */
  public static final Removal WITH_DELETE_MARKER = of(Kind.MARK);

  /** The removal of a key and all its history. */
  public static final Removal FOREVER = of(Kind.FOREVER);

  /** The removal of all held values of a key. */
  public static final Removal OF_HELD_VALUES = of(Kind.HELD);

  /** Which entries of a history are removed. */
  public enum Kind {
    /** The present value, which goes into the history. */
    PRESENT,
    /**
     * The present value, which goes into the history. Unlike with {@link #OF_PRESENT_VALUE}, a
     * bucket with versions gets a delete marker even if the key has no value.
     */
    MARK,
    /** The present value and the history, for good. */
    FOREVER,
    /** Only the held values, for good. */
    HELD,
    /** One version, for good. If it is the newest, the next one takes its place. */
    VERSION,
    /**
     * One version, for good. Unlike with {@link #VERSION}, nothing is removed if that would change
     * the key's present value.
     */
    OLD_VERSION,
    /** One entry that a token has stored, whatever its lock. Only a worker may ask for this. */
    PURGE
  }

  /** A removal that is not a part of a larger deletion. */
  public Removal(Kind kind, VersionId version, Instant since, boolean bypassesGovernance) {
    this(kind, version, since, bypassesGovernance, 0);
  }

  private static Removal of(Kind kind) {
    return new Removal(kind, VersionId.NULL, Instant.EPOCH, false);
  }

  /**
   * The removal of one version. In a bucket without versions, removing the version {@code null} is
   * an ordinary deletion.
   */
  public static Removal ofVersion(VersionId id) {
    return new Removal(Kind.VERSION, id, Instant.EPOCH, false);
  }

  /** The removal of a version that is not needed for the present value. */
  public static Removal ofOldVersion(VersionId id) {
    return new Removal(Kind.OLD_VERSION, id, Instant.EPOCH, false);
  }

  /** The removal of an entry that the operator wants gone, locked or not. */
  public static Removal purging(VersionId id) {
    return new Removal(Kind.PURGE, id, Instant.EPOCH, false);
  }

  /** A copy that removes only values that were stored from this time on. */
  public Removal onlySince(Instant time) {
    return new Removal(kind, version, time, bypassesGovernance, deletion);
  }

  /** A copy with or without a bypass of governance. */
  public Removal bypassingGovernance(boolean bypasses) {
    return new Removal(kind, version, since, bypasses, deletion);
  }

  /** A copy that is a part of the deletion with this id. */
  public Removal partOf(long deletionId) {
    return new Removal(kind, version, since, bypassesGovernance, deletionId);
  }

  /** Whether it is an ordinary deletion for a key without versions. */
  public boolean isOrdinaryWithoutVersions() {
    return kind == Kind.PRESENT || kind == Kind.MARK || equals(ofVersion(VersionId.NULL));
  }

  /** This removal as text, for requests between nodes. */
  public String text() {
    return kind
        + " "
        + version
        + " "
        + since
        + (deletion == 0 ? "" : " " + deletion)
        + (bypassesGovernance ? BYPASS_SUFFIX : "");
  }

  /** Reads {@link #text}, and refuses anything else with INVALID_REQUEST. */
  public static Removal parse(String text) {
    List<String> parts = Splitter.on(' ').splitToList(text);
    boolean bypasses = text.endsWith(BYPASS_SUFFIX);
    try {
      return new Removal(
          Kind.valueOf(parts.get(0)),
          VersionId.of(parts.get(1)),
          Instant.parse(parts.get(2)),
          bypasses,
          parts.size() > (bypasses ? 4 : 3) ? Long.parseLong(parts.get(3)) : 0);
    } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeParseException e) {
      throw new KittenException(
          ErrorCode.INVALID_REQUEST, "This kind of deletion is unknown. Nothing was changed.", e);
    }
  }
}
