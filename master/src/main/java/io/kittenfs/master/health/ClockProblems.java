package io.kittenfs.master.health;

import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.membership.MemberFacts;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.cluster.ProblemType;
import io.kittenfs.model.history.ClockJump;
import io.kittenfs.model.history.Housekeeping;
import io.kittenfs.wire.cluster.DiskReport;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;

/** The problem of clocks that have jumped. */
final class ClockProblems {
  private ClockProblems() {}

  /** One problem for all workers, since a clock seldom jumps on only one of them. */
  static Optional<FoundProblem> of(ClusterFacts facts) {
    return facts.members().values().stream()
        .flatMap(ClockProblems::jump)
        .reduce(ClockJump::moreUrgentOf)
        .map(ClockProblems::describe);
  }

  private static Stream<ClockJump> jump(MemberFacts worker) {
    return Optional.ofNullable(worker.disk())
        .map(DiskReport::housekeeping)
        .map(Housekeeping::clockJump)
        .stream();
  }

  private static FoundProblem describe(ClockJump jump) {
    String remedy =
        "If the clock is wrong, set it. If it is right, run `kittenfs confirm-time` on each machine, with today's date.";
    if (jump.to().isAfter(jump.from())) {
      return new FoundProblem(
          ProblemType.CLOCK_WENT_AHEAD,
          FoundProblem.NO_SUBJECT,
          "The clock has jumped ahead by %,d days, or a machine was off for so long. Old versions and deleted objects stay for now."
              .formatted(Duration.between(jump.from(), jump.to()).toDays()),
          remedy);
    }
    String text =
        "The clock went back to %s, after a change that was dated %s."
            .formatted(
                jump.to().truncatedTo(ChronoUnit.SECONDS),
                jump.from().truncatedTo(ChronoUnit.SECONDS));
    return jump.settledAt() == null
        ? new FoundProblem(
            ProblemType.CLOCK_WENT_BACK,
            FoundProblem.NO_SUBJECT,
            text + " For now, no past time can be read, and old versions and deleted objects stay.",
            remedy)
        : new FoundProblem(
            ProblemType.CLOCK_JUMPED,
            FoundProblem.NO_SUBJECT,
            text
                + " The history has a gap for the objects that were changed while the clock was wrong.",
            "Check the time service. This notice ends after a week, or when you run `kittenfs confirm-time` on each machine, with today's date.");
  }
}
