package io.kittenfs.app.minio;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import io.kittenfs.app.client.ClientCommand;
import io.kittenfs.app.client.CommandFailure;
import java.io.PrintWriter;
import java.util.Set;
import java.util.stream.Collectors;

/** Names and counts what cannot come along. Thread-safe. */
final class Losses {
  private final Set<Loss> accepted;
  private final PrintWriter messages;
  private final Multiset<Loss> found = ConcurrentHashMultiset.create();

  Losses(Set<Loss> accepted, PrintWriter messages) {
    this.accepted = accepted;
    this.messages = messages;
  }

  void add(String name, Loss.Found loss) {
    found.add(loss.kind);
    messages.println(
        ClientCommand.printable(loss.kind.wireName() + ": " + name + ": " + loss.getMessage()));
  }

  boolean accepts(Loss kind) {
    return accepted.contains(kind);
  }

  /** Such as "3 encrypted, 1 policies"; empty text for none. */
  String summary() {
    return found.elementSet().stream()
        .sorted()
        .map(kind -> "%,d %s".formatted(found.count(kind), kind.wireName()))
        .collect(Collectors.joining(", "));
  }

  void requireAccepted(String outcome) throws CommandFailure {
    if (!accepted.containsAll(found.elementSet())) {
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
