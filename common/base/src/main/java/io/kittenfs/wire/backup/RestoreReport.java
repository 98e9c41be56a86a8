package io.kittenfs.wire.backup;

import java.util.List;
import java.util.stream.Stream;

/**
 * The answer to {@code POST /settings:restore}. Names each token and rule, unless the cluster had
 * it already.
 *
 * @param needsForce not restored, because the cluster is in use
 * @param leftOut not restored, because the cluster has changed them since; each with the reason
 */
public record RestoreReport(
    List<String> restored, List<String> needsForce, List<String> leftOut, List<Failure> failed) {
  /** A copy of this report with one more item that was left out. */
  public RestoreReport leavingOut(String item) {
    return new RestoreReport(restored, needsForce, concat(leftOut, List.of(item)), failed);
  }

  /**
   * A copy of this report with further failures. If the restore may not change the cluster, they
   * are listed as needing force instead.
   */
  public RestoreReport with(List<Failure> moreFailures, boolean mayChangeCluster) {
    return mayChangeCluster
        ? new RestoreReport(restored, needsForce, leftOut, concat(failed, moreFailures))
        : new RestoreReport(
            restored,
            concat(needsForce, moreFailures.stream().map(Failure::name).toList()),
            leftOut,
            failed);
  }

  /** Something that the cluster has refused. */
  public record Failure(String name, String detail) {}

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
