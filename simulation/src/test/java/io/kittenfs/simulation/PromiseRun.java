package io.kittenfs.simulation;

import io.kittenfs.master.rebalance.RebalanceRules;
import io.kittenfs.model.cluster.SlotTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Checks the promises across all features, for one seed: the past is known or reported as unknown,
 * nothing changes it later, going back needs no room, a backup changes no answer, and whatever is
 * gone had a cause. {@link StoreLife} has the story, and {@link Snapshot} and {@link RemovalLedger}
 * the models.
 */
record PromiseRun(long seed) {

  /** As {@link Simulation#run}. */
  void run(Path parent) throws IOException {
    int copies = seed % 2 == 0 ? 3 : 1;
    Path full = parent.resolve(seed + "-full.tar");
    Path later = parent.resolve(seed + "-later.tar");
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
                        full.toString(),
                        later.toString())));
    new Simulation(seed)
        .run(
            parent,
            1,
            false,
            cluster -> {
              Operator empty = new Operator(cluster, 1, answers.get().ahead());
              empty.commands().run("restore", full.toString(), later.toString());
              answers.get().check(empty);
            });
    Files.delete(full);
    Files.delete(later);
  }

  private static SavedAnswers live(Operator store, String full, String later) {
    StoreLife life = new StoreLife(store);
    try {
      life.play(() -> store.commands().run("backup", full));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    store.commands().run("backup", "--since", full, later);
    return SavedAnswers.of(store, life.snapshots());
  }
}
