package io.kittenfs.simulation.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Models one key of a store that processes one request at a time. A state is the index of the
 * operation that stored the present value, {@link #UNSEEN} if nobody has read that value, or {@link
 * #ABSENT}. Each value has exactly one ETag; the pairs are collected from all responses beforehand.
 * If a PUT has no response and its value was never read, its ETag is unknown, and may be any that
 * no other value has.
 */
final class KeyModel {
  static final int ABSENT = -1;
  static final int IMPOSSIBLE = -2;

  /** All values that were never read share one state, because they cannot affect any response. */
  private static final int UNSEEN = -3;

  private enum Match {
    YES,
    NO,
    PERHAPS
  }

  private final List<Operation> operations;
  private final Map<String, Integer> writers = new HashMap<>();
  private final Map<String, Integer> writersByEtag = new HashMap<>();
  private final Map<Integer, String> etags = new HashMap<>();
  private String contradiction;

  /**
   * @param operations the relevant operations of one key; states are indices of this list
   */
  KeyModel(List<Operation> operations) {
    this.operations = operations;
    for (int i = 0; i < operations.size(); i++) {
      if (operations.get(i).request() instanceof Request.Put put
          && writers.put(put.value(), i) != null) {
        throw new IllegalArgumentException("Two PUTs of the same value: " + operations.get(i));
      }
    }
    for (int i = 0; i < operations.size(); i++) {
      Operation operation = operations.get(i);
      if (operation.answer() instanceof Answer.Stored stored) {
        learn(i, stored.etag(), operation);
      } else if (operation.answer() instanceof Answer.OpenValue found) {
        learn(writers.get(found.value()), found.etag(), operation);
      }
    }
  }

  private void learn(Integer writer, String etag, Operation from) {
    if (contradiction != null) {
      return;
    }
    if (writer == null) {
      contradiction = "reads a value that was never written, or whose PUT was refused";
    } else {
      String other = etags.putIfAbsent(writer, etag);
      Integer otherWriter = writersByEtag.putIfAbsent(etag, writer);
      if (other != null && !other.equals(etag)) {
        contradiction = "reports the ETag " + etag + " for a value which also had " + other;
      } else if (otherWriter != null && !otherWriter.equals(writer)) {
        contradiction = "reports that two values have the ETag " + etag;
      }
    }
    if (contradiction != null) {
      contradiction = from + "\n" + contradiction;
    }
  }

  /** Why no order of the operations can exist, if the responses already contradict each other. */
  Optional<String> contradiction() {
    return Optional.ofNullable(contradiction);
  }

  /**
   * The state after an operation, or {@link #IMPOSSIBLE} if the operation cannot have this response
   * in this state.
   */
  int apply(int index, int state) {
    Operation operation = operations.get(index);
    Match allowed = holds(operation.condition(), state);
    Answer answer = operation.answer();
    if (answer instanceof Answer.OpenValue found) {
      return writers.get(found.value()) == state ? state : IMPOSSIBLE;
    } else if (answer instanceof Answer.Missing) {
      return state == ABSENT ? ABSENT : IMPOSSIBLE;
    } else if (answer instanceof Answer.Stored stored) {
      return allowed != Match.NO && stored.created() == (state == ABSENT) ? index : IMPOSSIBLE;
    } else if (answer instanceof Answer.Deleted) {
      return allowed != Match.NO && state != ABSENT ? ABSENT : IMPOSSIBLE;
    } else if (answer instanceof Answer.ConditionFailed failed) {
      return allowed != Match.YES && isPresent(failed.etag(), state) ? state : IMPOSSIBLE;
    } else if (allowed == Match.NO) {
      return state;
    } else {
      return operation.request() instanceof Request.Put ? valueOf(index) : ABSENT;
    }
  }

  private int valueOf(int put) {
    return etags.containsKey(put) ? put : UNSEEN;
  }

  /**
   * Whether two operations with an unknown outcome are interchangeable: they request the same under
   * the same condition, and nobody has read what they stored.
   */
  boolean areAlike(int one, int other) {
    Operation first = operations.get(one);
    Operation second = operations.get(other);
    return first.request() instanceof Request.Put == second.request() instanceof Request.Put
        && first.condition().equals(second.condition())
        && !etags.containsKey(one)
        && !etags.containsKey(other);
  }

  private Match holds(Condition condition, int state) {
    if (condition instanceof Condition.Matches matches) {
      return matches(matches.etag(), state);
    } else if (condition instanceof Condition.Absent) {
      return state == ABSENT ? Match.YES : Match.NO;
    } else {
      return Match.YES;
    }
  }

  private boolean isPresent(Optional<String> etag, int state) {
    return etag.isEmpty() ? state == ABSENT : matches(etag.get(), state) != Match.NO;
  }

  private Match matches(String etag, int state) {
    if (state == ABSENT) {
      return Match.NO;
    }
    Integer writer = writersByEtag.get(etag);
    if (writer != null) {
      return writer == state ? Match.YES : Match.NO;
    }
    return etags.containsKey(state) ? Match.NO : Match.PERHAPS;
  }

  /** Describes a state in words. */
  String describe(int state) {
    return state == UNSEEN
        ? "a value that was never read"
        : state == ABSENT ? "no value" : "the value of " + operations.get(state);
  }
}
