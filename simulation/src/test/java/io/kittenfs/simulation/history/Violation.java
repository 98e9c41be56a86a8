package io.kittenfs.simulation.history;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A key whose operations cannot have happened one after the other.
 *
 * @param key the key
 * @param reason what cannot be explained
 * @param operations all operations of the key in the order of their starts, including those without
 *     effect
 */
public record Violation(String key, String reason, List<Operation> operations) {
  /** Copies the list. */
  public Violation {
    operations = List.copyOf(operations);
  }

  /** A human-readable description of the violation with its operations. */
  @Override
  public String toString() {
    return operations.stream()
        .map(Operation::toString)
        .collect(
            Collectors.joining(
                "\n", "Key " + key + " is not linearizable:\n" + reason + "\nOperations:\n", "\n"));
  }
}
