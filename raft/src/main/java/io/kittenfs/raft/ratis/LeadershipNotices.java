package io.kittenfs.raft.ratis;

import io.kittenfs.raft.Consensus.Events;
import io.kittenfs.tasks.TaskQueue;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Reports when this member begins or stops to lead. The reports run on a task queue, because Ratis
 * holds locks during its own notifications. Those notifications may also arrive out of order, so
 * each of them only triggers a check of the current state.
 */
final class LeadershipNotices {
  private final TaskQueue queue;
  private final Supplier<OptionalLong> ledTerm;
  private final Events events;
  private final Runnable onBecomingLeader;
  private OptionalLong announcedTerm = OptionalLong.empty();

  /**
   * @param queue closed together with this object
   * @param ledTerm the term in which this member leads and is ready to serve; empty while it does
   *     not lead
   * @param onBecomingLeader called after it was reported that this member leads
   */
  LeadershipNotices(
      TaskQueue queue, Supplier<OptionalLong> ledTerm, Events events, Runnable onBecomingLeader) {
    this.queue = queue;
    this.ledTerm = ledTerm;
    this.events = events;
    this.onBecomingLeader = onBecomingLeader;
  }

  /** Checks soon whether the leadership has changed. Returns at once. */
  void poll() {
    queue.execute(this::publish);
  }

  /**
   * Runs a task on the queue that reports changes of leadership, so never at the same time as a
   * report. Ignored once this object is closed.
   */
  void execute(Runnable task) {
    queue.execute(task);
  }

  private void publish() {
    OptionalLong now = ledTerm.get();
    if (now.equals(announcedTerm)) {
      return;
    }
    if (announcedTerm.isPresent()) {
      events.following();
    }
    announcedTerm = now;
    if (now.isPresent()) {
      events.leading(now.getAsLong());
      onBecomingLeader.run();
    }
  }

  /** Reports the final state, and nothing more after this returns. Idempotent. */
  void close() {
    poll();
    queue.close();
  }
}
