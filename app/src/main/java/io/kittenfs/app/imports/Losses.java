package io.kittenfs.app.imports;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Prints and counts the findings of an import. Thread-safe. */
public final class Losses implements Findings {
  private final Set<Loss> accepted;
  private final PrintWriter messages;
  private final String remedy;
  private final Multiset<Loss> reportedLosses = ConcurrentHashMultiset.create();
  private final Multiset<String> groupedNoteCounts = HashMultiset.create();
  private final Map<String, String> firstNameByText = new LinkedHashMap<>();

  /**
   * @param remedy ends the message about losses that were not accepted
   */
  public Losses(Set<Loss> accepted, PrintWriter messages, String remedy) {
    this.remedy = remedy;
    this.accepted = accepted;
    this.messages = messages;
  }

  @Override
  public void reportLoss(String subject, Loss.LossException loss) {
    reportedLosses.add(loss.kind);
    print(loss.kind.wireName(), subject, loss.getMessage());
  }

  @Override
  public void note(String subject, String text) {
    print("note", subject, text);
  }

  @Override
  public synchronized void noteGrouped(String subject, String text) {
    groupedNoteCounts.add(text);
    firstNameByText.putIfAbsent(text, subject);
  }

  /** Prints one note for each text that was counted. */
  public synchronized void printCounts() {
    firstNameByText.forEach((text, first) -> {
      int others = groupedNoteCounts.count(text) - 1;
      note(others == 0 ? first : "%s and %,d more".formatted(first, others), text);
    });
    firstNameByText.clear();
    groupedNoteCounts.clear();
  }

  private void print(String kind, String subject, String text) {
    messages.println(ClientCommand.printable(kind + ": " + subject + ": " + text));
  }

  public boolean accepts(Loss kind) {
    return accepted.contains(kind) || (kind == Loss.HEADERS && accepted.contains(Loss.UNSUPPORTED));
  }

  /**
   * Returns the number of losses of each kind, such as "3 encrypted, 1 policies", or an empty
   * string if there are none.
   */
  public String summary() {
    return reportedLosses.elementSet().stream()
        .sorted()
        .map(kind -> "%,d %s".formatted(reportedLosses.count(kind), kind.wireName()))
        .collect(Collectors.joining(", "));
  }

  public void requireAccepted(String outcomeMessage) throws CommandFailure {
    if (!reportedLosses.elementSet().stream().allMatch(this::accepts)) {
      throw new CommandFailure(
          "Not all can come along: %s. %s To go on without them, add %s %s.%s"
              .formatted(
                  summary(),
                  outcomeMessage,
                  Loss.FLAG,
                  Loss.names(Sets.union(accepted, reportedLosses.elementSet())),
                  remedy));
    }
  }
}
