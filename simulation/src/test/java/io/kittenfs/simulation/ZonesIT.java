package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The copies of each group lie in as many zones as there are. */
class ZonesIT {
  @TempDir private Path directory;

  /** By index. */
  private final List<String> zones = new ArrayList<>();

  private void add(Scenario test, String... names) {
    for (String zone : names) {
      int index = test.cluster().workers().size();
      zones.add(index, zone);
      test.cluster().addWorker(Map.of("KITTEN_ZONE", zone));
      test.await("the worker", () -> test.ask("GET", "/workers/" + index).status() == 200);
    }
  }

  private List<Long> zonesOfGroups(Scenario test) {
    return test.members().stream()
        .map(members -> members.stream().map(zones::get).distinct().count())
        .toList();
  }

  @Test
  void newGroupsAndReplacementsUseAllZones() throws IOException {
    Scenario.play(
        directory,
        3,
        0,
        test -> {
          add(test, "a", "a", "b", "b", "c");
          test.await("groups", () -> !test.members().isEmpty());
          assertThat(zonesOfGroups(test)).hasSize(5).containsOnly(3L);
          test.awaitRest();
          test.kill(0);
          test.await(
              "the replacement",
              () ->
                  test.members().stream()
                      .allMatch(members -> members.size() == 3 && !members.contains(0)));
          assertThat(zonesOfGroups(test)).containsOnly(3L);
        });
  }

  @Test
  void copiesThatShareAZoneAreNamedAndMoveToANewOne() throws IOException {
    Scenario.play(
        directory,
        3,
        0,
        test -> {
          add(test, "a", "a", "b");
          test.awaitRest();
          test.fill("value");
          assertThat(test.problems()).containsExactly("copies-share-zone");
          add(test, "c");
          test.await("no problem", () -> test.problems().isEmpty());
          test.awaitRest();
          assertThat(zonesOfGroups(test)).containsOnly(3L);
          test.assertStoredOn(3);
        });
  }
}
