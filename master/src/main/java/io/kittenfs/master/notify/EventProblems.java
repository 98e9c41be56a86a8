package io.kittenfs.master.notify;

import com.google.common.base.CharMatcher;
import io.kittenfs.api.ClusterProblem;
import io.kittenfs.http.LogText;

/** What {@code status} says about events. */
final class EventProblems {
  private static final String STUCK = "events-stuck";

  private EventProblems() {}

  private static String waiting(String bucket, String target) {
    return "The events of the bucket %s wait for the webhook %s".formatted(bucket, target);
  }

  static ClusterProblem stuck(String bucket, String target, String key, String why) {
    return new ClusterProblem(
        STUCK,
        waiting(bucket, target)
            + ", which did not take kv:"
            + LogText.visible(key)
            + ": "
            + CharMatcher.javaIsoControl().replaceFrom(why, '?'),
        "Start or mend that receiver within seven days; it then gets all that it has missed.");
  }

  static ClusterProblem unread(String bucket, String target, String why) {
    return new ClusterProblem(
        STUCK,
        "Some events of the bucket %s cannot be read for the webhook %s. %s"
            .formatted(bucket, target, why),
        "They follow when all objects can be read again.");
  }

  static ClusterProblem unset(String bucket, String target) {
    return new ClusterProblem(
        STUCK,
        waiting(bucket, target) + ", which the acting master does not know.",
        "Start all machines with `--webhook " + target + "=URL`, or remove the rule.");
  }

  static ClusterProblem lost(String bucket, String target) {
    return new ClusterProblem(
        "events-lost",
        "It is no longer known which events of the bucket %s the webhook %s lacks, so it gets none."
            .formatted(bucket, target),
        "Remove its rules and add them again, with `mc event` or the console. Then let the receiver compare the whole bucket.");
  }
}
