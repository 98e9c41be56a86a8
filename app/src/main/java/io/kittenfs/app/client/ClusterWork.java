package io.kittenfs.app.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.SlotTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts work that moves data, and shows its progress until it is done. It goes on without this
 * program.
 */
record ClusterWork(RemoteKeys cluster, PrintWriter messages) {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** Enough for all workers to report that their last moves have ended. */
  private static final int REMOVAL_ATTEMPTS = 15;

  private interface Goal {
    boolean isReached(JsonNode rebalance) throws IOException;
  }

  /** What a rebalance does and waits for; empty text if nothing. */
  static String describe(JsonNode rebalance) {
    List<String> sentences = new ArrayList<>();
    if (isRunning(rebalance)) {
      sentences.add(
          "%d of %d slots have moved%s."
              .formatted(
                  rebalance.path("slots_done").asInt(),
                  rebalance.path("slots_total").asInt(),
                  rebalance.hasNonNull("eta_seconds")
                      ? ", about " + rebalance.path("eta_seconds").asLong() + " s left"
                      : ""));
    }
    for (JsonNode change : rebalance.path("members")) {
      sentences.add(
          change.has("add")
              ? "Worker %s is getting a copy of group %s%s."
                  .formatted(
                      change.path("add"),
                      change.path("group"),
                      change.path("missing_blobs").asLong() > 1
                          ? ", and lacks " + change.path("missing_blobs") + " large values"
                          : "")
              : "Worker %s is leaving group %s."
                  .formatted(change.path("remove"), change.path("group")));
    }
    if (rebalance.hasNonNull("waiting_for")) {
      sentences.add(rebalance.path("waiting_for").asText());
    }
    return String.join(" ", sentences);
  }

  private static boolean isRunning(JsonNode rebalance) {
    return rebalance.path("state").asText().equals("running");
  }

  private JsonNode read(String path) throws IOException {
    return cluster.read(cluster.url(path));
  }

  /** The state of a worker. */
  JsonNode worker(int index) throws IOException {
    return cluster.ask("/workers/" + index);
  }

  /** How many keys only this worker has, as of its last report. */
  String describeLoss(JsonNode worker) throws IOException {
    boolean hasOnlyCopy =
        read("/groups")
            .valueStream()
            .filter(group -> group.path("members").size() == 1)
            .anyMatch(group -> group.at("/members/0/worker").equals(worker.path("index")));
    long keys =
        worker.path("keys").asLong() + (hasOnlyCopy ? worker.path("cluster_keys").asLong() : 0);
    if (!worker.hasNonNull("last_seen")) {
      return "Its keys that have no other copy are lost; their number is unknown.";
    }
    return keys == 0 && !hasOnlyCopy
        ? "By its last report, all its keys have other copies."
        : "Its keys that have no other copy are lost: " + keys + " by its last report.";
  }

  private void await(Goal goal) throws IOException {
    String shown = "";
    for (JsonNode rebalance = read("/rebalance");
        !goal.isReached(rebalance);
        rebalance = read("/rebalance")) {
      if (rebalance.path("state").asText().equals("stopped")) {
        throw new CommandFailure(
            "Somebody has stopped the moves. kittenfs cluster rebalance continues them.");
      }
      String now = describe(rebalance);
      if (now.isEmpty()) {
        now = rebalance.path("short").asText();
      }
      if (!now.isEmpty() && !now.equals(shown)) {
        messages.println(now);
      }
      shown = now;
      Uninterruptibles.sleepUninterruptibly(PAUSE);
    }
  }

  /** Whether a worker has a copy of any group, or of a replicated one. */
  private boolean isMember(int index, boolean ofReplicated) throws IOException {
    return read("/groups")
        .valueStream()
        .filter(group -> !ofReplicated || group.path("kind").asText().equals("replicated"))
        .flatMap(group -> group.path("members").valueStream())
        .anyMatch(member -> member.path("worker").asInt() == index);
  }

  /**
   * Moves the slots and copies of a worker to the others, or only its copies of replicated groups.
   */
  void drain(int index, boolean isOnlyReplicated) throws IOException {
    cluster.ask("POST", cluster.url("/workers/" + index + "/drain"));
    await(
        rebalance -> {
          if (!isMember(index, isOnlyReplicated)
              && !rebalance.has("members")
              && (isOnlyReplicated || !isRunning(rebalance))) {
            return true;
          }
          if (!read("/workers/" + index).path("draining").asBoolean()) {
            throw new CommandFailure(
                "Somebody has cancelled the draining of worker " + index + ".");
          }
          return false;
        });
  }

  /** Drains a worker as far as its data is wanted, and removes it. */
  void remove(int index, boolean discards) throws IOException {
    if (isMember(index, discards)) {
      drain(index, discards);
    }
    for (int attempt = 1; ; attempt++) {
      try {
        cluster.ask("DELETE", cluster.url("/workers/" + index + "?discard=" + discards));
        return;
      } catch (CommandFailure e) {
        if (e.is(ErrorCode.NOT_FOUND)) {
          // The master itself removes a worker whose place another has taken.
          return;
        }
        if (!e.is(ErrorCode.CONFLICT) || attempt == REMOVAL_ATTEMPTS) {
          throw e;
        }
      }
      Uninterruptibles.sleepUninterruptibly(PAUSE);
    }
  }

  /** Gives every slot this number of copies. */
  void setCopies(int copies) throws IOException {
    cluster.ask("PUT", cluster.url("/replicas?n=" + copies));
    await(
        rebalance -> {
          if (read("/").path("replicas").asInt() != copies) {
            throw new CommandFailure("Somebody has set another number of copies.");
          }
          return !isRunning(rebalance)
              && !rebalance.has("short")
              && read("/groups")
                      .valueStream()
                      .filter(group -> group.path("members").size() == copies)
                      .mapToInt(group -> group.path("slots").asInt())
                      .sum()
                  == SlotTable.SLOTS;
        });
  }

  /** Spreads the slots evenly. */
  void rebalance() throws IOException {
    cluster.ask("POST", cluster.url("/rebalance"));
    await(
        rebalance -> rebalance.path("state").asText().equals("idle") && !rebalance.has("members"));
  }
}
