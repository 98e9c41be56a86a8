package io.kittenfs.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.tasks.VirtualScheduler;
import io.kittenfs.transport.NodeUnreachableException;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.ListingPage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Lists merged from workers whose slots move between the pages. */
class ClusterListingTest {
  /** Workers with some of the keys each, whose slots move while they are asked. */
  private static final class MovingSlots implements PageSource {
    private static final int NOBODY = -1;

    private final Random random;
    private final int workers;
    private final int pageSize;
    private final TreeSet<Key> keys = new TreeSet<>();
    private final int[] owners = new int[SlotTable.SLOTS];
    private final long[] epochs = new long[SlotTable.SLOTS];
    private int movesLeft;
    private int silent = NOBODY;
    private Throwable failure = new NodeUnreachableException("there", "is silent.");
    private int refreshed;
    private boolean alwaysOneOnItsWay;
    private ListScope scope = ListScope.of("");

    MovingSlots(Random random, int workers, int pageSize, int keyCount, int moves) {
      this.random = random;
      this.workers = workers;
      this.pageSize = pageSize;
      this.movesLeft = moves;
      for (int i = 0; i < keyCount; i++) {
        keys.add(Key.of(Integer.toString(random.nextInt(100_000), 36)));
      }
      for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
        owners[slot] = random.nextInt(workers);
      }
    }

    private static int slot(Key key) {
      return key.slot();
    }

    /** Takes the slot of some key from its owner, or gives it to a new one. */
    private void moveSomething() {
      if (movesLeft-- > 0 && !keys.isEmpty()) {
        Key key = List.copyOf(keys).get(random.nextInt(keys.size()));
        int slot = slot(key);
        owners[slot] =
            owners[slot] != NOBODY && random.nextBoolean() ? NOBODY : random.nextInt(workers);
        epochs[slot]++;
      }
    }

    @Override
    public Set<Integer> groups() {
      Set<Integer> all = new TreeSet<>();
      for (int worker = 0; worker < workers; worker++) {
        all.add(worker);
      }
      return all;
    }

    @Override
    public String name(int worker) {
      return "Disk " + worker;
    }

    @Override
    public CompletableFuture<ListingPage> page(int worker, Optional<Key> after, int maxKeys) {
      if (random.nextInt(3) == 0) {
        moveSomething();
      }
      if (worker == silent) {
        return CompletableFuture.failedFuture(failure);
      }
      List<ListedKey> entries = new ArrayList<>();
      String next = null;
      Optional<Key> last = after;
      for (Key key : after.map(from -> keys.tailSet(from, false)).orElse(keys)) {
        Optional<Key> beginning = scope.commonPrefixOf(key);
        Key told = beginning.orElse(key);
        if (owners[slot(key)] == worker && last.filter(told::equals).isEmpty()) {
          if (entries.size() == pageSize) {
            next = entries.get(pageSize - 1).key().text();
            break;
          }
          entries.add(beginning.map(ListedKey::ofPrefix).orElseGet(() -> new ListedKey(key, "{}")));
          last = Optional.of(told);
        }
      }
      return CompletableFuture.completedFuture(new ListingPage(entries, next, slotsOf(worker)));
    }

