package io.kittenfs.raft.ratis;

import io.kittenfs.raft.Consensus.Events;
import io.kittenfs.tasks.TaskQueue;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Reports from a queue whether this member leads, because Ratis holds locks during its
 * notifications. These may also arrive out of order, so each of them only triggers a check of the
 * current state.
 */
final class LeadershipNotices {
  private final TaskQueue queue;
  private final Supplier<OptionalLong> ledTerm;
  private final Events events;
  private final Runnable led;
  private OptionalLong announcedTerm = OptionalLong.empty();

  /**
   * @param queue closed together with this object
   * @param ledTerm the term in which this member leads and is ready to serve; empty while it does
   *     not lead
   * @param led called after it was reported that this member leads
   */
  LeadershipNotices(TaskQueue queue, Supplier<OptionalLong> ledTerm, Events events, Runnable led) {
    this.queue = queue;
    this.ledTerm = ledTerm;
    this.events = events;
    this.led = led;
  }

  /** Checks soon whether the leadership has changed. Returns at once. */
  void poll() {
    queue.execute(this::publish);
  }

  /** Runs a task between the notices; ignored after the end. */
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
      led.run();
    }
  }

  /** Reports the final state, and nothing more after this returns. Idempotent. */
  void close() {
    poll();
    queue.close();
  }
}
