package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.master.events.ClusterEvents;
import io.kittenfs.master.events.ClusterOverview;
import io.kittenfs.master.events.EventHistory;
import io.kittenfs.master.membership.ClusterFactsFixture;
import io.kittenfs.model.history.EarlyRemovals;
import io.kittenfs.model.history.Housekeeping;
import io.kittenfs.wire.cluster.DiskReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The events about what undo has given up on a disk. */
class DiskEventsTest {
  private static final Instant FIRST = Instant.parse("2026-03-01T12:00:00Z");

  private final FakeClock clock = new FakeClock();
  private final ClusterFactsFixture cluster = new ClusterFactsFixture(2);
  private final EventHistory history = new EventHistory(clock);
  private final ClusterEvents events =
      new ClusterEvents(ClusterOverview.of(cluster.facts(), 0), history);

  private void report(EarlyRemovals givenUp) {
    Housekeeping work = Housekeeping.UNKNOWN.with(givenUp);
    cluster.disk(
        1,
        new DiskReport(
            500, 900, false, 0, false, false, null, 0, false, null, false, 0, null, List.of(),
            work));
    events.reportChanges(ClusterOverview.of(cluster.facts(), 0));
  }

  private void reportGivenUp(int objects) {
    report(new EarlyRemovals(objects, 10L * objects, FIRST, FIRST.plusSeconds(objects)));
  }

  private void reportHealth() {
    report(null);
  }

  private List<String> texts(String type) {
    return history.after(0).stream()
        .filter(event -> event.type().equals(type))
        .map(EventHistory.Event::text)
        .toList();
  }

  @Test
  void whatUndoHasGivenUpIsReportedOnceAMinuteAtMost() {
    reportGivenUp(2);
    reportGivenUp(3);
    reportGivenUp(5);
    assertThat(texts("undo-given-up"))
        .singleElement()
        .asString()
        .contains(" 2 deleted", "(20 bytes)");
    for (int i = 0; i < 2; i++) {
      clock.move(Duration.ofMinutes(1));
      reportGivenUp(5);
    }
    assertThat(texts("undo-given-up"))
        .hasSize(2)
        .last()
        .asString()
        .startsWith(
            "Disk 1 has erased 5 deleted or replaced objects (50 bytes) from 2026-03-01T12:00:00Z to 2026-03-01T12:00:05Z");
  }

  @Test
  void aRestartOfTheWorkerHidesNothingThatItHasGivenUp() {
    reportGivenUp(2);
    reportGivenUp(7);
    reportHealth();
    reportHealth();
    assertThat(texts("undo-given-up")).hasSize(2).last().asString().contains(" 7 deleted");
  }
}