    private List<SlotRange> slotsOf(int worker) {
      List<SlotRange> slots = new ArrayList<>();
      for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
        if (owners[slot] == worker) {
          slots.add(new SlotRange(slot, slot, epochs[slot]));
        }
      }
      return slots;
    }

    /** The moving slot arrives, and the next one leaves. */
    private void passOn() {
      int leaving = refreshed % SlotTable.SLOTS;
      for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
        if (owners[slot] == NOBODY || slot == leaving) {
          owners[slot] = slot == leaving ? NOBODY : random.nextInt(workers);
          epochs[slot]++;
        }
      }
    }

    /** Moving slots arrive while the list waits. */
    @Override
    public void refresh() {
      refreshed++;
      if (alwaysOneOnItsWay) {
        passOn();
        return;
      }
      for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
        if (owners[slot] == NOBODY) {
          owners[slot] = random.nextInt(workers);
          epochs[slot]++;
        }
      }
    }
  }

  private static List<String> listed(ClusterListing listing) {
    List<String> keys = new ArrayList<>();
    for (Optional<ListedKey> entry = listing.next(); entry.isPresent(); entry = listing.next()) {
      keys.add(entry.get().key().text());
    }
    return keys;
  }

  private static MovingSlots anySlots(Choices choices) {
    return new MovingSlots(
        choices,
        choices.between(1, 5),
        choices.between(1, 8),
        choices.between(0, 120),
        choices.between(0, 20));
  }

  /** A list that gives up soon. */
  private static ClusterListing listing(MovingSlots source) {
    return new ClusterListing(
        source, Optional.empty(), Integer.MAX_VALUE, timeout(Duration.ofMillis(100)));
  }

  private static RetryPolicy timeout(Duration length) {
    return new RetryPolicy(length, new Jitter(new Random(1)), new VirtualScheduler());
  }

  private static void check(MovingSlots source, Optional<Key> after, List<String> expected) {
    assertThat(
            listed(
                new ClusterListing(
                    source, after, Integer.MAX_VALUE, timeout(ClusterClient.TIMEOUT))))
        .isEqualTo(expected);
  }

  @Test
  void everyKeyIsListedOnceAndInOrder() {
    Seeds.each(
        100,
        choices -> {
          MovingSlots source = anySlots(choices);
          check(source, Optional.empty(), source.keys.stream().map(Key::text).toList());
        });
  }

  @Test
  void everyBeginningIsListedOnceAndInOrder() {
    Seeds.each(
        100,
        choices -> {
          MovingSlots source = anySlots(choices);
          // Any character may be the delimiter.
          source.scope = new ListScope("", "7");
          List<String> expected =
              source.keys.stream()
                  .map(key -> source.scope.commonPrefixOf(key).orElse(key).text())
                  .distinct()
                  .toList();
          check(source, Optional.empty(), expected);
        });
  }

  @Test
  void aListEndsThoughSomeSlotIsAlwaysOnItsWay() {
    Seeds.each(
        25,
        choices -> {
          MovingSlots source = new MovingSlots(choices, choices.between(1, 4), 7, 60, 0);
          source.alwaysOneOnItsWay = true;
          source.passOn();
          check(source, Optional.empty(), source.keys.stream().map(Key::text).toList());
        });
  }

  @Test
  void aListBeginsBehindItsCursor() {
    Seeds.each(
        50,
        choices -> {
          MovingSlots source = new MovingSlots(choices, 3, 4, 61, 5);
          List<Key> keys = List.copyOf(source.keys);
          Key after = keys.get(Math.min(choices.between(0, 60), keys.size() - 1));
          check(
              source,
              Optional.of(after),
              source.keys.tailSet(after, false).stream().map(Key::text).toList());
        });
  }

  @Test
  void aWorkerThatDoesNotAnswerIsNamed() {
    MovingSlots source = new MovingSlots(new Random(1), 3, 4, 50, 0);
    source.silent = 2;
    assertThatThrownBy(() -> listing(source).next())
        .isInstanceOfSatisfying(
            KittenException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE))
        .hasMessageContaining("Disk 2");
  }

  @Test
  void aWorkerThatIsKnownToBeDownIsNotWaitedFor() {
    MovingSlots source = new MovingSlots(new Random(1), 3, 4, 50, 0);
    source.silent = 2;
    source.failure = new WorkerDownException("Disk 2 at there", Instant.EPOCH);
    assertThatThrownBy(() -> listing(source).next())
        .isInstanceOfSatisfying(
            KittenException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE))
        .hasMessageContaining("Disk 2 at there has been down since 1970-01-01T00:00:00Z");
    assertThat(source.refreshed).isZero();
  }

  @Test
  void aRefusalIsNotCalledSilence() {
    MovingSlots source = new MovingSlots(new Random(1), 3, 4, 50, 0);
    source.silent = 2;
    source.failure = new KittenException(ErrorCode.UNAVAILABLE, "Closed for now.");
    assertThatThrownBy(() -> listing(source).next())
        .hasMessageContaining("Disk 2 cannot list its keys now (Closed for now.)");
  }

  @Test
  void anErrorOfThisNodeIsNotBlamedOnAWorker() {
    MovingSlots source = new MovingSlots(new Random(1), 3, 4, 50, 0);
    source.silent = 2;
    Error error = new OutOfMemoryError("for once");
    source.failure = error;
    assertThatThrownBy(() -> listing(source).next())
        .isInstanceOfSatisfying(
            KittenException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INTERNAL))
        .hasCause(error);
    assertThat(source.refreshed).isZero();
  }
}
