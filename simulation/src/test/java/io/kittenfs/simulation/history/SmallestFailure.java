package io.kittenfs.simulation.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reduces a history that is not linearizable to a few operations that are still not linearizable,
 * to make the error easy to see. No step can make a linearizable history wrong. First, the history
 * is cut as early as possible. Then, {@link Omissions} finds operations to leave out.
 */
public final class SmallestFailure {
  /** Limit for each check. A smaller history that takes longer to check is not used. */
  private static final int CONFIGURATIONS = 20_000;

  private final LinearizabilityChecker checker = new LinearizabilityChecker(CONFIGURATIONS);

  /**
   * Returns the smallest violation found, with its own reason; the given one if there is no
   * smaller.
   */
  public Violation of(Violation violation) {
    Violation smallest = cutOff(violation);
    int size;
    do {
      size = smallest.operations().size();
      smallest = leaveOut(smallest);
    } while (smallest.operations().size() < size);
    return smallest;
  }

  /** Cuts the history at the earliest response that cannot be explained. */
  private Violation cutOff(Violation violation) {
    long[] ends = violation.operations().stream().mapToLong(Operation::end).sorted().toArray();
    Violation smallest = violation;
    int low = 0;
    for (int high = ends.length - 1; low < high; ) {
      int middle = (low + high) >>> 1;
      Optional<Violation> earlier = check(until(ends[middle], violation.operations()));
      if (earlier.isPresent()) {
        smallest = earlier.get();
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return smallest;
  }

  /**
   * What was known at an instant. If an order explains the whole history, its part up to that
   * instant explains this one: the part contains everything that was answered by then, and a write
   * that was still running may be in it or not.
   */
  static List<Operation> until(long instant, List<Operation> history) {
    List<Operation> known = new ArrayList<>();
    for (Operation it : history) {
      if (it.end() <= instant) {
        known.add(it);
      } else if (it.start() <= instant && !(it.request() instanceof Request.Get)) {
        known.add(
            new Operation(
                it.client(),
                it.via(),
                it.key(),
                it.request(),
                new Answer.Unknown(),
                it.start(),
                instant));
      }
    }
    return known;
  }

  private Violation leaveOut(Violation violation) {
    Violation smallest = violation;
    for (List<Operation> omission : new Omissions(violation.operations()).all()) {
      if (smallest.operations().containsAll(omission)) {
        smallest = check(without(omission, smallest.operations())).orElse(smallest);
      }
    }
    return smallest;
  }

  static List<Operation> without(List<Operation> omission, List<Operation> history) {
    return history.stream().filter(it -> !omission.contains(it)).toList();
  }

  /**
   * Returns the violation; empty if the history is linearizable, or too complex to check quickly.
   */
  private Optional<Violation> check(List<Operation> history) {
    try {
      return checker.check(history).stream().findFirst();
    } catch (IllegalStateException e) {
      return Optional.empty();
    }
  }
}
