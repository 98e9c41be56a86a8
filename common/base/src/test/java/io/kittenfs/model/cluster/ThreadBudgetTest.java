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
            ThreadBudget.THREADS_FOR_CLIENT_BODIES
                + ThreadBudget.THREADS_FOR_NODE_BODIES
                + ThreadBudget.THREADS_FOR_FORWARDING
                + ThreadBudget.THREADS_FOR_LISTS
                + ThreadBudget.THREADS_WAITING_TO_LIST
                + ThreadBudget.THREADS_FOR_FROZEN_SLOTS
                + ThreadBudget.THREADS_FOR_QUOTA_CHECKS
                + ThreadBudget.THREADS_FOR_REPLICATION
                + ThreadBudget.THREADS_FOR_MISSING_FILES
                + ThreadBudget.THREADS_FOR_PASSWORDS
                + LEFT)
        .isLessThanOrEqualTo(ThreadBudget.ALL_REQUEST_THREADS);
  }

  @Test
  void theMasterHasThemToo() {
    assertThat(
            ThreadBudget.THREADS_FOR_CLIENT_BODIES
                + ThreadBudget.THREADS_FOR_FORWARDING
                + ThreadBudget.THREADS_FOR_LISTS
                + ThreadBudget.THREADS_WAITING_TO_LIST
                + ThreadBudget.THREADS_FOR_FEEDS
                + ThreadBudget.THREADS_FOR_PASSWORDS
                + LEFT)
        .isLessThanOrEqualTo(ThreadBudget.ALL_REQUEST_THREADS);
  }

  @Test
  void pagesForOthersLeaveThreadsForTheStepsOfMoves() {
    assertThat(ThreadBudget.THREADS_FOR_LIST_PAGES).isLessThan(LEFT);
  }

  @Test
  void aWorkerThatDoesNotAnswerLeavesRoomForTheOthers() {
    assertThat(ThreadBudget.THREADS_PER_UNREACHABLE_WORKER)
        .isLessThan(ThreadBudget.THREADS_FOR_ALL_UNREACHABLE_WORKERS);
    assertThat(ThreadBudget.THREADS_FOR_ALL_UNREACHABLE_WORKERS)
        .isLessThan(ThreadBudget.THREADS_FOR_FORWARDING);
  }
}
