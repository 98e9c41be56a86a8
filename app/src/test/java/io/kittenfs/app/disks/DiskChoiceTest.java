package io.kittenfs.app.disks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In any order of starts, a disk that had data is never taken for a new one. */
class DiskChoiceTest {
  private static final UUID CLUSTER = new UUID(0, 1);

  private static FoundDisk empty(Path path, boolean isReplacement) {
    return new FoundDisk(
        path,
        true,
        Optional.empty(),
        Optional.empty(),
        false,
        false,
        false,
        isReplacement,
        true,
        "");
  }

  private static FoundDisk withData(Path path, DiskList list, UUID cluster, int index) {
    WorkerIdentity.SavedIndexAndView worker =
        new WorkerIdentity.SavedIndexAndView(
            index, new ClusterView(cluster, 1, index + 1, List.of()));
    return new FoundDisk(
        path,
        true,
        Optional.ofNullable(list),
        Optional.of(worker),
        true,
        true,
        false,
        false,
        true,
        "");
  }

  @Test
  void whileDisksAreAddedUnmountedAndReplaced() {
    Seeds.each(200, choices -> new Machine(choices).check());
  }

  private static final class Machine {
    private final Choices choices;
    private final List<Path> paths = new ArrayList<>(List.of(Path.of("disk0")));
    private final Map<Path, FoundDisk> disks = new HashMap<>();
    private final Map<Path, Integer> numbers = new HashMap<>();
    private Path home;
    private int workers;

    Machine(Choices choices) {
      this.choices = choices;
    }

    void check() {
      for (int start = 0; start < 40; start++) {
        if (choices.nextInt(8) == 0) {
          paths.add(Path.of("disk" + paths.size()));
        }
        Collections.shuffle(paths, choices);
        start();
      }
    }

    private void start() {
      // One disk of the last start is there; nothing else can know what has happened then.
      long latest = disks.values().stream().mapToLong(Machine::generation).max().orElse(0);
      Optional<Path> witness =
          paths.stream()
              .filter(it -> disks.containsKey(it) && generation(disks.get(it)) == latest)
              .findFirst();
      Set<Path> unmounted = new HashSet<>();
      List<FoundDisk> found = new ArrayList<>();
      for (Path path : paths) {
        int fate =
            disks.containsKey(path) && !witness.equals(Optional.of(path)) ? choices.nextInt(10) : 9;
        if (fate == 0) {
          disks.remove(path);
          found.add(empty(path, true));
        } else if (fate < 4) {
          unmounted.add(path);
          found.add(empty(path, false));
        } else {
          found.add(disks.getOrDefault(path, empty(path, false)));
        }
      }
      boolean keepsHome = home == null || (disks.containsKey(home) && !unmounted.contains(home));

      DiskChoice choice = DiskChoice.of(found, () -> new UUID(choices.nextLong(), 0));

      assertThat(choice.missing().stream().map(it -> Path.of(it.path())))
          .containsExactlyInAnyOrderElementsOf(unmounted);
      assertThat(choice.warnings()).isEmpty();
      assertThat(choice.used()).hasSize(paths.size() - unmounted.size());
      for (DiskList.Entry entry : choice.used()) {
        assertThat(numbers.computeIfAbsent(Path.of(entry.path()), first -> entry.number()))
            .as("the number that decides the ports")
            .isEqualTo(entry.number());
      }
      assertThat(numbers.values()).doesNotHaveDuplicates();
      assertThat(choice.isHomeNew()).isEqualTo(!keepsHome);
      Path chosen = Path.of(choice.home().path());
      if (home != null) {
        assertThat(disks).as("the disks with the secret").containsKey(chosen);
        assertThat(!keepsHome || chosen.equals(home)).isTrue();
      }
      home = chosen;
      save(choice);
    }

    private static long generation(FoundDisk disk) {
      return disk.list().orElseThrow().generation();
    }

    private void save(DiskChoice choice) {
      List<DiskList.Entry> used =
          choice.used().stream()
              .map(it -> it.worker() != null ? it : it.withWorker(workers++))
              .toList();
      List<DiskList.Entry> all = Stream.concat(used.stream(), choice.missing().stream()).toList();
      for (DiskList.Entry entry : used) {
        DiskList list =
            new DiskList(
                choice.server(), entry.id(), choice.generation() + 1, choice.home().id(), all);
        disks.put(
            Path.of(entry.path()), withData(Path.of(entry.path()), list, CLUSTER, entry.worker()));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"a typo, false, a", "a typo, true, a typo", "a b new, false, a new", "a b, false, a"})
  void aMissingDirectoryIsNotCreatedInPlaceOfADisk(String names, boolean exists, String used) {
    DiskList.Entry a = new DiskList.Entry(new UUID(1, 0), 0, "a", 0, null);
    DiskList.Entry b = new DiskList.Entry(new UUID(1, 1), 1, "b", 1, null);
    DiskList list = new DiskList(new UUID(2, 0), a.id(), 1, a.id(), List.of(a, b));
    List<FoundDisk> found =
        Stream.of(names.split(" ", -1))
            .map(name ->
                name.equals("a")
                    ? withData(Path.of(name), list, CLUSTER, 0)
                    : empty(Path.of(name), false).withExists(exists))
            .toList();

    DiskChoice choice = DiskChoice.of(found, UUID::randomUUID);

    assertThat(choice.used()).map(DiskList.Entry::path).containsExactly(used.split(" ", -1));
    assertThat(choice.missing()).containsExactly(b);
    assertThat(choice.warnings()).hasSize(names.equals("a typo") && !exists ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"2, 1, different stores", "1, 0, copies of one disk", "1, 1, both have a catalog"})
  void directoriesThatDoNotBelongTogetherAreRefused(int cluster, int index, String message) {
    List<FoundDisk> found =
        List.of(
            withData(Path.of("a"), null, CLUSTER, 0),
            withData(Path.of("b"), null, new UUID(0, cluster), index));
    assertThatThrownBy(() -> DiskChoice.of(found, UUID::randomUUID)).hasMessageContaining(message);
  }
}
