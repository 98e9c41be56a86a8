package io.kittenfs.wire.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.text.WireName;
import java.time.Instant;

/**
 * The state of a store's automatic backups, as {@code GET /} shows it.
 *
 * @param last the last complete backup; null if none is known
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BackupStatus(State state, Backup last) {
  public static final BackupStatus OFF = new BackupStatus(State.OFF, null);

  /** What the server does about backups. */
  public enum State implements WireName {
    /** It has no target. */
    OFF,
    /** It waits for the next backup, or for the store's first object. */
    IDLE,
    RUNNING
  }

  /**
   * A complete backup.
   *
   * @param time when it began
   * @param addedBytes what it has added to the repository
   */
  public record Backup(Instant time, long objects, long addedBytes) {}
}
