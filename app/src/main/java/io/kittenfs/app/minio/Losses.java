package io.kittenfs.app.minio;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import io.kittenfs.app.minio.drives.Findings;
import io.kittenfs.app.minio.drives.Loss;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Prints and counts the findings of an import. Thread-safe. */
final class Losses implements Findings {
  private final Set<Loss> accepted;
  private final PrintWriter messages;
  private final Multiset<Loss> found = ConcurrentHashMultiset.create();
  private final Multiset<String> counted = HashMultiset.create();
  private final Map<String, String> firstNameByText = new LinkedHashMap<>();

  Losses(Set<Loss> accepted, PrintWriter messages) {
    this.accepted = accepted;
    this.messages = messages;
  }

  @Override
  public void reportLoss(String name, Loss.Found loss) {
    found.add(loss.kind);
    print(loss.kind.wireName(), name, loss.getMessage());
  }

  @Override
  public void note(String name, String text) {
    print("note", name, text);
  }

  @Override
  public synchronized void noteGrouped(String name, String text) {
    counted.add(text);
    firstNameByText.putIfAbsent(text, name);
  }

  /** Prints one note for each text that was counted. */
  synchronized void printCounts() {
    firstNameByText.forEach(
        (text, first) -> {
          int others = counted.count(text) - 1;
          note(others == 0 ? first : "%s and %,d more".formatted(first, others), text);
        });
    firstNameByText.clear();
    counted.clear();
  }

  private void print(String kind, String name, String text) {
    messages.println(ClientCommand.printable(kind + ": " + name + ": " + text));
  }

  boolean accepts(Loss kind) {
    return accepted.contains(kind) || (kind == Loss.HEADERS && accepted.contains(Loss.UNSUPPORTED));
  }

  /**
   * Returns the number of losses of each kind, such as "3 encrypted, 1 policies", or an empty
   * string if there are none.
   */
  String summary() {
    return found.elementSet().stream()
        .sorted()
        .map(kind -> "%,d %s".formatted(found.count(kind), kind.wireName()))
        .collect(Collectors.joining(", "));
  }

  void requireAccepted(String outcome) throws CommandFailure {
    if (!found.elementSet().stream().allMatch(this::accepts)) {
      throw new CommandFailure(
          "Not all can come along: %s. %s To go on without them, add %s %s. A running MinIO may still give such objects to mc mirror."
              .formatted(
                  summary(),
                  outcome,
                  Loss.FLAG,
                  Loss.names(Sets.union(accepted, found.elementSet()))));
    }
  }
}
