package io.kittenfs.commands.snapshots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.HashCode;
import io.kittenfs.commands.restic.DamageException;
import io.kittenfs.commands.restic.Lock;
import io.kittenfs.commands.restic.MemoryTarget;
import io.kittenfs.commands.restic.MemoryTarget.Fate;
import io.kittenfs.commands.restic.MemoryTarget.Network;
import io.kittenfs.commands.restic.MemoryTarget.Verb;
import io.kittenfs.commands.snapshots.BackupSnapshot.Kind;
import io.kittenfs.commands.snapshots.BackupWorld.Order;
import io.kittenfs.commands.snapshots.Ledger.Expected;
import io.kittenfs.commands.snapshots.Ledger.Maker;
import io.kittenfs.commands.snapshots.SnapshotHistory.Observations;
import io.kittenfs.fixture.Choices;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Sixty days of backups and removals, with the faults and events that one seed draws. */
final class SixtyDays {
  // A healthy store never has less than half of what it had.
  private static final int MIN_OBJECTS = 5;
  private static final List<String> KEYS = List.of("a", "b", "c", "d", "x/a", "x/b", "x/c", "x/d");

  private final Choices choices;
  private final BackupWorld world;
  private final MemoryTarget target;
  private final Retention retention;
  private final Ledger ledger;
  private final Map<String, String> objects = new TreeMap<>();

  /** The packs that were damaged since the last backup, which the next one reads back. */
  private final Set<String> rottenPacks = new HashSet<>();

  private Optional<HashCode> confirmed = Optional.empty();
  private boolean isComplete = true;

  /** The requests of the last run without a fault, among which the next faults are drawn. */
  private int requestsPerRun = 40;

  SixtyDays(Path directory, Choices choices) throws IOException {
    this.choices = choices;
    world = new BackupWorld(directory, choices.nextLong(), choices.of(200, 600, 2_000, 1 << 20));
    world.moveClock(Duration.ofMinutes(choices.nextInt(365 * 24 * 60)));
    target = world.target;
    retention =
        oneIn(40)
            ? new Retention(30, 12)
            : new Retention(choices.nextInt(1, 5), choices.nextInt(3));
    ledger = new Ledger(world, retention.daily(), retention.monthly());
  }

  /** Returns how many snapshots were removed. */
  int run() throws IOException {
    fillStore();
    runServer();
    for (int day = 1; day <= 60; day++) {
      world.scheduler.pass(Duration.ofHours(23).plusMinutes(choices.nextInt(120)));
      target.requests.clear();
      changeObjects();
      recover();
      drawEvent();
      runServer();
    }
    return ledger.removedCount();
  }

  private boolean oneIn(int count) {
    return choices.nextInt(count) == 0;
  }

  /** Of few values, so that some return after their last snapshot has gone. */
  private String anyValue() {
    return Integer.toString(choices.nextInt(100, 140)).repeat(16);
  }

  private void fillStore() {
    KEYS.forEach(key -> objects.computeIfAbsent(key, _ -> anyValue()));
  }

  private void changeObjects() {
    for (int i = choices.nextInt(4); i > 0 && objects.size() >= MIN_OBJECTS; i--) {
      String key = KEYS.get(choices.nextInt(KEYS.size()));
      if (oneIn(3) && objects.size() > MIN_OBJECTS) {
        objects.remove(key);
      } else {
        objects.put(key, anyValue());
      }
    }
  }

  /** Does what an admin does after some days. */
  private void recover() throws IOException {
    isComplete = true;
    target.forbidsDeletion &= !oneIn(3);
    if (ledger.isStopped()) {
      if (oneIn(3)) {
        fillStore();
        confirmed = ledger.last().map(it -> it.snapshot().id());
      }
    } else if (ledger.hasHarmedSnapshots() && !target.forbidsDeletion && oneIn(3)) {
      // The last snapshot passes on what is known of the damage, so it must be one that stays.
      runServer();
      if (!ledger.isStopped()) {
        ledger.forgetHarmedSnapshots();
      }
    }
  }

  private void drawEvent() throws IOException {
    switch (choices.nextInt(70)) {
      case 0 -> loseMostObjects();
      case 1 -> isComplete = false;
      case 2 -> world.moveClock(Duration.ofDays(choices.of(-400, -3, 40, 4_000)));
      case 3, 4 -> world.passDays(choices.nextInt(1, 20));
      case 5 -> target.forbidsDeletion = true;
      case 6 -> backUp(world.server(Network.PERFECT), Kind.MANUAL);
      case 7, 8 -> addSnapshotOfStranger();
      case 9, 10 -> damageFile();
      case 11, 12 -> meetLiveLock();
      case 13, 14 -> leaveStaleLock();
      default -> {
        return;
      }
    }
    ledger.check();
  }

  /** Right after a confirmation, the store would only have what the admin has just accepted. */
  private void loseMostObjects() {
    if (!confirmed.equals(ledger.last().map(it -> it.snapshot().id()))) {
      objects.keySet().retainAll(Set.of("a", "x/a"));
    }
  }

  private void addSnapshotOfStranger() throws IOException {
    Map<String, String> theirs = Map.of("a", anyValue(), "b", "only theirs " + world.now());
    ledger.expect(_ -> new Expected(theirs, Maker.STRANGER, true, false));
    if (choices.nextBoolean()) {
      world.addForeignSnapshot(theirs);
    } else {
      world.backUp(world.server(Network.PERFECT), Order.of(theirs).withStore("theirs"));
    }
  }

