package io.kittenfs.master.health;

import io.kittenfs.api.ClusterProblem;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.membership.MemberFacts;
import io.kittenfs.model.ClockJump;
import io.kittenfs.model.Housekeeping;
import io.kittenfs.wire.DiskSpace;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;

/** The problem of clocks that have gone back behind the history of a store. */
public final class ClockProblems {
  private ClockProblems() {}

  /** One for all workers, since a clock seldom jumps on only one of them. */
  public static Optional<ClusterProblem> of(ClusterFacts facts) {
    return facts.members().values().stream()
        .flatMap(ClockProblems::jump)
        .reduce(ClockJump::orWorse)
        .map(ClockProblems::describe);
  }

  private static Stream<ClockJump> jump(MemberFacts worker) {
    return Optional.ofNullable(worker.disk())
        .map(DiskSpace::housekeeping)
        .map(Housekeeping::clockJump)
        .stream();
  }

  private static ClusterProblem describe(ClockJump jump) {
    String text =
        "The clock went back from %s to %s."
            .formatted(
                jump.from().truncatedTo(ChronoUnit.SECONDS),
                jump.to().truncatedTo(ChronoUnit.SECONDS));
    return jump.settledAt() == null
        ? new ClusterProblem(
            "clock-went-back",
            text
                + " Until one of these times proves right, no past time can be read, and no old version or deleted object is removed.",
            "If the clock is wrong now, set it. If it is right, run `kittenfs confirm-time` on each machine, with today's date.")
        : new ClusterProblem(
            "clock-jumped",
            text + " For the objects that were changed while it was wrong, the history has a gap.",
            "Check the time service. This notice ends after a week, or when you run `kittenfs confirm-time` on each machine, with today's date.");
  }
}
