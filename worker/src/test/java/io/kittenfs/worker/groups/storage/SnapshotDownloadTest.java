package io.kittenfs.worker.groups.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.log.LogPosition;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.Store;
import io.kittenfs.store.TestStores;
import io.kittenfs.store.blob.BlobPeers;
import io.kittenfs.store.blob.BlobReader;
import io.kittenfs.store.blob.OutgoingBlob;
import io.kittenfs.store.transfer.StoreSnapshot;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.tasks.SystemScheduler;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy is replaced by the leader's completely or not at all, and files that arrived are kept. */
class SnapshotDownloadTest {
  private static final byte[] LARGE = new byte[200_000];

  @TempDir private Path directory;
  private Store leader;
  private Store behind;
  private final FromLeader peers = new FromLeader();
  private final SnapshotDownload copy =
      new SnapshotDownload(65_536, peers, new Semaphore(1), new SystemScheduler());
  private final AtomicBoolean isCancelled = new AtomicBoolean();

  @BeforeEach
  void open() {
    leader = TestStores.open(directory.resolve("leader"));
    behind = TestStores.open(directory.resolve("behind"));
    for (int i = 0; i < 5; i++) {
      TestStores.put(leader, "small" + i, "value " + i);
      TestStores.put(leader, "large" + i, LARGE, new Precondition.None());
    }
    TestStores.put(behind, "old", "as it was");
  }

  @AfterEach
  void close() throws IOException {
    leader.close();
    behind.close();
  }

  private void copy() throws IOException {
    copy.copy(isCancelled::get, (copied, replacement) -> replacement.run());
  }

  private void assertIsCopy() {
    assertThat(TestStores.get(behind, "old")).isEmpty();
    for (int i = 0; i < 5; i++) {
      assertThat(TestStores.get(behind, "small" + i))
          .hasValue(("value " + i).getBytes(StandardCharsets.UTF_8));
      assertThat(TestStores.get(behind, "large" + i)).hasValue(LARGE);
    }
  }

  private void assertIsAsBefore() {
    assertThat(TestStores.get(behind, "old"))
        .hasValue("as it was".getBytes(StandardCharsets.UTF_8));
    assertThat(TestStores.get(behind, "small0")).isEmpty();
  }

  @Test
  void itHasTheRowsAndTheFiles() throws IOException {
    copy.setStore(behind);
    copy();

    assertIsCopy();
  }

  @Test
  void filesThatCameBeforeItBrokeOffAreNotAskedForAgain() throws IOException {
    copy.setStore(behind);
    peers.filesUntilItBreaks.set(2);
    assertThatThrownBy(this::copy)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("3 files of large values");
    assertIsAsBefore();

    peers.filesUntilItBreaks.set(Integer.MAX_VALUE);
    peers.files.set(0);
    copy();
    assertThat(peers.files).hasValue(3);
    assertIsCopy();
  }

  /** Otherwise the copy of a store with frequent large writes would never be complete. */
  @Test
  void aValueThatIsWrittenAnewMeanwhileIsNotWaitedFor() throws IOException {
    copy.setStore(behind);
    peers.afterRows =
        () -> {
          TestStores.put(leader, "large0", "another");
          await().until(() -> FilesBelow.list(directory.resolve("leader/blobs")).size() == 4);
        };
    copy();

    assertThat(behind.blobs().hasFileOf(Key.of("large0"))).contains(false);
    assertThat(TestStores.get(behind, "large1")).hasValue(LARGE);
  }

  @Test
  void rowsThatBreakOffChangeNothing() {
    copy.setStore(behind);
    peers.rowsBreak = true;

    assertThatThrownBy(this::copy).isInstanceOf(Exception.class);
    assertIsAsBefore();
  }

  @Test
  void itEndsWhenItIsCancelled() {
    copy.setStore(behind);
    isCancelled.set(true);

    assertThatThrownBy(this::copy).isInstanceOf(IOException.class).hasMessage("cancelled");
    assertIsAsBefore();
  }

  @Test
  void aStoreThatIsBeingOpenedIsNotReplacedYet() {
    assertThatThrownBy(this::copy)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("being opened");
  }

  /** The leader's store, called in this process. */
  private final class FromLeader implements BlobPeers {
    private final AtomicInteger filesUntilItBreaks = new AtomicInteger(Integer.MAX_VALUE);
    private final AtomicInteger files = new AtomicInteger();
    private boolean rowsBreak;
    private Runnable afterRows = () -> {};

    @Override
    public boolean areFull() {
      return false;
    }

    @Override
    public boolean hasOthers() {
      return true;
    }

    @Override
    public Replication replicate(OutgoingBlob blob) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean fetch(BlobId id, long offset, long length, Receiver receiver) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void discard(BlobId id) {}

    @Override
    public boolean fetch(BlobId id, Receiver receiver) {
      if (filesUntilItBreaks.getAndDecrement() <= 0) {
        return false;
      }
      try (BlobReader file = leader.blobs().open(id).orElse(null)) {
        if (file == null) {
          return false;
        }
        files.incrementAndGet();
        receiver.receive(file.stream());
        return true;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public boolean isLost(BlobId id, boolean allowsOneSilentMember) {
      return false;
    }

    @Override
    public boolean isDropped(BlobId id, LogPosition referencedAt) {
      return leader.blobs().hasDropped(id, referencedAt);
    }

    @Override
    public void fetchRows(Receiver receiver) throws IOException {
      ByteArrayOutputStream rows = new ByteArrayOutputStream();
      try (StoreSnapshot snapshot = leader.snapshot()) {
        snapshot.writeRows(rows);
      }
      int length = rowsBreak ? rows.size() / 2 : rows.size();
      receiver.receive(new ByteArrayInputStream(rows.toByteArray(), 0, length));
      afterRows.run();
    }

    @Override
    public void purgeUndoValues(long upToMillis) {}

    @Override
    public CompletableFuture<Long> commandsAtLeader() {
      return new CompletableFuture<>();
    }
  }
}
