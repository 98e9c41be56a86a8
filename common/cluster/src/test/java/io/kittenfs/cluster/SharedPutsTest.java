package io.kittenfs.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.WriteReceipt;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** When puts do not share a request. {@code SharedPutsIT} tests those that do. */
class SharedPutsTest extends ClusterClientFixture {

  /** A leader of the previous release would ignore their digests, and shorten their results. */
  @Test
  void untilTheClusterIsKnownToBeUpgraded() {
    int count = 20;
    Phaser round = new Phaser(count);
    StandInWorker.Way afterAllHaveArrived =
        exchange -> {
          round.arriveAndAwaitAdvance();
          StandInWorker.owner().answer(exchange);
        };
    try (StandInWorker worker = new StandInWorker(afterAllHaveArrived)) {
      maps.learn(map(1, worker.address()));
      RoutedKeys keys = new RoutedKeys(client);

      // The answers of one round make the client expect the puts of the next.
      for (int i = 0; i < 3; i++) {
        List<CompletableFuture<Optional<WriteReceipt>>> puts =
            Stream.generate(() -> keys.tryPut(KEY, PutOptions.ofType("text/plain"), new byte[1]))
                .limit(count)
                .toList();
        assertThat(puts).allMatch(put -> put.join().isPresent());
      }

      assertThat(worker.requests).hasSize(3 * count).containsOnly("PUT " + CLUSTER);
    }
  }
}
