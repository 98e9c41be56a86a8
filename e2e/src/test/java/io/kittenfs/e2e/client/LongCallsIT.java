package io.kittenfs.e2e.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kittenfs.api.Change;
import io.kittenfs.client.Body;
import io.kittenfs.client.KittenClient;
import io.kittenfs.client.KittenClientException;
import io.kittenfs.client.Lock;
import io.kittenfs.client.Value;
import io.kittenfs.client.Watch;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transfers, watches and waits for locks, through nginx. */
class LongCallsIT {
  private static final Duration HOUR = Duration.ofHours(1);
  @AutoClose private static ProxiedStore store;
  @AutoClose private final KittenClient client = store.client(1).build();

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    store = new ProxiedStore(directory);
  }

  /**
   * Takes 35 seconds, of which a node would allow 30 in silence. nginx's idle timeout is the pace.
   */
  @Test
  void aSlowStreamIsNotCutOff() {
    InputStream slow =
        new ByteArrayInputStream(new byte[34]) {
          @Override
          public synchronized long transferTo(OutputStream out) throws IOException {
            while (available() > 0) {
              store.nginx.awaitIdleTimeout();
              out.write(read());
            }
            return count;
          }
        };
    try (KittenClient limited = store.client(1).timeout(Duration.ofSeconds(10)).build()) {
      assertThat(limited.put("slow", Body.of(slow)).size()).isEqualTo(34);
    }
  }

  @Test
  void aRefusalStaysCertainAfterAnIdleTime() throws IOException {
    assertThat(client.tryLock("taken", HOUR)).isPresent();
    store.nginx.awaitIdleTimeout();
    assertThat(client.tryLock("taken", HOUR)).isEmpty();
  }

  @Test
  void anOpenValueEndsWithAnInterruptOrItsClient() {
    store.direct.put("large", Body.of(new byte[24 << 20]));
    Value first = client.get("large").orElseThrow();
    Value second = client.get("large").orElseThrow();
    Thread.currentThread().interrupt();
    assertThatThrownBy(first::bytes)
        .isInstanceOf(KittenClientException.class)
        .hasMessageContaining("interrupted");
    assertThat(Thread.interrupted()).isTrue();
    client.close();
    assertThatThrownBy(second::bytes)
        .isInstanceOf(KittenClientException.class)
        .hasMessageContaining("closed");
  }

  @Test
  void theLimitOfTheProxyIsNamed() {
    assertThatThrownBy(() -> client.put("beyond", Body.of(new byte[2 << 20])))
        .hasMessageContaining("Raise its limit")
        .hasMessageNotContaining("<html>");
  }

  @Test
  void aWatchGoesOnAfterRestartsOfTheServerAndTheProgram() throws IOException {
    String cursor;
    try (KittenClient hasty = store.client(1).attempts(1).build();
        Watch watch = hasty.watch("watched/", "now")) {
      store.stop();
      CompletableFuture<Change> next = CompletableFuture.supplyAsync(watch::next);
      store.start();
      client.put("watched/one", Body.of(""));
      assertThat(next.join().key()).isEqualTo("watched/one");
      cursor = watch.cursor();
    }
    client.put("watched/two", Body.of(""));
    try (Watch watch = client.watch("watched/", cursor)) {
      await().until(() -> watch.next().key().equals("watched/two"));
    }
  }

  @Test
  void aClosedWatchEndsQuietly() {
    Watch watch = client.watch("quiet/", "now");
    CompletableFuture<Boolean> hasNext = CompletableFuture.supplyAsync(watch::hasNext);
    watch.close();
    assertThat(hasNext.join()).isFalse();
    assertThat(client.get("quiet/key")).isEmpty();
  }

  @Test
  void aClosedWatchReturnsNoChangeThatItHasRead() {
    Watch watch = client.watch("read/", "now");
    client.put("read/key", Body.of(""));
    assertThat(watch.hasNext()).isTrue();
    watch.close();
    assertThatThrownBy(() -> watch.poll(Duration.ZERO)).hasMessageContaining("closed");
  }

  @Test
  void aWaitForALockEndsWithItsReleaseItsExpiryOrTheTime() {
    Lock first = client.tryLock("lock", HOUR).orElseThrow();
    CompletableFuture<Optional<Lock>> second =
        CompletableFuture.supplyAsync(() -> client.tryLock("lock", Duration.ofSeconds(1), HOUR));
    assertThat(client.tryLock("lock", HOUR, Duration.ofMillis(300))).isEmpty();
    first.close();
    assertThat(second.join()).isPresent();
    assertThat(client.tryLock("lock", HOUR, HOUR)).isPresent();
  }
}
