package io.kittenfs.e2e.torture;

import io.kittenfs.simulation.history.Operation;
import io.kittenfs.simulation.history.Violation;
import java.util.List;
import java.util.Map;

/**
 * The result of one round.
 *
 * @param seed of the round
 * @param copies of each value
 * @param nodes names of the nodes by URL, in the order in which they are drawn
 * @param incidents the faults
 * @param operations all requests, including those of keys with errors
 * @param violations the keys that are not linearizable
 * @param problems all other errors: a headline each, with details from the second line on
 */
public record RoundResult(
    long seed,
    int copies,
    Map<String, String> nodes,
    List<Incident> incidents,
    List<Operation> operations,
    List<Violation> violations,
    List<String> problems) {

  /** The name of the node that received a request, or its URL if it has no name. */
  String nodeOf(Operation operation) {
    return nodes.getOrDefault(operation.via(), operation.via());
  }
}
