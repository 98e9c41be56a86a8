package io.kittenfs.app.serve;

import io.kittenfs.app.disks.DiskSet;
import io.kittenfs.http.settings.HttpSettings;
import io.kittenfs.http.settings.ImportState;
import io.kittenfs.master.health.BackupReports;
import io.kittenfs.master.membership.MasterTimes;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.worker.WorkerSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings of a {@link KittenServer}.
 *
 * @param master may be empty only with {@link StartOrder#WORKERS_FIRST}
 * @param workers at least one
 * @param disks the disks of the workers, if the server has or had several
 */
public record ServerSettings(
    StartOrder order,
    Optional<MasterSettings> master,
    List<WorkerSettings> workers,
    Optional<DiskSet> disks) {
  /** The order in which the nodes start. */
  public enum StartOrder {
    /** The master starts first. The workers contact it before the masters in their own settings. */
    MASTER_FIRST,
    /**
     * The master starts first, as with {@link #MASTER_FIRST}. The workers start only after the
     * masters of all listed machines have founded their cluster.
     */
    AFTER_FOUNDING,
    /** The workers join another machine. The master is a standby, if it can start. */
    WORKERS_FIRST
  }

  public ServerSettings {
    workers = List.copyOf(workers);
    if (workers.isEmpty() || (master.isEmpty() && order != StartOrder.WORKERS_FIRST)) {
      throw new IllegalArgumentException("A server needs a disk, and a catalog unless it joins.");
    }
  }

  /** Creates the settings of a server that does not manage several disks. */
  public ServerSettings(
      StartOrder order, Optional<MasterSettings> master, List<WorkerSettings> workers) {
    this(order, master, workers, Optional.empty());
  }

  ServerSettings with(ImportState state) {
    return new ServerSettings(
        order,
        master.map(it -> it.withHttp(it.http().withImporting(state))),
        workers.stream().map(it -> it.withHttp(it.http().withImporting(state))).toList(),
        disks);
  }

  ServerSettings with(BackupReports backups) {
    return new ServerSettings(order, master.map(it -> it.withBackups(backups)), workers, disks);
  }

  /**
   * The HTTP ports of the master and the workers. A node that takes any free port contributes 0.
   */
  Set<Integer> ports() {
    return Stream.concat(
            master.stream().map(MasterSettings::http), workers.stream().map(WorkerSettings::http))
        .map(HttpSettings::port)
        .collect(Collectors.toSet());
  }

  /** The defaults: a cluster of one machine, on a free port of loopback, without tokens. */
  public static ServerSettings of(Path directory) {
    return of(directory, 0, Map.of());
  }

  /**
   * A cluster of one machine, on this port.
   *
   * @param variables replace defaults, such as {@code KITTEN_KEEP_DELETED}
   */
  public static ServerSettings of(Path directory, int port, Map<String, String> variables) {
    Path worker = directory.resolve("worker");
    MasterSettings master =
        io.kittenfs.master.Main.settings(
            variables,
            "--port=" + port,
            "--data=" + directory.resolve("master"),
            "--new-cluster=" + !worker.toFile().exists());
    return new ServerSettings(
        StartOrder.MASTER_FIRST,
        // The clients run in the process that stops the server, so the stop need not wait for
        // further requests.
        Optional.of(
            master.withTimes(MasterTimes.ONE_MACHINE).withHttp(master.http().withoutStopSilence())),
        List.of(io.kittenfs.worker.Main.settings(variables, "--port=0", "--data=" + worker)));
  }
}
