package io.kittenfs.master.node;

import io.kittenfs.http.settings.HttpSettings;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.log.Fsync;
import io.kittenfs.master.health.BackupReports;
import io.kittenfs.master.health.SharedSettings;
import io.kittenfs.master.membership.MasterTimes;
import io.kittenfs.master.rebalance.RebalanceRules;
import io.kittenfs.master.standby.JoinSettings;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalInt;

/**
 * How a master runs.
 *
 * @param http where the master listens
 * @param data the master's directory
 * @param engine the LevelDB engine
 * @param fsync when changes become durable
 * @param minFree changes are refused while the disk has fewer free bytes than this
 * @param times how long it waits for workers to report or join
 * @param newCluster whether an empty registry means that the cluster never had a worker, so that
 *     new workers are registered at once
 * @param autoRebalance whether slots move automatically when workers join
 * @param replaceAfter how long a member of a replicated group may be silent before it is replaced
 * @param replicas how many copies of each value a new cluster keeps; empty for the default
 * @param maxGroups the most replicated groups that the master creates
 * @param keepDeleted how long deleted and replaced values can be brought back
 * @param join how it finds the other masters
 * @param backups tells of the backups that the master's server makes
 */
@RecordBuilder
public record MasterSettings(
    HttpSettings http,
    Path data,
    EngineChoice engine,
    Fsync fsync,
    long minFree,
    MasterTimes times,
    boolean newCluster,
    boolean autoRebalance,
    Duration replaceAfter,
    OptionalInt replicas,
    int maxGroups,
    Duration keepDeleted,
    JoinSettings join,
    BackupReports backups)
    implements MasterSettingsBuilder.With {
  /** The default of {@code replaceAfter}: long enough for a machine to restart twice. */
  public static final Duration REPLACE_AFTER = Duration.ofMinutes(10);

  /** The default of {@code keepDeleted}. */
  public static final Duration KEEP_DELETED = Duration.ofDays(1);

  /** The settings that must be the same on all masters of a cluster. */
  public SharedSettings shared() {
    String flags =
        "--keep-deleted=%ds --replace-after=%ds --max-groups=%s --auto-rebalance=%b"
            .formatted(
                keepDeleted.toSeconds(),
                replaceAfter.toSeconds(),
                maxGroups == RebalanceRules.DEFAULT_GROUPS ? "default" : maxGroups,
                autoRebalance);
    return SharedSettings.of(flags, http.s3(), http.secret())
        .with("the settings for backups", backups.settings());
  }
}
