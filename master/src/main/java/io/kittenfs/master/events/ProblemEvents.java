package io.kittenfs.master.events;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.kittenfs.master.health.ProblemList;
import io.kittenfs.master.health.Readiness;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.cluster.ProblemType;
import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares each list of problems with the previous ones, and writes an event and a line of the log
 * when a problem begins, gets another wording, or ends. Not thread-safe.
 */
public final class ProblemEvents {
  private static final Logger LOGGER = LoggerFactory.getLogger(ProblemEvents.class);

  /**
   * How long a problem that is normal for a few seconds must last before it gets an event. This is
   * longer than a normal start, stop or election.
   */
  private static final Duration MIN_DURATION_TO_REPORT = Duration.ofSeconds(10);

  /**
   * The maximum number of events for one ongoing problem. Each new wording causes an event, and the
   * text may name a key or an error that keeps changing.
   */
  private static final int MAX_WORDINGS = 5;

  /** How long a new store may wait for its machines before that is a warning. */
  private static final Duration NORMAL_FIRST_START = Duration.ofMinutes(5);

  private static final Pattern NUMBER = Pattern.compile("[0-9]([0-9,.]*[0-9])?");

  private final EventHistory history;
  private final LongSupplier nanoTime;
  private final Map<ProblemKey, OngoingProblem> ongoing = new LinkedHashMap<>();

  private record ProblemKey(ProblemType type, String subject, Optional<String> prefix) {}

  private static final class OngoingProblem {
    final long firstSeenNanos;
    final boolean beganAsFirstStart;

    /**
     * The wordings that the problem has had since it first qualified for an event. Numbers are
     * removed, so a changed count is not a new wording.
     */
    final Set<String> wordings = new HashSet<>();

    /** The problem as in its last event; null if it has had no event. */
    FoundProblem reported;

    FoundProblem latest;

    OngoingProblem(long firstSeenNanos, FoundProblem first) {
      this.firstSeenNanos = firstSeenNanos;
      this.beganAsFirstStart = Readiness.isFirstStart(first);
    }

    boolean isExpected(long nowNanos) {
      return latest.planned()
          || (beganAsFirstStart && nowNanos - firstSeenNanos < NORMAL_FIRST_START.toNanos());
    }
  }

  /**
   * @param nanoTime a steady clock, as {@link System#nanoTime}
   */
  public ProblemEvents(EventHistory history, LongSupplier nanoTime) {
    this.history = history;
    this.nanoTime = nanoTime;
  }

  /** Reports what has changed since the last call. */
  public void observe(ProblemList list) {
    Map<ProblemKey, FoundProblem> present = new LinkedHashMap<>();
    list.found()
        .forEach(
            it -> present.putIfAbsent(new ProblemKey(it.type(), it.subject(), it.prefix()), it));
    for (Iterator<ProblemKey> all = ongoing.keySet().iterator(); all.hasNext(); ) {
      ProblemKey identity = all.next();
      OngoingProblem state = ongoing.get(identity);
      if (!present.containsKey(identity) && !list.couldNotCheck(state.latest)) {
        Optional.ofNullable(state.reported).ifPresent(this::reportEnd);
        all.remove();
      }
    }
    long now = nanoTime.getAsLong();
    Multiset<ProblemType> ofBuckets = HashMultiset.create();
    present.forEach((identity, problem) -> {
      OngoingProblem state =
          ongoing.computeIfAbsent(identity, first -> new OngoingProblem(now, problem));
      state.latest = problem;
      // Thousands of buckets with one problem would displace all other events.
      if (recordWordingIfNewAndDue(state, now)
          && (problem.prefix().isEmpty()
              || ofBuckets.add(problem.type(), 1) < ProblemList.MAX_BUCKETS)) {
        state.reported = problem;
        report(problem, state.isExpected(now));
      }
    });
  }

  /**
   * Records the latest text. Returns whether the problem is due for an event, and the text differs
   * from the earlier ones in more than numbers.
   */
  private static boolean recordWordingIfNewAndDue(OngoingProblem state, long nowNanos) {
    FoundProblem problem = state.latest;
    return (!problem.type().mayBeTransient()
            || nowNanos - state.firstSeenNanos >= MIN_DURATION_TO_REPORT.toNanos())
        && state.wordings.size() < MAX_WORDINGS
        && state.wordings.add(
            state.isExpected(nowNanos) + NUMBER.matcher(problem.text()).replaceAll(""));
  }

  private void report(FoundProblem problem, boolean isExpected) {
    boolean needsPerson = !problem.type().isWarning() && !isExpected;
    if (needsPerson) {
      LOGGER.warn("{} {}", problem.text(), problem.remedy());
    } else {
      LOGGER.info("{} {}", problem.text(), problem.remedy());
    }
    history.add(
        problem.type().wireName(),
        needsPerson ? EventHistory.Level.WARN : EventHistory.Level.INFO,
        problem.text(),
        problem.prefix());
  }

  private void reportEnd(FoundProblem problem) {
    String text = "This problem has ended: " + problem.text();
    LOGGER.info("{}", text);
    history.add(typeOfEnd(problem.type()), EventHistory.Level.INFO, text, problem.prefix());
  }

  /**
   * Returns the type of the event that reports the end of a problem. Four types have special names,
   * which the manual promises.
   */
  private static String typeOfEnd(ProblemType type) {
    return switch (type) {
      case DISK_NEARLY_FULL -> "disk-has-space";
      case CLOCK_APART -> "clock-agrees";
      case COPIES_DIFFER -> "copies-agree";
      case COPIES_MISSING -> "copies-complete";
      default -> type.wireName() + "-ended";
    };
  }
}
