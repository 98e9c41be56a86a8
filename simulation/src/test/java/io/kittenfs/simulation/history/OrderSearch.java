package io.kittenfs.simulation.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Searches for an order of the operations of one key, depth first, as in J. Wing and C. Gong,
 * "Testing and verifying concurrent objects" (1993): the next operation must have started before
 * any other remaining one ended. The search remembers each set of placed operations with the
 * resulting state, as in G. Lowe, "Testing for linearizability" (2017): the same set and state,
 * reached in another order, leads to nothing new.
 *
 * <p>Three optimizations do not change the verdict:
 *
 * <ul>
 *   <li>An answered operation that can come next and does not change the state is placed next: an
 *       order that has it later remains valid if it is moved here.
 *   <li>Open operations, whose outcome is unknown, may be placed at any time after their start, or
 *       not at all. With the same answered operations and the same state, a configuration with
 *       fewer open operations can do everything that one with more can do.
 *   <li>Of interchangeable open operations, the one that started first is placed first: it fits
 *       wherever another one does, and the other can come later.
 * </ul>
 */
final class OrderSearch {
  /**
   * @param answered the answered operations that are placed
   * @param open the open operations that are placed
   */
  private record Configuration(BitSet answered, BitSet open, int state) {
    Configuration withAnswered(int index, int next) {
      return new Configuration(with(answered, index), open, next);
    }

    Configuration withOpen(int index, int next) {
      return new Configuration(answered, with(open, index), next);
    }

    private static BitSet with(BitSet set, int index) {
      BitSet more = (BitSet) set.clone();
      more.set(index);
      return more;
    }
  }

  private record Reached(BitSet answered, int state) {}

  private final List<Operation> answered;
  private final List<Operation> open;
  private final int limit;
  private final KeyModel model;

  /** By open operation: the last interchangeable one before it, or a negative number. */
  private final int[] before;

  private final Deque<Configuration> waiting = new ArrayDeque<>();
  private final Map<Reached, List<BitSet>> seen = new HashMap<>();

  /**
   * @param answered answered operations of one key, in the order of their starts
   * @param open operations of the same key with an unknown outcome, in the same order
   * @param limit maximum number of configurations to examine
   */
  OrderSearch(List<Operation> answered, List<Operation> open, int limit) {
    this.answered = answered;
    this.open = open;
    this.limit = limit;
    List<Operation> all = new ArrayList<>(answered);
    all.addAll(open);
    this.model = new KeyModel(all);
    this.before = IntStream.range(0, open.size()).map(this::lastAlikeBefore).toArray();
  }

  private int lastAlikeBefore(int index) {
    int other = index - 1;
    while (other >= 0 && !model.areAlike(answered.size() + other, answered.size() + index)) {
      other--;
    }
    return other;
  }

  /** Empty if there is an order; otherwise, why there is none. */
  Optional<String> reasonAgainst() {
    return model.contradiction().isPresent() ? model.contradiction() : search();
  }

  private Optional<String> search() {
    Configuration furthest = new Configuration(new BitSet(), new BitSet(), KeyModel.ABSENT);
    waiting.push(furthest);
    for (int looked = 0; !waiting.isEmpty(); looked++) {
      if (looked > limit) {
        throw new IllegalStateException("Undecided after " + limit + " configurations.");
      }
      Configuration configuration = waiting.pop();
      int placed = configuration.answered().cardinality();
      if (placed == answered.size()) {
        return Optional.empty();
      }
      if (isNew(configuration)) {
        if (placed > furthest.answered().cardinality()) {
          furthest = configuration;
        }
        expand(configuration);
      }
    }
    return Optional.of(describe(furthest));
  }

  private boolean isNew(Configuration configuration) {
    List<BitSet> others =
        seen.computeIfAbsent(
            new Reached(configuration.answered(), configuration.state()), it -> new ArrayList<>());
    if (others.stream().anyMatch(other -> isSubset(other, configuration.open()))) {
      return false;
    }
    others.removeIf(other -> isSubset(configuration.open(), other));
    others.add(configuration.open());
    return true;
  }

  private static boolean isSubset(BitSet small, BitSet large) {
    BitSet rest = (BitSet) small.clone();
    rest.andNot(large);
    return rest.isEmpty();
  }

  /**
   * Puts configurations with more open operations at the bottom of the stack, because most orders
   * need few of them.
   */
  private void expand(Configuration configuration) {
    int state = configuration.state();
    List<Integer> candidates = candidates(configuration);
    List<Configuration> next = new ArrayList<>();
    for (int index : candidates) {
      int after = model.apply(index, state);
      if (after == state) {
        waiting.push(configuration.withAnswered(index, state));
        return;
      }
      if (after != KeyModel.IMPOSSIBLE) {
        next.add(configuration.withAnswered(index, after));
      }
    }
    long firstEnd = firstEnd(candidates);
    for (int index = 0; index < open.size() && open.get(index).start() <= firstEnd; index++) {
      int after = model.apply(answered.size() + index, state);
      if (isNext(index, configuration.open()) && after != state) {
        waiting.push(configuration.withOpen(index, after));
      }
    }
    for (int i = next.size() - 1; i >= 0; i--) {
      waiting.push(next.get(i));
    }
  }

  private boolean isNext(int index, BitSet placed) {
    return !placed.get(index) && (before[index] < 0 || placed.get(before[index]));
  }

  /** The answered operations that started before any remaining one ended. */
  private List<Integer> candidates(Configuration configuration) {
    List<Integer> candidates = new ArrayList<>();
    BitSet placed = configuration.answered();
    long firstEnd = Long.MAX_VALUE;
    for (int i = placed.nextClearBit(0);
        i < answered.size() && answered.get(i).start() <= firstEnd;
        i = placed.nextClearBit(i + 1)) {
      candidates.add(i);
      firstEnd = Math.min(firstEnd, answered.get(i).end());
    }
    return candidates;
  }

  private long firstEnd(List<Integer> candidates) {
    return candidates.stream().mapToLong(it -> answered.get(it).end()).min().orElseThrow();
  }

  private String describe(Configuration furthest) {
    return candidates(furthest).stream()
        .map(it -> answered.get(it).toString())
        .collect(
            Collectors.joining(
                "\n",
                "Only "
                    + furthest.answered().cardinality()
                    + " of "
                    + answered.size()
                    + " answered operations can be put in order. The state is then\n"
                    + model.describe(furthest.state())
                    + "\nand none of these can come next:\n",
                "\n"));
  }
}
