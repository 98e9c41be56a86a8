package io.kittenfs.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Work that holds threads for long leaves some for other work. */
class ThreadShareTest {
  private final ExecutorService threads = Executors.newFixedThreadPool(4);
  private final ThreadShare share = new ThreadShare(threads, 2);
  private final AtomicInteger begun = new AtomicInteger();
  private final CountDownLatch end = new CountDownLatch(1);

  @AfterEach
  void stop() {
    end.countDown();
    threads.shutdownNow();
  }

  private void hold() {
    begun.incrementAndGet();
    try {
      end.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void moreOfItWaitsForItsTurnAndOtherWorkDoesNot() throws Exception {
    for (int i = 0; i < 100; i++) {
      share.execute(this::hold);
    }
    await().until(() -> begun.get() == 2);
    assertThat(threads.submit(begun::get).get()).isEqualTo(2);
    end.countDown();
    await().until(() -> begun.get() == 100);
  }

  @Test
  void whatIsNotTakenIsNotDoneLater() {
    threads.shutdown();
    assertThatThrownBy(() -> share.execute(begun::incrementAndGet))
        .isInstanceOf(RejectedExecutionException.class);
    assertThat(begun).hasValue(0);
  }
}
