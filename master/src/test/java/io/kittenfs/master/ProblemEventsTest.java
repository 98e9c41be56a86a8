package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.master.events.EventHistory;
import io.kittenfs.master.events.ProblemEvents;
import io.kittenfs.master.health.ProblemList;
import io.kittenfs.model.cluster.FoundProblem;
import io.kittenfs.model.cluster.ProblemType;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The differences between lists of problems become events, without a flood. */
class ProblemEventsTest {
  private final EventHistory history = new EventHistory(new FakeClock());
  private Duration time = Duration.ZERO;
  private final ProblemEvents events = new ProblemEvents(history, () -> time.toNanos());

  private static FoundProblem problem(ProblemType type, String subject, String text) {
    return new FoundProblem(type, subject, text, "Mend it.");
  }

  private static FoundProblem failed(String subject, String text) {
    return problem(ProblemType.DISK_FAILED, subject, text);
  }

  private void observe(FoundProblem... problems) {
    ProblemList.Builder list = new ProblemList.Builder();
    Stream.of(problems).forEach(list::add);
    events.observe(list.build());
  }

  private List<String> types() {
    return history.after(0).stream().map(EventHistory.Event::type).toList();
  }

  @Test
  void aProblemIsAnEventEachTimeItBeginsOrEnds() {
    observe(failed("one", "Disk 1 failed."));
    observe(failed("one", "Disk 1 failed."), failed("two", "Disk 2 failed."));
    observe(failed("two", "Disk 2 failed."));
    observe(failed("one", "Disk 1 failed."), failed("two", "Disk 2 failed."));

    assertThat(history.after(0))
        .map(event -> event.type() + " " + event.level() + " " + event.text())
        .containsExactly(
            "disk-failed WARN Disk 1 failed.",
            "disk-failed WARN Disk 2 failed.",
            "disk-failed-ended INFO This problem has ended: Disk 1 failed.",
            "disk-failed WARN Disk 1 failed.");
  }

  @Test
  void otherWordsAreAnEventButOtherNumbersAreNot() {
    Stream.of("1,200 left.", "9.5 left.", "3 left, and full.", "4 left.")
        .forEach(text -> observe(failed("one", text)));

    assertThat(history.after(0))
        .map(EventHistory.Event::text)
        .containsExactly("1,200 left.", "3 left, and full.");
  }

  @Test
  void aTextThatKeepsChangingGetsFiveEvents() {
    IntStream.range(1, 50).forEach(length -> observe(failed("one", "x".repeat(length))));

    assertThat(types()).hasSize(5);
  }

  @Test
  void manyBucketsGetTwentyEventsAndAsManyEnds() {
    FoundProblem[] many =
        IntStream.range(0, 500)
            .mapToObj(it -> problem(ProblemType.PUBLIC_UPLOADS, "", "Open.").ofBucket("b" + it))
            .toArray(FoundProblem[]::new);
    observe(many);
    observe(many);
    observe();

    assertThat(history.after(0)).hasSize(40).allMatch(event -> event.prefix().isPresent());
  }

  @Test
  void aProblemThatCannotBeCheckedDoesNotEnd() {
    observe(failed("one", "Failed."), failed("two", "Failed."));
    ProblemList.Builder list = new ProblemList.Builder();
    list.markUnchecked(ProblemType.DISK_FAILED, "one");
    events.observe(list.build());
    events.observe(ProblemList.PROBLEMS_OF_CLOSED_STORE);
    observe(failed("one", "Failed."));

    assertThat(types())
        .containsExactly(
            "disk-failed",
            "disk-failed",
            "disk-failed-ended",
            "master-closed",
            "master-closed-ended");
  }

  @Test
  void aNormalStartIsNoEvent() {
    FoundProblem starting = problem(ProblemType.NOT_READY, "", "Starting.");
    observe(starting);
    time = Duration.ofSeconds(9);
    observe(starting);
    observe();

    assertThat(types()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "DISK_NEARLY_FULL, disk-has-space",
    "CLOCK_APART, clock-agrees",
    "COPIES_DIFFER, copies-agree",
    "COPIES_MISSING, copies-complete"
  })
  void theEndsOfEarlierReleasesKeepTheirTypes(ProblemType type, String end) {
    observe(problem(type, "", "Wrong."));
    time = Duration.ofSeconds(10);
    observe(problem(type, "", "Wrong."));
    observe();

    assertThat(types()).containsExactly(type.wireName(), end);
  }

  @Test
  void aFirstStartIsAWarningOnlyIfItLasts() {
    FoundProblem starting = problem(ProblemType.NOT_READY, "", "The store is starting: no disk.");
    for (int minutes : List.of(0, 1, 4, 5)) {
      time = Duration.ofMinutes(minutes);
      observe(starting);
    }

    assertThat(history.after(0))
        .map(EventHistory.Event::level)
        .containsExactly(EventHistory.Level.INFO, EventHistory.Level.WARN);
  }
}
