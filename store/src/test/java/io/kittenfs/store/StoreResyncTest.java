package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.database.QuarantinedException;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.transfer.SnapshotInstall;
import io.kittenfs.store.transfer.StoreResync;
import io.kittenfs.store.transfer.StoreSnapshot;
import io.kittenfs.tasks.SystemScheduler;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A quarantined store cannot be opened until its database is replaced with that of another copy.
 */
class StoreResyncTest {
  private static final StoreOptions OPTIONS = new StoreOptions(4, true, 100);
  private static final String WHY = "a bit was flipped\nin a row";
  private static final byte[] LARGE = new byte[300_000];

  @TempDir Path directory;
  private Path place;
  private StoreResync resync;

  @BeforeEach
  void fill() throws IOException {
    place = directory.resolve("store");
    resync =
        new StoreResync(
            place,
            engine(),
            new SpaceGuard(() -> Long.MAX_VALUE, 0),
            InstantSource.system(),
            new Random(1),
            new SystemScheduler());
    try (Store store = open()) {
      TestStores.put(store, "old", "as it was");
    }
  }

  private Engine engine() throws IOException {
    return TestEngine.choose(EngineChoice.AUTO, directory.resolve("native"));
  }

  private Store open() throws IOException {
    return TestStores.open(place, EngineChoice.AUTO, OPTIONS, InstantSource.system());
  }

  private void resync() throws IOException {
    try (Store leader =
            TestStores.open(
                directory.resolve("leader"), EngineChoice.AUTO, OPTIONS, InstantSource.system());
        SnapshotInstall install = resync.startInstall()) {
      TestStores.put(leader, "new", "as it is");
      TestStores.put(leader, "large", LARGE, new Precondition.None());
      try (StoreSnapshot snapshot = leader.snapshot()) {
        ByteArrayOutputStream rows = new ByteArrayOutputStream();
        snapshot.writeRows(rows);
        install.receiveRows(new ByteArrayInputStream(rows.toByteArray()));
        FollowingStores.receiveMissing(leader, install);
      }
      install.finish();
    }
  }

  private void assertQuarantined() {
    assertThatThrownBy(this::open)
        .hasRootCauseInstanceOf(QuarantinedException.class)
        .hasRootCauseMessage(WHY);
  }

  private List<String> files() throws IOException {
    try (Stream<Path> entries = Files.list(place)) {
      return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  void itIsNotOpened() throws IOException {
    resync.quarantine(WHY);
    assertQuarantined();
    assertQuarantined();
  }

  @Test
  void oneThatIsOpenGoesOn() throws IOException {
    try (Store store = open()) {
      resync.quarantine(WHY);
      assertThat(TestStores.get(store, "old")).isPresent();
    }
    assertQuarantined();
  }

  @Test
  void afterItWasRenewedItIsWhatTheOtherIs() throws IOException {
    resync.quarantine(WHY);
    resync();
    try (Store store = open()) {
      assertThat(TestStores.get(store, "old")).isEmpty();
      assertThat(TestStores.get(store, "new"))
          .contains("as it is".getBytes(StandardCharsets.UTF_8));
      assertThat(TestStores.get(store, "large")).contains(LARGE);
    }
    assertThat(files()).containsExactly("LIVE", "blobs", "db-1");
  }

  @Test
  void whatBreaksOffChangesNothing() throws IOException {
    resync.quarantine(WHY);
    try (SnapshotInstall install = resync.startInstall()) {
      assertThatThrownBy(() -> install.receiveRows(new ByteArrayInputStream(new byte[3])))
          .isInstanceOf(Exception.class);
    }
    assertQuarantined();
    assertThat(files()).containsExactly("QUARANTINE", "blobs", "db");
  }

  @Test
  void itCanBeRenewedAgain() throws IOException {
    resync.quarantine(WHY);
    resync();
    resync.quarantine(WHY);
    assertQuarantined();
    resync();
    try (Store store = open()) {
      assertThat(store.stats().keys()).isEqualTo(2);
    }
    assertThat(files()).containsExactly("LIVE", "blobs", "db-2");
  }
}
