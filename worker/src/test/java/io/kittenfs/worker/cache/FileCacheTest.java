package io.kittenfs.worker.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.files.SpaceGuard;
import io.kittenfs.http.NonBlockingChannel;
import io.kittenfs.http.request.ByteRange;
import io.kittenfs.keys.InMemoryKeys;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.model.Key;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.wire.cluster.CacheStats;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the cache fetches and keeps, and how much of the disk it takes. */
class FileCacheTest {
  private static final int SIZE = 300_000;
  private static final int CAPACITY = 20;
  private static final long MAX_BYTES = CAPACITY * (SIZE + 2048L);
  private static final long MIN_FREE = 1_000_000;

  private final InMemoryKeys owner = new InMemoryKeys(InstantSource.system());
  private final SkippingScheduler scheduler = new SkippingScheduler();
  private final AtomicLong disk = new AtomicLong(1L << 40);
  private final SpaceGuard space = new SpaceGuard(() -> disk.get() - bytesOnDisk(), MIN_FREE);
  @TempDir private Path directory;
  private FileCache cache;

  /** Real threads, with a clock that a test moves ahead. */
  private static final class SkippingScheduler implements Scheduler {
    private final Scheduler real = new SystemScheduler();
    private final AtomicLong ahead = new AtomicLong();

    @Override
    public long nanoTime() {
      return real.nanoTime() + ahead.get();
    }

    @Override
    public Timer after(Duration delay, Runnable action) {
      return real.after(delay, action);
    }

    @Override
    public Executor threads(String name) {
      return real.threads(name);
    }

    @Override
    public boolean await(CompletableFuture<?> event, Duration atMost) throws InterruptedException {
      return real.await(event, atMost);
    }
  }

  @BeforeEach
  void start() {
    cache = new FileCache(directory, MAX_BYTES, owner, space, scheduler, new Random(1));
  }

  @AfterEach
  void nothingStays() {
    cache.close();
    assertThat(directory).isEmptyDirectory();
    assertThat(cache.stats().bytes()).isZero();
  }

  private long bytesOnDisk() {
    return Stream.of(directory.toFile().listFiles()).mapToLong(File::length).sum();
  }

  private static byte[] value(int number) {
    byte[] bytes = new byte[SIZE];
    Arrays.fill(bytes, (byte) number);
    return bytes;
  }

  private ValueInfo version(int number) {
    Key key = Key.of("key" + number);
    if (owner.head(key).isEmpty()) {
      owner.put(key, PutOptions.ofType("image/png"), ReplayableBody.of(value(number)));
    }
    return owner.head(key).orElseThrow();
  }

  private CompletableFuture<Optional<NonBlockingChannel>> open(int number) {
    return cache.open(Key.of("key" + number), version(number), new ByteRange.Part(0, SIZE));
  }

  private static byte[] read(NonBlockingChannel channel) throws IOException {
    try (channel) {
      ByteBuffer all = ByteBuffer.allocate(SIZE);
      while (all.hasRemaining()) {
        if (channel.tryRead(all) == 0) {
          channel.readable().join();
        }
      }
      return all.array();
    }
  }

  private void readAll(IntStream numbers) throws IOException {
    for (int number : numbers.toArray()) {
      Optional<NonBlockingChannel> channel = open(number).join();
      if (channel.isPresent()) {
        assertThat(read(channel.get())).isEqualTo(value(number));
      }
      assertThat(bytesOnDisk()).isLessThanOrEqualTo(MAX_BYTES);
    }
  }

  @Test
  void readersOfOneValueShareAFetch() throws IOException {
    ValueInfo version = version(1);
    List<CompletableFuture<Optional<NonBlockingChannel>>> readers;
    // The owner cannot answer meanwhile.
    synchronized (owner) {
      readers = Stream.generate(() -> open(1)).limit(5).toList();
      assertThat(readers).noneMatch(CompletableFuture::isDone);
    }
    for (var reader : readers) {
      assertThat(read(reader.join().orElseThrow())).isEqualTo(value(1));
    }
    assertThat(cache.stats()).isEqualTo(new CacheStats(4, 1, 4 * version.size(), bytesOnDisk()));
  }

  @Test
  void aScanOfTenTimesItsSizeLeavesThePopularFiles() throws IOException {
    for (int round = 0; round < 5; round++) {
      readAll(IntStream.range(0, 5));
    }
    readAll(IntStream.range(5, 10 * CAPACITY));
    long hits = cache.stats().hits();
    readAll(IntStream.range(0, 5));
    assertThat(cache.stats().hits() - hits).isEqualTo(5);
  }

  @Test
  void filesThatWerePopularOnceGiveWayWhenTheyAreIdle() throws IOException {
    for (int round = 0; round < 21; round++) {
      readAll(IntStream.range(0, CAPACITY));
    }
    scheduler.ahead.set(Duration.ofMinutes(6).toNanos());
    long misses = cache.stats().misses();

    for (int round = 0; round < 30; round++) {
      readAll(IntStream.range(CAPACITY, CAPACITY + 3));
    }

    assertThat(cache.stats().misses() - misses).isEqualTo(3);
    assertThat(cache.files().values()).contains(Key.of("key" + (CAPACITY - 1)));
  }

  @Test
  void filesThatAreStillReadCountTowardsTheBound() throws IOException {
    Map<Integer, NonBlockingChannel> readers = new HashMap<>();
    for (int number : IntStream.range(0, 3 * CAPACITY).toArray()) {
      open(number).join().ifPresent(reader -> readers.put(number, reader));
      cache.files().forEach((file, key) -> cache.remove(key, file));
    }
    assertThat(readers).hasSize(CAPACITY);
    for (var reader : readers.entrySet()) {
      assertThat(read(reader.getValue())).isEqualTo(value(reader.getKey()));
    }
  }

  @Test
  void itGivesWayToAWriteAlsoWhileItIsRead() throws IOException {
    readAll(IntStream.range(0, 10));
    NonBlockingChannel reader = open(0).join().orElseThrow();
    disk.set(MIN_FREE + 10 * SIZE);
    space.makeRoom(10 * SIZE, scheduler);
    assertThat(bytesOnDisk()).isZero();
    assertThatThrownBy(() -> read(reader)).isInstanceOf(IOException.class);
    disk.set(3 * MIN_FREE);
    assertThat(open(0).join()).isEmpty();
  }

  @Test
  void aStartDeletesWhatAKilledProcessLeft() throws IOException {
    Files.writeString(directory.resolve("0".repeat(32)), "deleted for good meanwhile");
    start();
    assertThat(directory).isEmptyDirectory();
  }
}