  private void damageFile() throws IOException {
    List<String> paths = target.pathsIn(choices.of("data", "data", "index"));
    if (paths.isEmpty() || ledger.isStopped()) {
      return;
    }
    String path = paths.get(choices.nextInt(paths.size()));
    if (choices.nextBoolean()) {
      target.files.remove(path);
    } else {
      target.flipAnyBit(path, choices);
      rottenPacks.add(path);
    }
    ledger.noteDamage();
  }

  private void meetLiveLock() throws IOException {
    if (target.forbidsDeletion || ledger.isStopped()) {
      return;
    }
    boolean isExclusive = choices.nextBoolean();
    try (Lock theirs = Lock.take(world.direct(), "restic", isExclusive)) {
      world.scheduler.pass(Duration.ofMinutes(choices.nextInt(90)));
      BackupRepository repository = world.server(Network.PERFECT);
      assertThatThrownBy(
              () -> {
                backUp(repository, Kind.SCHEDULED);
                assertThat(isExclusive).as("whether their lock excludes a backup").isFalse();
                ledger.check();
                if (ledger.isStopped()) {
                  repository.lock(true).close();
                }
                var _ = repository.removeDue(BackupWorld.STORE, retention);
              })
          .isInstanceOf(Lock.ConflictException.class);
      theirs.require();
    }
  }

  private void leaveStaleLock() throws IOException {
    if (!target.forbidsDeletion) {
      MemoryTarget.Connection connection = target.connect(Network.PERFECT);
      Lock lock = Lock.take(world.open(connection, "laptop"), "restic", choices.nextBoolean());
      connection.kill();
      assertThatThrownBy(lock::close).isInstanceOf(MemoryTarget.FaultException.class);
      world.scheduler.pass(Duration.ofMinutes(31));
    }
  }

  /** Backs up and removes, with a fault in each attempt but the last. */
  private void runServer() throws IOException {
    while (oneIn(3)) {
      try {
        var _ = attempt(anyFault());
      } catch (MemoryTarget.FaultException e) {
        // The next attempt must cope with what this one has left.
      }
      ledger.check();
      world.scheduler.pass(Duration.ofMinutes(1));
    }
    int[] count = {0};
    Network network = oneIn(30) ? checkingEachStep() : Network.PERFECT;
    boolean isWhole =
        attempt(request -> {
          count[0]++;
          return network.fateOf(request);
        });
    requestsPerRun = count[0];
    assertThat(isWhole || ledger.hasHarmedSnapshots()).as("no damage without a cause").isTrue();
    if (isWhole && !target.forbidsDeletion) {
      ledger.checkAfterRemoval();
    } else {
      ledger.check();
    }
    assertThat(target.pathsIn("locks")).isEmpty();
  }

  /** Most requests only read, so half of the faults wait for one that changes the repository. */
  private Network anyFault() {
    Fate fate = choices.of(Fate.KILLED, Fate.KILLED, Fate.LOST, Fate.ANSWER_LOST);
    if (choices.nextBoolean()) {
      return Network.failingAt(choices.nextInt(requestsPerRun), fate);
    }
    Network atChange = Network.failingAt(choices.nextInt(12), fate);
    return request -> isChange(request) ? atChange.fateOf(request) : Fate.ANSWERED;
  }

  private static boolean isChange(MemoryTarget.Request request) {
    return (request.verb() == Verb.WRITE || request.verb() == Verb.DELETE)
        && !request.path().startsWith("locks/")
        && !request.path().endsWith("may-delete");
  }

  /** Checks each state in which a kill could leave the repository. */
  private Network checkingEachStep() {
    return request -> {
      if (isChange(request)) {
        ledger.check();
      }
      return Fate.ANSWERED;
    };
  }

  /** Returns false if the removal has found damage. */
  private boolean attempt(Network network) throws IOException {
    BackupRepository repository = world.server(network);
    backUp(repository, Kind.SCHEDULED);
    try {
      var _ = repository.removeDue(BackupWorld.STORE, retention);
      return true;
    } catch (DamageException e) {
      return false;
    }
  }

  private void backUp(BackupRepository repository, Kind kind) throws IOException {
    Order order =
        Order.of(objects)
            .withKind(kind)
            .withIsComplete(isComplete)
            .withSeen(new Observations(confirmed, false))
            .withPacksToRead(Set.copyOf(rottenPacks));
    Maker maker = kind == Kind.MANUAL ? Maker.COMMAND : Maker.SERVER;
    ledger.expect(time -> new Expected(order.objects(), maker, isComplete, mustStop(time)));
    BackupSnapshot reported = world.backUp(repository, order);
    assertThat(target.files).containsKey("snapshots/" + reported.id());
    rottenPacks.clear();
  }

  private boolean mustStop(Instant time) {
    boolean followsDoubt =
        ledger
            .last()
            .filter(last -> !confirmed.equals(Optional.of(last.snapshot().id())))
            .filter(last ->
                last.expected().isStopped()
                    || time.isBefore(last.snapshot().time().minus(Duration.ofHours(1)))
                    || time.isAfter(last.snapshot().time().plus(Duration.ofDays(32))))
            .isPresent();
    return followsDoubt || !isComplete || objects.size() < MIN_OBJECTS;
  }
}
