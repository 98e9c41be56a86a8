package io.kittenfs.simulation;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.master.rebalance.RebalanceRules;
import io.kittenfs.model.cluster.SlotTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Checks the promises across all features, for one seed: the past is known or reported as unknown,
 * nothing changes it later, going back needs no room, a backup changes no answer, and whatever is
 * gone had a cause. {@link StoreLife} has the story, and {@link Snapshot} and {@link RemovalLedger}
 * the models.
 */
record PromiseRun(long seed) {

  /** The commands that make two backups, and the one that restores the later one. */
  private record Backups(List<String> first, List<String> later, List<String> restore) {
    static Backups inTarFiles(Path directory) {
      String full = directory.resolve("full.tar").toString();
      String later = directory.resolve("later.tar").toString();
      return new Backups(
          List.of("backup", full),
          List.of("backup", "--since", full, later),
          List.of("restore", full, later));
    }

    static Backups inRepository(Path directory) {
      List<String> backup = List.of("backup", "--to", directory.toString());
      return new Backups(backup, backup, List.of("restore", "--from", directory.toString()));
    }
  }

  /** As {@link Simulation#run}. */
  void run(Path parent) throws IOException {
    int copies = seed % 2 == 0 ? 3 : 1;
    Path directory = Files.createDirectory(parent.resolve(seed + "-backups"));
    Backups backups =
        seed % 4 < 2 ? Backups.inTarFiles(directory) : Backups.inRepository(directory);
    AtomicReference<SavedAnswers> answers = new AtomicReference<>();
    new Simulation(seed, seed % 8 == 4 ? SlotTable.SLOTS : RebalanceRules.DEFAULT_GROUPS, false)
        .run(
            parent,
            copies,
            false,
            cluster ->
                answers.set(
                    live(
                        new Operator(cluster, seed % 4 == 1 ? 2 : copies, Duration.ZERO),
                        backups)));
    new Simulation(seed)
        .run(
            parent,
            1,
            false,
            cluster -> {
              Operator empty = new Operator(cluster, 1, answers.get().ahead());
              empty.commands().run(backups.restore().toArray(String[]::new));
              answers.get().check(empty);
            });
    MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
  }

  private static SavedAnswers live(Operator store, Backups backups) {
    StoreLife life = new StoreLife(store);
    try {
      life.play(() -> store.commands().run(backups.first().toArray(String[]::new)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    store.commands().run(backups.later().toArray(String[]::new));
    return SavedAnswers.of(store, life.snapshots());
  }
}
