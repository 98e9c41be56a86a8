package io.kittenfs.model;

import com.google.common.collect.Sets;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Set;

/**
 * The place of a value in the history of its key. Immutable.
 *
 * @param born the version at which it became the present value; 0 if that is its version now
 * @param storedBy names the token that stored it; empty if that is unknown
 * @param endedBy names the token that deleted or replaced the value
 * @param twin versions that share one copy of their bytes are twins, and are linked in a ring; this
 *     is the id of the next one, or 0 for none
 * @param added the request that restored the value from a backup
 * @param dates see {@link Metadata#stored} and {@link Metadata#written}
 * @param deletion the id that a deleted value shares with the others of the same deletion; 0 for
 *     none
 */
@RecordBuilder
public record Origin(
    long born,
    Set<Trait> traits,
    String storedBy,
    String endedBy,
    Timeline timeline,
    long twin,
    BackupRestore added,
    WriteTimes dates,
    long deletion)
    implements OriginBuilder.With {
  /** The origin of a value for which none is stored. */
  public static final Origin NONE = new Origin(0, Set.of(), "", "");

  /** A property of an entry in a history. */
  public enum Trait {
    /**
     * The entry has an S3 version id, unlike the version {@code null} that is stored while
     * versioning is off or suspended.
     */
    HAS_ID,
    /** The entry is a delete marker: it records a deletion and has no value. */
    MARKER,
    /** Undo has brought the value back from the values that were kept or held. */
    RESTORED,
    /** A token with the right safe_write has deleted or replaced the value. */
    HELD,
    /**
     * The version's record has no bytes of its own: it shares those of another version of the key,
     * its twin.
     */
    LINK,
    /**
     * A delete marker whose key was restored. It does not count towards the usage of its bucket.
     */
    UNDONE
  }

  /**
   * Who restored a version from a backup, and when.
   *
   * @param by names its token
   * @param at in milliseconds since 1970
   */
  public record BackupRestore(String by, long at) {
    /** For a value that an ordinary write has stored. */
    public static final BackupRestore NONE = new BackupRestore("", 0);
  }

  /**
   * When a value was stored and last written, in milliseconds since 1970. Normally its version
   * numbers encode these times. They are recorded separately after a clock has been ahead, because
   * version numbers never decrease and so lie in the future.
   */
  public record WriteTimes(long stored, long written) {
    /** For a value whose id and version show its times. */
    public static final WriteTimes NONE = new WriteTimes(0, 0);
  }

  /** The origin of a value that an ordinary write has stored. */
  public Origin(long born, Set<Trait> traits, String storedBy, String endedBy) {
    this(
        born,
        traits,
        storedBy,
        endedBy,
        Timeline.UNINTERRUPTED,
        0,
        BackupRestore.NONE,
        WriteTimes.NONE,
        0);
  }

  /** Copies the set. */
  public Origin {
    traits = Sets.immutableEnumSet(traits);
  }

  /** Names the token that has sent the value to this cluster; empty if that is unknown. */
  public String sender() {
    return added.equals(BackupRestore.NONE) ? storedBy : added.by();
  }

  public boolean is(Trait trait) {
    return traits.contains(trait);
  }

  /** A copy with or without a trait. */
  public Origin with(Trait trait, boolean hasIt) {
    Set<Trait> one = Set.of(trait);
    return withTraits(hasIt ? Sets.union(traits, one) : Sets.difference(traits, one));
  }

  /**
   * A copy for a value restored from a backup: {@code storingTokenName} names the token that
   * originally stored the value, and {@code restore} is the request that restored it.
   */
  public Origin withBackupOrigin(String storingTokenName, BackupRestore restore) {
    return with().storedBy(storingTokenName).added(restore).build();
  }

  /** Sets the id of the value, and the token that has deleted or replaced it. */
  public Origin withIdAndEndedBy(long historyId, String endingTokenName) {
    return with().born(historyId).endedBy(endingTokenName).build();
  }
}
