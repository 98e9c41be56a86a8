package io.kittenfs.master.notify;

import com.google.common.base.CharMatcher;
import io.kittenfs.http.LogText;
import io.kittenfs.master.notify.source.LostEvents;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.cluster.ProblemType;
import io.kittenfs.model.event.EventQueue;
import io.kittenfs.tls.CertificateEnd;
import io.kittenfs.wire.feed.ObjectChange;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Builds the problems that {@code kittenfs status} shows about the delivery of bucket events to
 * webhooks.
 */
final class EventProblems {
  private EventProblems() {}

  private static FoundProblem problem(
      ProblemType type, EventQueue queue, String text, String remedy) {
    return new FoundProblem(type, queue.target(), text, remedy).ofBucket(queue.bucket());
  }

  private static String waitingEventsSentence(EventQueue queue) {
    return "The events of the bucket %s wait for the webhook %s"
        .formatted(queue.bucket(), queue.target());
  }

  private static String dropCommand(EventQueue queue, String flags) {
    return "`kittenfs bucket drop-events %s --webhook %s%s`"
        .formatted(queue.bucket(), queue.target(), flags);
  }

  static FoundProblem stuck(EventQueue queue, ObjectChange change, String why) {
    return problem(
        ProblemType.EVENTS_STUCK,
        queue,
        "%s, which did not take kv:%s from %s: %s"
            .formatted(
                waitingEventsSentence(queue),
                LogText.onlyVisibleAscii(change.key()),
                change.happenedAt().truncatedTo(ChronoUnit.SECONDS),
                CharMatcher.javaIsoControl().replaceFrom(why, '?')),
        "Once that is mended, the receiver gets what it has missed. If nobody wants these events, run "
            + dropCommand(queue, "")
            + ".");
  }

  static FoundProblem unreadable(EventQueue queue, String why) {
    return problem(
        ProblemType.EVENTS_STUCK,
        queue,
        "Some events of the bucket %s cannot be read for the webhook %s. %s"
            .formatted(queue.bucket(), queue.target(), why),
        "They follow when all objects can be read again.");
  }

  static FoundProblem internalError(EventQueue queue) {
    return problem(
        ProblemType.EVENTS_STUCK,
        queue,
        waitingEventsSentence(queue) + ", because sending them fails with an internal error.",
        "The log of the server has the error. Please report it.");
  }

  static FoundProblem webhookNotConfigured(EventQueue queue) {
    return problem(
        ProblemType.EVENTS_STUCK,
        queue,
        "The events of the bucket %s cannot be sent, because the store was started without the webhook %s."
            .formatted(queue.bucket(), queue.target()),
        "Start all machines with `--webhook %s=URL`. If nobody wants these events, remove any rule for that webhook, and run %s."
            .formatted(queue.target(), dropCommand(queue, "")));
  }

  static FoundProblem lost(EventQueue queue, LostEvents lost) {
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
          "%s may have missed events of the bucket %s from before an upgrade."
              .formatted(subject, queue.bucket()));
    }
    return problem(
        ProblemType.EVENTS_LOST,
        queue,
        String.join(" ", sentences) + " Later events are sent.",
        "Let the receiver compare its data with the bucket. Then end this notice with "
            + dropCommand(queue, " --only-notice")
            + ".");
  }

  /**
   * The error message for an attempt to remove an event rule while events wait in the feed, from
   * which that rule selects them.
   */
  static String ruleStillNeededMessage(EventQueue queue) {
    return "%s. Some are from before the upgrade, and need their rule. Let the receiver take them, or run %s. The rule was not changed."
        .formatted(waitingEventsSentence(queue), dropCommand(queue, ""));
  }

  static FoundProblem certificateEnds(String webhook, CertificateEnd end) {
    return new FoundProblem(
        ProblemType.CERTIFICATE_ENDS,
        "webhook " + webhook + " " + end,
        "The certificate %s of the webhook %s ends at %s. Then it gets no more events."
            .formatted(end.name(), webhook, end.endsAt().truncatedTo(ChronoUnit.SECONDS)),
        "Renew it at that receiver. This problem ends when an event meets the new certificate.");
  }
}
