package io.kittenfs.master.notify;

import com.google.common.base.CharMatcher;
import io.kittenfs.api.ClusterProblem;
import io.kittenfs.http.LogText;
import io.kittenfs.model.EventQueue;
import io.kittenfs.wire.ObjectChange;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What {@code status} says about events. */
final class EventProblems {
  private static final String STUCK = "events-stuck";

  private EventProblems() {}

  private static String waiting(EventQueue queue) {
    return "The events of the bucket %s wait for the webhook %s"
        .formatted(queue.bucket(), queue.target());
  }

  private static String dropCommand(EventQueue queue, String flags) {
    return "`kittenfs bucket drop-events %s --webhook %s%s`"
        .formatted(queue.bucket(), queue.target(), flags);
  }

  static ClusterProblem stuck(EventQueue queue, ObjectChange change, String why) {
    return new ClusterProblem(
        STUCK,
        "%s, which did not take kv:%s from %s: %s"
            .formatted(
                waiting(queue),
                LogText.visible(change.key()),
                change.happenedAt().truncatedTo(ChronoUnit.SECONDS),
                CharMatcher.javaIsoControl().replaceFrom(why, '?')),
        "Start or mend that receiver; it then gets what it has missed. If nobody wants these events, run "
            + dropCommand(queue, "")
            + ".");
  }

  static ClusterProblem unread(EventQueue queue, String why) {
    return new ClusterProblem(
        STUCK,
        "Some events of the bucket %s cannot be read for the webhook %s. %s"
            .formatted(queue.bucket(), queue.target(), why),
        "They follow when all objects can be read again.");
  }

  static ClusterProblem unset(EventQueue queue) {
    return new ClusterProblem(
        STUCK,
        waiting(queue) + ", which the acting master does not know.",
        "Start all machines with `--webhook %s=URL`. Or remove the rule, and run %s."
            .formatted(queue.target(), dropCommand(queue, "")));
  }

  static ClusterProblem lost(EventQueue queue, LostEvents lost) {
    List<String> sentences = new ArrayList<>();
    String subject = "The webhook " + queue.target();
    if (lost.count() > 0) {
      sentences.add(
          String.format(
              Locale.ROOT,
              "%s has missed up to %,d events of the bucket %s, from %s to %s, because too many were waiting.",
              subject,
              lost.count(),
              queue.bucket(),
              lost.first().truncatedTo(ChronoUnit.SECONDS),
              lost.last().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1)));
    }
    if (lost.hasUnknown()) {
      sentences.add(
          "%s may have missed events of the bucket %s from before the upgrade to 1.3."
              .formatted(subject, queue.bucket()));
    }
    return new ClusterProblem(
        "events-lost",
        String.join(" ", sentences) + " Later events are sent.",
        "Let the receiver compare its data with the bucket. Then end this notice with "
            + dropCommand(queue, " --only-notice")
            + ".");
  }
}
