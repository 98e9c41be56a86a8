package io.kittenfs.model.cluster;

import io.kittenfs.api.ClusterProblem;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * A problem that a check has found. Immutable.
 *
 * @param subject what has the problem, such as a worker. With the type and the prefix, it
 *     identifies the problem while its text changes
 * @param text what is wrong
 * @param remedy what to do, with commands in backticks
 * @param planned whether it is work that an operator has started
 * @param secondary whether another problem is its cause, and has the remedy
 * @param prefix of the keys that its readers must be allowed to read; empty if all may see it
 */
@RecordBuilder
public record FoundProblem(
    ProblemType type,
    String subject,
    String text,
    String remedy,
    boolean planned,
    boolean secondary,
    Optional<String> prefix)
    implements FoundProblemBuilder.With {
  /**
   * The empty subject, for a problem that concerns the whole store or a whole bucket and so occurs
   * at most once there.
   */
  public static final String NO_SUBJECT = "";

  /** A problem that is not planned, and that all readers may see. */
  public FoundProblem(ProblemType type, String subject, String text, String remedy) {
    this(type, subject, text, remedy, false, false, Optional.empty());
  }

  /** A copy of this problem that is visible only to the readers of this bucket. */
  public FoundProblem ofBucket(String bucket) {
    return forReadersOf(bucket + "/");
  }

  /** A copy of this problem that is visible only to the readers of all keys with this prefix. */
  public FoundProblem forReadersOf(String keyPrefix) {
    return withPrefix(Optional.of(keyPrefix));
  }

  /** This problem as the routes return it. */
  public ClusterProblem toApi() {
    return new ClusterProblem(type.wireName(), text, remedy, planned, secondary);
  }
}
