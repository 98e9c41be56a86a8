package io.kittenfs.commands.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.api.ClusterStatus;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.wire.cluster.GroupSummary;
import io.kittenfs.wire.cluster.RebalanceStatus;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Starts work that moves data, and shows its progress until it is done. The work continues if this
 * program ends.
 */
record ClusterWork(RemoteKeys cluster, PrintWriter messages) {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /**
   * How often the removal of a worker is tried, a second apart. That leaves enough time for all
   * workers to report that their last moves have ended.
   */
  private static final int REMOVAL_ATTEMPTS = 15;

  private interface RebalanceGoal {
    boolean isReached(RebalanceStatus rebalance) throws IOException;
  }

  /**
   * Describes the progress of a rebalance and what it waits for. Returns an empty string if nothing
   * is going on.
   */
  static String describe(RebalanceStatus rebalance) {
    List<String> sentences = new ArrayList<>();
    if (isRunning(rebalance)) {
      sentences.add(
          "%d of %d parts of the store have moved%s."
              .formatted(
                  rebalance.slotsDone(),
                  rebalance.slotsTotal(),
                  rebalance.etaSeconds() != null
                      ? ", about " + rebalance.etaSeconds() + " s left"
                      : ""));
    }
    for (RebalanceStatus.MemberChange change : rebalance.members()) {
      sentences.add(
          change.add() != null
              ? "Disk %s is getting a copy in disk set %s%s."
                  .formatted(
                      change.add(),
                      change.group(),
                      change.missingBlobs() != null && change.missingBlobs() > 1
                          ? ", and lacks " + change.missingBlobs() + " large objects"
                          : "")
              : "Disk %s is leaving disk set %s.".formatted(change.remove(), change.group()));
    }
    if (rebalance.waitingFor() != null) {
      sentences.add(rebalance.waitingFor());
    }
    return String.join(" ", sentences);
  }

  private static boolean isRunning(RebalanceStatus rebalance) {
    return rebalance.state() == RebalanceStatus.State.RUNNING;
  }

  private <T> T read(String path, Class<T> type) throws IOException {
    return cluster.askWithRetries(Call.of("GET", path), type);
  }

  private List<GroupSummary> groups() throws IOException {
    return List.of(read("/groups", GroupSummary[].class));
  }

  /** The state of a worker. */
  WorkerStatus worker(int index) throws IOException {
    return cluster.ask("/workers/" + index, WorkerStatus.class);
  }

  /**
   * Returns a sentence for the user about how many keys have their only copy on this worker, as of
   * its last report.
   */
  String describeLoss(WorkerStatus worker) throws IOException {
    boolean hasOnlyCopy =
        groups().stream()
            .filter(group -> group.members().size() == 1)
            .anyMatch(group -> group.members().get(0).worker() == worker.index());
    long keys = worker.keys() + (hasOnlyCopy ? worker.clusterKeys() : 0);
    if (worker.lastSeen() == null) {
      return "Its objects that have no other copy are lost; their number is unknown.";
    }
    return keys == 0 && !hasOnlyCopy
        ? "By its last report, all its objects have other copies."
        : "Its objects that have no other copy are lost: " + keys + " by its last report.";
  }

  private void await(RebalanceGoal goal) throws IOException {
    String shown = "";
    for (RebalanceStatus rebalance = read("/rebalance", RebalanceStatus.class);
        !goal.isReached(rebalance);
        rebalance = read("/rebalance", RebalanceStatus.class)) {
      if (rebalance.state() == RebalanceStatus.State.STOPPED) {
        throw new CommandFailure(
            "Somebody has stopped the moves. kittenfs cluster rebalance continues them.");
      }
      String now = describe(rebalance);
      if (now.isEmpty()) {
        now = Objects.requireNonNullElse(rebalance.missing(), "");
      }
      if (!now.isEmpty() && !now.equals(shown)) {
        messages.println(now);
      }
      shown = now;
      Uninterruptibles.sleepUninterruptibly(PAUSE);
    }
  }

  /** Whether a worker has a copy of any group, or of a replicated one. */
  private boolean hasGroupCopy(int workerIndex, boolean onlyReplicatedGroups) throws IOException {
    return groups().stream()
        .filter(group -> !onlyReplicatedGroups || group.kind() == Group.Kind.REPLICATED)
        .flatMap(group -> group.members().stream())
        .anyMatch(member -> member.worker() == workerIndex);
  }

  /**
   * Moves the slots and copies of a worker to the others, or only its copies of replicated groups.
   */
  void drain(int workerIndex, boolean onlyReplicatedGroups) throws IOException {
    cluster.ask(Call.of("POST", "/workers/" + workerIndex + "/drain"));
    await(rebalance -> {
      if (!hasGroupCopy(workerIndex, onlyReplicatedGroups)
          && rebalance.members().isEmpty()
          && (onlyReplicatedGroups || !isRunning(rebalance))) {
        return true;
      }
      if (!read("/workers/" + workerIndex, WorkerStatus.class).draining()) {
        throw new CommandFailure(
            "Somebody has cancelled the draining of disk " + workerIndex + ".");
      }
      return false;
    });
  }

  /**
   * Drains a worker and removes it. If its data is discarded, only its copies of replicated groups
   * are moved.
   */
  void remove(int workerIndex, boolean discardsData) throws IOException {
    if (hasGroupCopy(workerIndex, discardsData)) {
      drain(workerIndex, discardsData);
    }
    for (int attempt = 1; ; attempt++) {
      try {
        cluster.ask(Call.of("DELETE", "/workers/" + workerIndex).with("discard", discardsData));
        return;
      } catch (CommandFailure e) {
        if (e.hasStatusOf(ErrorCode.NOT_FOUND)) {
          // The master itself removes a worker whose place another has taken.
          return;
        }
        if (!e.hasStatusOf(ErrorCode.CONFLICT) || attempt == REMOVAL_ATTEMPTS) {
          throw e;
        }
      }
      Uninterruptibles.sleepUninterruptibly(PAUSE);
    }
  }

  /** The number of copies that the store is set to keep. */
  int copies() throws IOException {
    return Objects.requireNonNullElse(read("/", ClusterStatus.class).replicas(), 1);
  }

  /** Gives every slot this number of copies. */
  void setCopies(int copies) throws IOException {
    cluster.ask(Call.of("PUT", "/replicas").with("n", copies));
    await(rebalance -> {
      if (copies() != copies) {
        throw new CommandFailure("Somebody has set another number of copies.");
      }
      return !isRunning(rebalance)
          && rebalance.missing() == null
          && groups().stream()
                  .filter(group -> group.members().size() == copies)
                  .mapToInt(group -> group.slots())
                  .sum()
              == SlotTable.SLOTS;
    });
  }

  /** Spreads the slots by the sizes of the disks. */
  void rebalance() throws IOException {
    cluster.ask(Call.of("POST", "/rebalance"));
    await(rebalance ->
        rebalance.state() == RebalanceStatus.State.IDLE && rebalance.members().isEmpty());
  }
}
