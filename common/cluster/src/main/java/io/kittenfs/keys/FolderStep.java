package io.kittenfs.keys;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.wire.KvProtocol;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What one of the {@link FolderPlans} does to a key, or to one of its versions. Immutable.
 *
 * @param etag of the present value; null if there is none
 * @param version the entry that is restored or destroyed, or the newest of several; may be null
 * @param since entries that were stored before this are not destroyed
 * @param bytes of the values that it concerns
 * @param ifUnchanged counts if the step changes nothing
 */
public record FolderStep(
    String key,
    Action action,
    String etag,
    String version,
    Instant since,
    long bytes,
    Note note,
    Note ifUnchanged) {

  /** What happens to the key. */
  public enum Action {
    STAY,
    DELETE,
    /** Deletes it so that even a full disk keeps its value. */
    DELETE_AND_HOLD,
    /** Removes its value and its history for good. */
    DESTROY,
    DESTROY_HELD,
    DESTROY_VERSION,
    RESTORE,
    LOCK
  }

  /** What is counted beside the changes. */
  public enum Note {
    NONE,
    NOT_OLDER,
    /** The key had a value that is no longer kept. */
    LOST,
    /** The key may have had a value. */
    UNKNOWN,
    OVERTAKEN,
    LOCKED,
    /** An old version without a lock, which its owner keeps for a while. */
    HELD,
    NOT_KEPT,
    OLDER_HELD
  }

  static FolderStep staying(String key, Note why) {
    return new FolderStep(key, Action.STAY, null, null, Instant.EPOCH, 0, why, Note.NONE);
  }

  /** Deletes a value that did not exist at the time to which its folder goes back. */
  public static FolderStep deletingNewer(ListingEntry value) {
    return changing(value.key(), Action.DELETE_AND_HOLD, value.etag(), null, value.size());
  }

  /**
   * Brings back a former value.
   *
   * @param version null for the newest one
   */
  public static FolderStep restoring(
      ListingEntry former, String version, Optional<ListingEntry> present) {
    return changing(
        former.key(),
        Action.RESTORE,
        present.map(ListingEntry::etag).orElse(null),
        version,
        former.size());
  }

  static FolderStep changing(String key, Action action, String etag, String version, long bytes) {
    return new FolderStep(
        key, action, etag, version, Instant.EPOCH, bytes, Note.NONE, Note.OVERTAKEN);
  }

  FolderStep noting(Note other) {
    return new FolderStep(key, action, etag, version, since, bytes, other, ifUnchanged);
  }

  /** Whether the key does not stay as it is. */
  public boolean changes() {
    return action != Action.STAY;
  }

  /**
   * This step as a line of {@code /kv:batch}.
   *
   * @param isConfirmed whether somebody has seen it counted; then it spares a newer value
   */
  public Map<String, Object> line(boolean isConfirmed) {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put(action == Action.RESTORE ? "undo" : "delete", key);
    switch (action) {
      case DELETE_AND_HOLD -> line.put(KvProtocol.HOLD, true);
      case DESTROY -> line.put(KvProtocol.FOREVER, true);
      case DESTROY_HELD -> line.put(KvProtocol.HELD, true);
      case DESTROY_VERSION, RESTORE ->
          Optional.ofNullable(version).ifPresent(id -> line.put(KvProtocol.VERSION, id));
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
