package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.model.cluster.SlotTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Runs a script on a simulated cluster, once. No node may log an unexpected error. */
final class Simulation {
  private static final int PATH_LENGTH = 128;

  private final long seed;
  private final int maxGroups;
  private final boolean runsServers;
  private final Simulator simulator;

  /** Each worker gets a group. */
  Simulation(long seed) {
    this(seed, SlotTable.SLOTS, false);
  }

  /**
   * @param runsServers whether masters share their processes with workers
   */
  Simulation(long seed, int maxGroups, boolean runsServers) {
    this.runsServers = runsServers;
    this.maxGroups = maxGroups;
    this.seed = seed;
    this.simulator = new Simulator(seed);
  }

  Simulator simulator() {
    return simulator;
  }

  /**
   * Starts a master, and runs the script as a task.
   *
   * @param parent of a directory for the files of the hosts, which is removed afterwards
   * @param copies of each value
   * @throws AssertionError with the seed, and the file that has the journal
   */
  void run(Path parent, int copies, boolean hasStandbys, Consumer<SimulatedCluster> script)
      throws IOException {
    Path directory = Files.createTempDirectory(parent, "seed");
    try {
      SimulatedCluster cluster =
          new SimulatedCluster(
              simulator, padded(directory), copies, maxGroups, hasStandbys, runsServers);
      simulator.run(cluster.test(), () -> script.accept(cluster));
      assertThat(simulator.journal().unexpectedErrors()).as("errors in the logs").isEmpty();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(
          "Seed " + seed + " fails; see " + saveJournal() + "\n" + e.getMessage(), e);
    } finally {
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  /**
   * A subdirectory with a path of fixed length: heartbeats name it, and each of their bytes takes
   * time on a slow line.
   */
  private static Path padded(Path directory) throws IOException {
    int missing = PATH_LENGTH - directory.toAbsolutePath().toString().length();
    return Files.createDirectory(directory.resolve("_".repeat(Math.max(1, missing))));
  }

  private Path saveJournal() throws IOException {
    Path journals = Files.createDirectories(Path.of("target", "simulations").toAbsolutePath());
    return Files.write(journals.resolve("seed-" + seed + ".log"), simulator.journal().lines());
  }
}
