package io.kittenfs.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.simulation.checks.ReplacementStep;
import io.kittenfs.simulation.checks.ReplacementStep.Victim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * At each step of replacing a member of a replicated group, the leader, the joining member, the
 * leaving member and the master lose their power in turn. The others go on serving, the replacement
 * finishes, and no acknowledged write is lost.
 */
class CrashAtEachStepOfAReplacementIT {
  private static final Duration OFTEN = Duration.ofMillis(20);

  @ParameterizedTest
  @EnumSource(ReplacementStep.class)
  void theReplacementFinishes(ReplacementStep step, @TempDir Path directory) throws IOException {
    Scenario.playWithOneGroup(
        directory,
        test -> {
          test.fill("first");
          test.addWorker();
          int turn = 0;
          for (Victim victim : Victim.values()) {
            test.awaitRest();
            new Replacement(test, turn++).crash(step, victim);
          }
        });
  }

  /** Replaces a member of the first group by the one of four workers that is none. */
  private static final class Replacement {
    private final Scenario test;
    private final int leaver;
    private final int joiner;

    Replacement(Scenario test, int turn) {
      this.test = test;
      Set<Integer> members = test.members().get(0);
      this.leaver = members.stream().skip(turn % members.size()).findFirst().orElseThrow();
      this.joiner =
          IntStream.range(0, 4).filter(it -> !members.contains(it)).findAny().orElseThrow();
    }

    void crash(ReplacementStep step, Victim victim) {
      test.order("POST", "/workers/" + leaver + "/drain");
      test.await("the step " + step, OFTEN, () -> isReached(step));
      Host host = hostOf(victim);

      test.cluster().crash(host, true);
      int other = host == test.worker(joiner) ? leaver : joiner;
      test.await("all keys without " + host, () -> test.ask(other, "GET", "/kv").status() == 200);
      host.start();

      test.awaitRest();
      test.await(
          "groups without worker " + leaver,
          () -> test.members().stream().allMatch(it -> it.size() == 3 && !it.contains(leaver)));
      test.put("after-" + victim, Scenario.LARGE);
      test.assertStoredOn(joiner);
      test.order("DELETE", "/workers/" + leaver + "/drain");
    }

    private Host hostOf(Victim victim) {
      return switch (victim) {
        case LEADER -> test.worker(group().path("leader").asInt(leaver));
        case JOINER -> test.worker(joiner);
        case LEAVER -> test.worker(leaver);
        case MASTER -> test.cluster().master();
      };
    }

    private boolean isReached(ReplacementStep step) {
      return switch (step) {
        case NOTED -> !test.ask("GET", "/rebalance").json().findValues("add").isEmpty();
        case BEGUN -> hasCopy(joiner);
        case JOINED -> test.members().get(0).contains(joiner);
        case REMOVED -> !test.members().get(0).contains(leaver);
        case GIVEN_UP -> !hasCopy(leaver);
      };
    }

    private boolean hasCopy(int worker) {
      return Files.exists(
          test.worker(worker).disk().data().resolve("cluster/" + Scenario.FIRST_GROUP));
    }

    private JsonNode group() {
      return test.groups()
          .valueStream()
          .filter(group -> group.path("id").asInt() == Scenario.FIRST_GROUP)
          .findAny()
          .orElseThrow();
    }
  }
}
