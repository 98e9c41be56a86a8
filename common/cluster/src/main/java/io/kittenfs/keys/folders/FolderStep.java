package io.kittenfs.keys.folders;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.wire.KvProtocol;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What one of the {@link FolderPlans} does to a key, or to one of its versions. Immutable.
 *
 * @param etag the ETag of the key's current value; null if there is none
 * @param version the entry that is restored or destroyed, or the newest of several; may be null
 * @param since entries that were stored before this are not destroyed
 * @param bytes the size of the values that the step concerns
 * @param ifUnchanged the note that is counted if running the step changes nothing
 * @param expiresAt the expiry that the current value loses by becoming an old version; may be null
 */
@RecordBuilder
public record FolderStep(
    String key,
    Action action,
    String etag,
    String version,
    Instant since,
    long bytes,
    Note note,
    Note ifUnchanged,
    Instant expiresAt)
    implements FolderStepBuilder.With {

  /** What happens to the key. */
  public enum Action {
    STAY,
    DELETE,
    /** Deletes the key and holds its value, which is then kept even on a full disk. */
    DELETE_AND_HOLD,
    /** Permanently removes the value and the history of the key. */
    DESTROY,
    DESTROY_HELD,
    DESTROY_VERSION,
    RESTORE,
    LOCK
  }

  /**
   * The reason why a key stays unchanged, or needs the user's attention. The summary of a folder
   * operation counts these notes as well as the changes.
   */
  public enum Note {
    NONE,
    NOT_OLDER,
    /** The key had a value that is no longer kept. */
    LOST,
    /** The key may have had a value at the requested time, but its history has a gap. */
    UNKNOWN,
    OVERTAKEN,
    LOCKED,
    /**
     * The version is old and has no object lock, but the key's owner still holds it for a while and
     * so refuses to remove it.
     */
    HELD,
    NOT_KEPT,
    OLDER_HELD
  }

  static FolderStep leavingUnchanged(String key, Note why) {
    return new FolderStep(key, Action.STAY, null, null, Instant.EPOCH, 0, why, Note.NONE, null);
  }

  /** Deletes a value that did not exist at the time to which its folder is restored. */
  public static FolderStep deletingNewer(ListingEntry value) {
    return changing(value.key(), Action.DELETE_AND_HOLD, value.etag(), null, value.size())
        .displacing(value);
  }

  /**
   * Brings back a former value.
   *
   * @param version null for the newest one
   */
  public static FolderStep restoring(
      ListingEntry former, String version, Optional<ListingEntry> present) {
    FolderStep step =
        changing(
            former.key(),
            Action.RESTORE,
            present.map(ListingEntry::etag).orElse(null),
            version,
            former.size());
    return present.map(step::displacing).orElse(step);
  }

  static FolderStep changing(String key, Action action, String etag, String version, long bytes) {
    return new FolderStep(
        key, action, etag, version, Instant.EPOCH, bytes, Note.NONE, Note.OVERTAKEN, null);
  }

  /** This step for the current value that it deletes or replaces. */
  FolderStep displacing(ListingEntry present) {
    return withExpiresAt(present.version() == null ? null : present.expiresAt());
  }

  /** Whether this step is meant to change the key. */
  public boolean changesKey() {
    return action != Action.STAY;
  }

  /**
   * This step as a line of {@code /kv:batch}.
   *
   * @param isConfirmed whether the user has seen this step in a dry run; if so, the line leaves a
   *     newer value alone
   */
  public Map<String, Object> toBatchLine(boolean isConfirmed) {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put(action == Action.RESTORE ? "undo" : "delete", key);
    switch (action) {
      case DELETE_AND_HOLD -> line.put(KvProtocol.HOLD_PARAMETER, true);
      case DESTROY -> line.put(KvProtocol.DELETE_FOREVER_PARAMETER, true);
      case DESTROY_HELD -> line.put(KvProtocol.HELD_PARAMETER, true);
      case DESTROY_VERSION, RESTORE ->
          Optional.ofNullable(version).ifPresent(id -> line.put(KvProtocol.VERSION_PARAMETER, id));
      case DELETE -> {}
      case STAY, LOCK -> throw new IllegalStateException("no line for " + action);
    }
    if (since.isAfter(Instant.EPOCH)) {
      line.put("since", since.toString());
    }
    if (etag != null && (isConfirmed || ifUnchanged == Note.OVERTAKEN)) {
      line.put("if_match", etag);
    } else if (action == Action.RESTORE) {
      line.put("if_none_match", "*");
    }
    return line;
  }
}
