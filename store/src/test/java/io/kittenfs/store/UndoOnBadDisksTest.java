package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.runtime.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The values of undo give way only if the disk takes writes without them. */
class UndoOnBadDisksTest {
  private static final long SIZE = 100_000;
  private static final int COUNT = 10;
  private static final long MIN_FREE = 100_000_000;

  private final AtomicLong now = new AtomicLong(1_700_000_000_000L);
  private final AtomicLong free = new AtomicLong(100 * MIN_FREE);
  private final SpaceGuard space = new SpaceGuard(free::get, MIN_FREE);
  private final List<Long> givenUp = new CopyOnWriteArrayList<>();
  private Store store;

  @BeforeEach
  void deleteSome(@TempDir Path directory) {
    space.onKeptValueErased(givenUp::add);
    store =
        TestStores.open(
            directory.resolve("store"),
            EngineChoice.AUTO,
            new StoreOptions(4, true, 100).withKeepDeleted(() -> Optional.of(Duration.ofDays(1))),
            () -> Instant.ofEpochMilli(now.get()),
            space);
    for (int i = 0; i < COUNT; i++) {
      now.addAndGet(10);
      TestStores.put(store, "key" + i, new byte[(int) SIZE], new Precondition.None());
      store.delete(Key.of("key" + i), new Precondition.None(), false);
    }
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private void enter(SpaceGuard.DiskState state) {
    space.setHealthCheck(
        new SpaceGuard.DiskHealthCheck() {
          @Override
          public SpaceGuard.DiskState state() {
            return state;
          }
        });
  }

  private void assertThatAllStay() {
    assertThat(space.freeSpaceInAdvance()).isFalse();
    assertThat(store.spaceUse().kept()).isEqualTo(COUNT * SIZE);
    assertThat(givenUp).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void theyStayWhileBytesAreFree(SpaceGuard.DiskState state) {
    enter(state);
    assertThatAllStay();
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_INODES", "FAILED"})
  void theyStayIfBytesAreNotAllThatIsLacking(SpaceGuard.DiskState state) {
    enter(state);
    free.set(MIN_FREE);
    assertThatAllStay();
  }

  @Test
  void theyStayOnADiskThatOthersHaveFilled() {
    free.set(MIN_FREE / 2);
    assertThatAllStay();
    enter(SpaceGuard.DiskState.FULL);
    free.set(0);
    assertThatAllStay();
  }

  @Test
  void eachIsReportedOnceIfTheyMakeRoom() {
    free.set(MIN_FREE);
    await().until(() -> !space.freeSpaceInAdvance() && givenUp.size() >= COUNT);
    assertThat(store.spaceUse().kept()).isZero();
    assertThat(givenUp).hasSize(COUNT).containsOnly(SIZE);
  }
}
