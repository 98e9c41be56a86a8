package io.kittenfs.simulation.clients;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.awaitility.Awaitility;

/**
 * The one reason for which a test repeats a request for a key: a group changed its leader. Any
 * other failure is left for the test to report.
 *
 * @param groups returns the master's answer to {@code GET /groups}
 * @param await waits for a described condition, and fails if it does not come true
 */
public record Elections(Supplier<JsonNode> groups, BiConsumer<String, BooleanSupplier> await) {
  /** In real time. */
  public Elections(Supplier<JsonNode> groups) {
    this(groups, (what, condition) -> Awaitility.await(what).until(condition::getAsBoolean));
  }

  /**
   * Sends a request, and once more for each change of leaders that the master reports after a 503
   * or 504.
   */
  public <R> R send(Supplier<R> request, ToIntFunction<R> status) {
    while (true) {
      List<String> before = leaders();
      R reply = request.get();
      if (!Set.of(503, 504).contains(status.applyAsInt(reply))) {
        return reply;
      }
      await.accept("an election that explains " + reply, () -> !leaders().equals(before));
    }
  }

  private List<String> leaders() {
    return groups
        .get()
        .valueStream()
        .map(group -> group.path("leader") + " in term " + group.path("term"))
        .toList();
  }
}
