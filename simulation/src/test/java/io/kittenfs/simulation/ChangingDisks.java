package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Three machines whose unequal disks are added, emptied, unmounted, lost and filled by others. */
final class ChangingDisks {
  static final long UNIT = 2_000_000;

  private static final int MACHINES = 3;

  private final Scenario test;
  private final int copies;
  private final Random random;

  /** Those that belong to the cluster. */
  private final List<Disk> disks = new ArrayList<>();

  record Disk(int worker, int machine, long size) {}

  ChangingDisks(Scenario test, int copies) {
    this.test = test;
    this.copies = copies;
    this.random = test.cluster().simulator().random();
    for (int machine = 0; machine < MACHINES; machine++) {
      add(machine, random.nextInt(2, 5) * UNIT);
    }
  }

  List<Disk> all() {
    return List.copyOf(disks);
  }

  private void add(int machine, long size) {
    int index = test.cluster().workers().size();
    SimulatedDisk disk = test.cluster().emptyDisk();
    disk.format(size);
    test.cluster().note("machine " + machine + " gets a disk of " + size + " bytes");
    test.addWorker(Map.of("KITTEN_ZONE", "machine-" + machine), disk);
    disks.add(new Disk(index, machine, size));
  }

  /** Makes a random change. Moves that it causes may still run afterwards. */
  void change() {
    Disk disk = disks.get(random.nextInt(disks.size()));
    switch (random.nextInt(6)) {
      case 0, 1 -> add(random.nextInt(MACHINES), random.nextInt(1, 8) * UNIT);
      case 2 -> empty(disk);
      case 3 -> {
        test.cluster().crash(test.worker(disk.worker()), random.nextBoolean());
        test.pause(test.cluster().simulator().between(1000, 20_000));
        test.start(disk.worker());
      }
      case 4 -> {
        test.cluster().note("other files fill the disk of worker " + disk.worker());
        test.worker(disk.worker()).disk().resize(disk.size() / 3);
        test.pause(Duration.ofSeconds(8));
        test.worker(disk.worker()).disk().resize(disk.size());
      }
      default -> {
        // With one copy, the keys would be gone.
        if (copies > 1) {
          test.awaitRest();
          test.cluster().crash(test.worker(disk.worker()), true);
          test.awaitDown(disk.worker());
        }
        empty(disk);
      }
    }
  }

  /** Its machine gets room first, sometimes in two disks that are each smaller than the data. */
  private void empty(Disk disk) {
    disks.remove(disk);
    while (sizeOf(disk.machine()) < 2 * UNIT) {
      add(disk.machine(), random.nextInt(1, 4) * UNIT);
    }
    test.order("POST", "/workers/" + disk.worker() + "/drain");
    test.await(
        "a drained worker", () -> test.slotsOn(disk.worker()) == 0 && !isMember(disk.worker()));
    if (test.worker(disk.worker()).isServing()) {
      test.stop(disk.worker());
    }
    test.order("DELETE", "/workers/" + disk.worker() + "?discard=true");
    assertThat(test.ask("GET", "/workers/" + disk.worker()).status()).isEqualTo(404);
  }

  private boolean isMember(int worker) {
    return test.members().stream().anyMatch(members -> members.contains(worker));
  }

  long sizeOf(int machine) {
    return disks.stream().filter(disk -> disk.machine() == machine).mapToLong(Disk::size).sum();
  }

  /** The machine of each of these workers. */
  List<Integer> machinesOf(Iterable<Integer> workers) {
    List<Integer> machines = new ArrayList<>();
    for (int worker : workers) {
      disks.stream()
          .filter(disk -> disk.worker() == worker)
          .forEach(it -> machines.add(it.machine()));
    }
    return machines;
  }
}
