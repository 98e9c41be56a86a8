package io.kittenfs.master.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.master.notify.source.EventSource;
import io.kittenfs.s3.events.S3Event;
import io.kittenfs.tasks.SystemScheduler;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Events that cannot be sent are a problem, whatever the cause. */
class EventSenderTest {
  @Test
  void anUnexpectedExceptionIsAProblem() {
    EventSource broken =
        new EventSource() {
          @Override
          public List<S3Event> read() {
            throw new ArithmeticException();
          }

          @Override
          public void markDone(int count) {}
        };
    try (EventSender sender =
        new EventSender(
            "scan", () -> json -> Optional.empty(), text -> {}, new SystemScheduler())) {
      sender.wake("inbox", 0, broken);

      await().until(() -> !sender.problems().isEmpty());

      assertThat(sender.problems().toString()).contains("inbox", "scan", "internal error");
    }
  }
}
