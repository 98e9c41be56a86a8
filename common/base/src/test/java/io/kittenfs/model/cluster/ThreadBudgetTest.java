package io.kittenfs.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The limits for threads that the package io.kittenfs.http.server describes. */
class ThreadBudgetTest {
  /** For requests that nothing else may delay: those that other nodes wait for. */
  private static final int LEFT = 48;

  @Test
  void everyWorkerHasThreadsLeftForWhatOthersWaitFor() {
    assertThat(
            ThreadBudget.CLIENT_BODIES
                + ThreadBudget.NODE_BODIES
                + ThreadBudget.FORWARDING
                + ThreadBudget.LISTS
                + ThreadBudget.WAITING_LISTS
                + ThreadBudget.FROZEN_SLOTS
                + ThreadBudget.QUOTA_CHECKS
                + ThreadBudget.REPLICATION
                + ThreadBudget.MISSING_FILES
                + LEFT)
        .isLessThanOrEqualTo(ThreadBudget.REQUESTS);
  }

  @Test
  void theMasterHasThemToo() {
    assertThat(
            ThreadBudget.CLIENT_BODIES
                + ThreadBudget.FORWARDING
                + ThreadBudget.LISTS
                + ThreadBudget.WAITING_LISTS
                + ThreadBudget.FEEDS
                + LEFT)
        .isLessThanOrEqualTo(ThreadBudget.REQUESTS);
  }

  @Test
  void pagesForOthersLeaveThreadsForTheStepsOfMoves() {
    assertThat(ThreadBudget.PAGES).isLessThan(LEFT);
  }

  @Test
  void aWorkerThatDoesNotAnswerLeavesRoomForTheOthers() {
    assertThat(ThreadBudget.UNREACHABLE_WORKER).isLessThan(ThreadBudget.UNREACHABLE_WORKERS);
    assertThat(ThreadBudget.UNREACHABLE_WORKERS).isLessThan(ThreadBudget.FORWARDING);
  }
}
