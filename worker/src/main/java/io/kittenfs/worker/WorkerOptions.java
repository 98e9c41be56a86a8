package io.kittenfs.worker;

import com.google.common.base.Ascii;
import io.kittenfs.cli.ByteSize;
import io.kittenfs.cli.NodeOptions;
import io.kittenfs.cli.NodeProtection;
import io.kittenfs.cli.TimeSpan;
import io.kittenfs.files.Directories;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.store.keys.BodyRules;
import io.kittenfs.store.keys.ImportDirectory;
import io.kittenfs.worker.disk.DataDirectory;
import io.kittenfs.worker.disk.DirectoryPool;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The flags of a worker. Not changed after parsing. */
final class WorkerOptions {
  private static final long MIN_MOVE_BYTES_PER_SECOND = 1000;
  private static final long MIN_LOG_KEPT_BYTES = 16_000_000;
  private static final int MAX_PORT = 65_535;
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);

  @Mixin private NodeOptions node = new NodeOptions();

  @Option(
      names = "--master",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      split = ",",
      paramLabel = "URL",
      description =
          "The master to register with, such as http://127.0.0.1:3000 or localhost:3000."
              + " Separate several with commas. [KITTEN_MASTER]")
  private List<String> masters = List.of();

  @Option(
      names = "--data-pool",
      paramLabel = "DIR",
      description =
          "Instead of --data: use the first DIR/worker-NUMBER that no running worker uses, or"
              + " create the next one. For workers that are all started with the same flags."
              + " [KITTEN_DATA_POOL]")
  private Path dataPool;

  @Option(
      names = "--import-dir",
      paramLabel = "DIR",
      description =
          "Directory on this machine from which -d file=PATH may store files; none by default."
              + " [KITTEN_IMPORT_DIR]")
  private Path importDirectory;

  @Option(
      names = "--capacity",
      paramLabel = "SIZE",
      converter = ByteSize.class,
      description =
          "Treat the disk as if it had this size, such as 500GB; by default all of it is used."
              + " [KITTEN_CAPACITY]")
  private Long capacity;

  @Option(
      names = "--max-value",
      paramLabel = "SIZE",
      converter = ByteSize.class,
      description =
          "The largest object that is accepted; by default only the disk limits it. [KITTEN_MAX_VALUE]")
  private Long maxValue;

  @Option(
      names = "--move-rate",
      paramLabel = "SIZE",
      defaultValue = "64MB",
      converter = ByteSize.class,
      description =
          "Maximum bytes per second that are copied when objects move to another disk. [KITTEN_MOVE_RATE]")
  private long moveRate;

  @Option(
      names = "--move-pause",
      paramLabel = "TIME",
      defaultValue = "300ms",
      converter = TimeSpan.class,
      description =
          "While clients use a disk, pause this long after each part of the store that moves away from it; 0s turns that off. A drain never pauses. [KITTEN_MOVE_PAUSE]")
  private Duration movePause;

  @Option(
      names = "--raft-port",
      paramLabel = "PORT",
      defaultValue = "0",
      description =
          "Port on which the other disks of a disk set reach this one; 0 picks a free port and keeps it. [KITTEN_RAFT_PORT]")
  private int raftPort;

  @Option(
      names = "--log-kept",
      paramLabel = "SIZE",
      defaultValue = "8GiB",
      converter = ByteSize.class,
      description =
          "With three copies, how much of the log of changes is kept for a disk that is away. A disk that has missed more gets a full copy. [KITTEN_LOG_KEPT]")
  private long logKept;

  @Option(
      names = "--verify-rate",
      paramLabel = "SIZE",
      defaultValue = "20MiB",
      converter = ByteSize.class,
      description =
          "Maximum bytes per second that the daily check of all data reads from each database of a disk; 0 turns the check off. [KITTEN_VERIFY_RATE]")
  private long verifyRate;

  @Option(
      names = "--cache-size",
      paramLabel = "SIZE",
      defaultValue = "1GiB",
      converter = ByteSize.class,
      description =
          "Maximum size of the cache on disk for large objects that only other machines store; 0 turns it off. [KITTEN_CACHE_SIZE]")
  private long cacheSize;

  @Option(
      names = "--start-without-master",
      arity = "0..1",
      defaultValue = "false",
      fallbackValue = "true",
      paramLabel = "true|false",
      description =
          "With three copies, open them at once, even if no server in charge answers. Never use it with a directory from a backup. [KITTEN_START_WITHOUT_MASTER]")
  private boolean startWithoutMaster;

  @Option(
      names = "--zone",
      paramLabel = "NAME",
      description =
          "What fails together with this disk, such as its rack. The copies of an object lie in different zones. Default: the host of its URL. [KITTEN_ZONE]")
  private String zone;

  /**
   * The settings from the flags.
   *
   * @param home the home directory of the worker's user
   * @throws ParameterException naming the flag that is wrong
   */
  WorkerSettings settings(Path home) {
    node.check();
    if (moveRate < MIN_MOVE_BYTES_PER_SECOND) {
      throw node.flagError(
          "--move-rate",
          "must be at least 1kB, such as 64MB. To stop moves, use DELETE /rebalance.");
    }
    if (capacity != null && capacity / 2 <= node.minFreeBytes()) {
      throw node.flagError("--capacity", "must be more than twice --min-free, such as 500GB.");
    }
    if (raftPort < 0 || raftPort > MAX_PORT) {
      throw node.flagError("--raft-port", "must be a number from 0 to " + MAX_PORT + ".");
    }
    if (logKept < MIN_LOG_KEPT_BYTES) {
      throw node.flagError("--log-kept", "must be at least 16MB, such as 8GiB.");
    }
    if (zone != null && !zone.matches("[A-Za-z0-9._-]{1,253}")) {
      throw node.flagError(
          "--zone", "must consist of letters, digits, dots, - and _, such as rack-1.");
    }
    Optional<NodeUrl> advertise = node.advertisedUrl();
    return new WorkerSettings(
        node.http(advertise.map(NodeUrl::host)),
        dataDirectory(),
        masters.stream().map(url -> node.url("--master", url.strip())).toList(),
        advertise,
        node.engine(),
        node.fsync(),
        node.minFreeBytes(),
        capacity == null ? OptionalLong.empty() : OptionalLong.of(capacity),
        BodyRules.withImports(
            maxValue == null ? Long.MAX_VALUE : maxValue,
            Optional.ofNullable(importDirectory).map(directory -> imports(directory, home))),
        moveRate,
        movePause,
        raftPort,
        logKept,
        verifyRate,
        cacheSize,
        startWithoutMaster,
        node.protection().trustsNetwork(),
        HEARTBEAT_INTERVAL,
        Optional.ofNullable(zone).map(Ascii::toLowerCase));
  }

  NodeProtection protection() {
    return node.protection();
  }

  private DataDirectory dataDirectory() {
    if (dataPool == null) {
      return new DataDirectory.OneDirectory(node.dataDirectory());
    }
    if (node.isGiven("--data")) {
      throw node.flagError(
          "--data",
          "and --data-pool exclude each other, also as KITTEN_DATA and KITTEN_DATA_POOL. Set only"
              + " one of them.");
    }
    return new DirectoryPool(dataPool);
  }

  private ImportDirectory imports(Path directory, Path home) {
    try {
      return new ImportDirectory(directory, home);
    } catch (FileSystemException e) {
      throw unusable(directory, Directories.describeFailure(e));
    } catch (IOException e) {
      throw unusable(directory, "the disk failed");
    }
  }

  private ParameterException unusable(Path directory, String why) {
    return node.flagError(
        "--import-dir",
        directory
            + " cannot be used: "
            + why
            + ". It must be a directory that the user of this server may read.");
  }
}
