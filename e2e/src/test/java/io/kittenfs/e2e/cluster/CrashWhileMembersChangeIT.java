package io.kittenfs.e2e.cluster;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kittenfs.e2e.Node;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Effort;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.simulation.checks.ReplacementStep;
import io.kittenfs.simulation.checks.ReplacementStep.Victim;
import io.kittenfs.simulation.clients.Clients;
import io.kittenfs.simulation.clients.RandomRequests;
import io.kittenfs.simulation.clients.Tolerance;
import io.kittenfs.simulation.history.History;
import io.kittenfs.simulation.history.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * At one step of replacing a member of a replicated group, the leader, the joining member, the
 * leaving member or the master is killed, while clients read and write. The others continue
 * meanwhile, the replacement finishes, and no acknowledged write is lost or read in an older state.
 * The seed chooses the step and the node; the simulation tries them all.
 */
class CrashWhileMembersChangeIT {
  private static final int GROUP = Member.MAX_INDEX + 1;
  private static final int CLIENTS = 4;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration OFTEN = Duration.ofMillis(10);
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir private Path directory;

  private final History history = new History();
  private final long seed = Effort.seed();
  private Cluster cluster;
  private RandomRequests requests;
  private Clients clients;

  @Test
  void theReplacementFinishes() throws Exception {
    try (Cluster started = Cluster.startWithThreeCopies(directory, 3);
        KeyClient keys = new KeyClient(KeyRoutes.CLUSTER)) {
      cluster = started;
      cluster.addWorker();
      requests = new RandomRequests(keys, Tolerance.whileNodesDie(), history);
      try (Clients begun = new Clients()) {
        clients = begun;
        requests.start(clients, CLIENTS, cluster::urls, seed);
        Choices choices = new Choices(seed);
        crash(
            choices.of(ReplacementStep.values()),
            choices.of(Victim.values()),
            members(group()).get(choices.nextInt(3)));
        clients.stop();
      }
      cluster.awaitLeaders();
      requests.readAll(cluster.master().url(""));
    }
    Verdict.of(history).assertLinearizable("members-change-seed-" + seed);
  }

  private void crash(ReplacementStep step, Victim victim, int leaver) throws Exception {
    String what = step + " and the " + victim + " killed, worker " + leaver + " goes: ";
    cluster.drain(leaver);
    clients.until(what + "a change starts", TIMEOUT, () -> joiner().isPresent());
    int joiner = joiner().orElseThrow();
    await(what + "the step is reached")
        .atMost(TIMEOUT)
        .pollInterval(OFTEN)
        .until(() -> isReached(step, joiner, leaver));
    Node killed = node(victim, joiner, leaver);
    killed.kill();
    int enough = requests.answered() + 100;
    clients.until(what + "the others continue", TIMEOUT, () -> requests.answered() >= enough);
    clients.until(what + "all keys are there", TIMEOUT, () -> isServedWithout(killed));
    killed.start();
    clients.until(what + "the change is finished", TIMEOUT, patient(() -> areWithout(leaver)));
  }

  private Node node(Victim victim, int joiner, int leaver) throws Exception {
    return switch (victim) {
      case LEADER -> cluster.worker(group().path("leader").asInt(leaver));
      case JOINER -> cluster.worker(joiner);
      case LEAVER -> cluster.worker(leaver);
      case MASTER -> cluster.master();
    };
  }

  private boolean isReached(ReplacementStep step, int joiner, int leaver) throws Exception {
    return switch (step) {
      case NOTED -> true;
      case BEGUN -> Files.exists(copy(joiner));
      case JOINED -> members(group()).contains(joiner);
      case REMOVED -> !members(group()).contains(leaver);
      case GIVEN_UP -> !Files.exists(copy(leaver));
    };
  }

  private Path copy(int worker) {
    return cluster.worker(worker).data().resolve("cluster/" + GROUP);
  }

  private static List<Integer> members(JsonNode group) {
    List<Integer> members = new ArrayList<>();
    group.path("members").forEach(copy -> members.add(copy.path("worker").asInt()));
    return members;
  }

  /** The worker that is joining the group; empty if there is none. */
  private Optional<Integer> joiner() throws Exception {
    for (JsonNode change : master("/rebalance").path("members")) {
      if (change.path("group").asInt() == GROUP && change.has("add")) {
        return Optional.of(change.path("add").asInt());
      }
    }
    return Optional.empty();
  }

  private JsonNode group() throws Exception {
    for (JsonNode group : master("/groups")) {
      if (group.path("id").asInt() == GROUP) {
        return group;
      }
    }
    throw new IOException("The master does not know the group");
  }

  /** Whether no group has this member, and each has three others. */
  private boolean areWithout(int worker) throws Exception {
    boolean isDone = true;
    for (JsonNode group : master("/groups")) {
      List<Integer> members = members(group);
      isDone &= members.size() == 3 && !members.contains(worker);
    }
    return isDone;
  }

  private boolean isServedWithout(Node dead) throws InterruptedException {
    for (Node node : cluster.workers()) {
      if (node != dead) {
        return node.send("GET", "/kv?limit=1").statusCode() == 200;
      }
    }
    throw new AssertionError("There is no other worker");
  }

  private JsonNode master(String target) throws InterruptedException, IOException {
    return JSON.readTree(cluster.master().send("GET", target).body());
  }

  /** Treats errors as false, because a restarted node may not answer yet. */
  private static Callable<Boolean> patient(Callable<Boolean> question) {
    return () -> {
      try {
        return question.call();
      } catch (IOException | AssertionError e) {
        return false;
      }
    };
  }
}
