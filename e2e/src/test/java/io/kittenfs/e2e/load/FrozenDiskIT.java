package io.kittenfs.e2e.load;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.io.Closer;
import io.kittenfs.e2e.torture.Disk;
import io.kittenfs.fixture.Effort;
import io.kittenfs.fixture.GenerousWaits;
import io.kittenfs.simulation.clients.Clients;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** With three copies and 200 uploading clients, a frozen disk leaves the other two serving. */
class FrozenDiskIT {
  /** The pause that {@code docs/consistency.md} allows. */
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private static final String VALUE = "v".repeat(200_000);

  private final AtomicInteger uploads = new AtomicInteger();
  private final AtomicInteger rounds = new AtomicInteger();

  @TempDir private Path directory;

  /**
   * Clients rest longer after a slow upload. At a fixed rate, they would overload a slow processor,
   * and the store would refuse requests without any frozen disk.
   */
  private static long restNanos(long workedNanos) {
    return Math.min(SECONDS.toNanos(4) + 50 * workedNanos, SECONDS.toNanos(30));
  }

  /** Its failures do not matter: the test's own requests show whether the store serves. */
  private void upload(Server server, int client) {
    try {
      if (server.root().basic("PUT", "/kv/load/" + client, VALUE).status() < 300) {
        uploads.incrementAndGet();
      }
    } catch (UncheckedIOException e) {
      // The frozen disk has kept this upload until the client gave up.
    }
  }

  @ParameterizedTest
  @EnumSource
  void eachInTurn(ThreeCopies.Layout layout) throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"), "needs root, to mount file systems");
    try (Closer closer = Closer.create()) {
      List<Disk> disks = new ArrayList<>();
      for (String name : List.of("a", "b", "c")) {
        disks.add(Disk.create(directory, name));
        closer.register(disks.get(disks.size() - 1)::close);
      }
      try (ThreeCopies store =
              new ThreeCopies(layout, directory, disks.stream().map(Disk::data).toList());
          Clients clients = new Clients(FrozenDiskIT::restNanos)) {
        store.launch();
        store.awaitHealth();
        for (int i = 0; i < 200; i++) {
          int client = i;
          clients.repeat(
              "uploader " + i,
              () -> upload(store.servers().get(client % store.servers().size()), client));
          if (client % 5 == 4) {
            clients.until("the first uploads", GenerousWaits.TIMEOUT, () -> uploads.get() > client);
          }
        }
        for (Disk disk : disks) {
          int before = uploads.get();
          clients.until(
              "steady uploads", GenerousWaits.TIMEOUT, () -> uploads.get() > before + 400);
          freeze(disk, store, clients);
          store.awaitHealth();
        }
        clients.stop();
      }
    }
  }

  private void freeze(Disk disk, ThreeCopies store, Clients clients) throws IOException {
    disk.run("fsfreeze", "--freeze");
    long start = System.nanoTime();
    Duration length = PAUSE.plusSeconds(Math.min(50, Effort.times(10)));
    try {
      clients.until(
          "the end of the freeze",
          GenerousWaits.TIMEOUT.plus(length),
          () -> {
            if (System.nanoTime() - start > PAUSE.toNanos()) {
              store
                  .servers()
                  .forEach(it -> EveryKind.send(it.root(), "bucket-" + rounds.incrementAndGet()));
            }
            return System.nanoTime() - start > length.toNanos();
          });
    } finally {
      disk.run("fsfreeze", "--unfreeze");
    }
  }
}
