package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.api.VersionEntry;
import io.kittenfs.simulation.RemovalLedger.Causes;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/** The operator removes things with {@code kittenfs rm}, with and without a filter. */
record Cleanups(Operator store, RemovalLedger ledger, Random random) {
  /** Runs one command, which must remove what it names and nothing else. */
  void runOne() {
    String bucket = any("papers", "plain");
    String folder = bucket + "/" + any("", "in/");
    String mode = any("--recursive", "--old-versions", "--forever");
    String excluded = any("", "*.tmp", "c");
    boolean isDryRun = random.nextInt(5) == 0;
    List<String> line = new ArrayList<>(List.of("rm", "--yes", "--force", mode, "kv:" + folder));
    if (!mode.equals("--recursive")) {
      line.add("--recursive");
    }
    if (!excluded.isEmpty()) {
      line.add("--exclude=" + excluded);
    }
    if (isDryRun) {
      line.add("--dry-run");
    }
    Predicate<String> isMeant =
        key -> !isDryRun && key.startsWith(folder) && !key.endsWith("/" + excluded);
    Predicate<VersionEntry> isAsked =
        entry ->
            isMeant.test(entry.key())
                && (mode.equals("--forever") || (mode.equals("--old-versions") && !entry.latest()));

    SimulatedCommands.Ended ended = store.commands().attempt(line.toArray(String[]::new));

    ledger.check(
        "after " + line,
        new Causes(isAsked, key -> mode.equals("--recursive") && isMeant.test(key), false));
    if (ended.exitCode() == 0 && !mode.equals("--old-versions")) {
      assertThat(store.objects(bucket).keySet()).as("after %s", line).noneMatch(isMeant);
    }
  }

  private String any(String... all) {
    return all[random.nextInt(all.length)];
  }
}
