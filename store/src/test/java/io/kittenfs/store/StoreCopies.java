package io.kittenfs.store;

import com.google.common.base.Suppliers;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.fixture.FilesBelow;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.log.Command;
import io.kittenfs.log.CommandLog;
import io.kittenfs.log.Leadership;
import io.kittenfs.log.LogPosition;
import io.kittenfs.log.LogStatus;
import io.kittenfs.model.ValueSource;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.blob.BlobPeers;
import io.kittenfs.store.blob.BlobReader;
import io.kittenfs.store.blob.OutgoingBlob;
import io.kittenfs.store.command.PutCommand;
import io.kittenfs.store.runtime.StoreClock;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.tasks.SystemScheduler;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three copies of one store. The first one leads, and each command that it submits is applied on
 * all open copies. Files are copied between the directories, except from and to copies that are cut
 * off.
 */
public final class StoreCopies implements AutoCloseable {
  public static final int LEADER = 0;
  private static final int COPIES = 3;

  public final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());

  /** Copies that neither send nor receive files. */
  final Set<Integer> cutOff = ConcurrentHashMap.newKeySet();

  /** Copies that send wrong bytes. */
  final Set<Integer> damaged = ConcurrentHashMap.newKeySet();

  /** How often each file was replicated. */
  final Map<BlobId, AtomicInteger> replications = new ConcurrentHashMap<>();

  final AtomicInteger fetches = new AtomicInteger();

  /** How often the others were asked to remove a file. */
  final AtomicInteger discards = new AtomicInteger();

  /** Runs when a file is replicated, before others have it. */
  volatile Runnable beforeReplication = () -> {};

  /** Runs when a file is fetched, after another copy has opened it. */
  public volatile Runnable whileFetched = () -> {};

  /** Whether puts are stored, but reported as unknown. */
  volatile boolean answersAreLost;

  /** How many of its commands each follower pretends to lack. */
  public volatile long lacks;

  /** Whether the leader reports how many commands there are. */
  public volatile boolean leaderAnswers;

  /** The steady clock of all copies, in nanoseconds. */
  public final AtomicLong steady = new AtomicLong();

  public final AtomicInteger questions = new AtomicInteger();

  private final Path directory;
  private final StoreOptions options;
  private final Store[] stores = new Store[COPIES];
  private final CommandLog[] logs = new CommandLog[COPIES];

  public StoreCopies(Path directory, StoreOptions options) throws IOException {
    this.directory = directory;
    this.options = options.withPause(TestStores.PAUSE);
    // The leader is the last one, since its first command must reach all copies.
    for (int copy = COPIES - 1; copy >= 0; copy--) {
      open(copy);
    }
  }

  public Store leader() {
    return stores[LEADER];
  }

  public Store store(int copy) {
    return stores[copy];
  }

  void open(int copy) throws IOException {
    Path place = directory.resolve("copy-" + copy);
    stores[copy] =
        Store.open(
            place,
            TestEngine.choose(EngineChoice.AUTO, directory.resolve("native")),
            options,
            TestStores.log(log -> {
              logs[copy] = log;
              return copy == LEADER ? new LeaderLog(log) : new FollowerLog(log);
            }),
            new SpaceGuard(() -> Long.MAX_VALUE, 0),
            new StoreClock(now::get, steady::get, Optional::empty, new SystemScheduler()),
            new Random(),
            new Peers(copy));
  }

  public void close(int copy) throws IOException {
    stores[copy].close();
    stores[copy] = null;
    logs[copy] = null;
  }

  /** The files of a copy's large values, including incomplete ones. */
  public List<Path> files(int copy) {
    return FilesBelow.list(directory.resolve("copy-" + copy + "/blobs"));
  }

  /** Deletes the files of a copy. */
  public void loseFiles(int copy) throws IOException {
    for (Path file : files(copy)) {
      Files.delete(file);
    }
  }

  @Override
  public void close() throws IOException {
    for (int copy = 0; copy < COPIES; copy++) {
      if (stores[copy] != null) {
        close(copy);
      }
    }
  }

  /** Lets every copy apply the submitted commands, in the same order. */
  private final class LeaderLog extends ForwardingLog {
    LeaderLog(CommandLog log) {
      super(log);
    }

    @Override
    public synchronized <R> CompletableFuture<R> submit(Command<R> command) {
      List<CompletableFuture<?>> answers = new ArrayList<>();
      for (int copy = 1; copy < COPIES; copy++) {
        if (logs[copy] != null) {
          answers.add(logs[copy].submit(command));
        }
      }
      // When a test has the result, all copies have the command.
      answers.forEach(answer -> answer.handle((result, failure) -> result).join());
      CompletableFuture<R> answer = super.submit(command);
      if (answersAreLost && command instanceof PutCommand) {
        return answer.thenCompose(_ ->
            CompletableFuture.failedFuture(
                new KittenException(ErrorCode.OUTCOME_UNKNOWN, "Nobody knows.")));
      }
      return answer;
    }
  }

  private final class FollowerLog extends ForwardingLog {
    FollowerLog(CommandLog log) {
      super(log);
    }

    @Override
    public LogStatus status() {
      return new LogStatus(LogStatus.Role.FOLLOWER, 1, OptionalInt.of(LEADER), 0, 0, 0);
    }

    @Override
    public long commandIndex() {
      return super.commandIndex() - lacks;
    }

    @Override
    public void onLeadership(Leadership listener) {}
  }

  private final class Peers implements BlobPeers {
    private final int self;

    Peers(int self) {
      this.self = self;
    }

    @Override
    public boolean areFull() {
      return false;
    }

    @Override
    public boolean hasOthers() {
      return true;
    }

    private Stream<Integer> others() {
      return IntStream.range(0, COPIES)
          .boxed()
          .filter(copy -> copy != self && stores[copy] != null)
          .filter(copy -> !cutOff.contains(copy) && !cutOff.contains(self));
    }

    @Override
    public Replication replicate(OutgoingBlob outgoing) {
      Supplier<Boolean> once =
          Suppliers.memoize(() -> send(outgoing, outgoing.content().orElseThrow()));
      return () -> {
        var _ = once.get();
      };
    }

    private boolean send(OutgoingBlob outgoing, BlobContent blob) {
      replications.computeIfAbsent(blob.id(), _ -> new AtomicInteger()).incrementAndGet();
      beforeReplication.run();
      others()
          .filter(copy -> !joins(copy, outgoing, blob))
          .forEach(copy -> give(copy, blob, outgoing::open));
      if (others().findAny().isEmpty()) {
        throw new KittenException(ErrorCode.UNAVAILABLE, "Nothing was stored.");
      }
      return true;
    }

    private boolean joins(int copy, OutgoingBlob outgoing, BlobContent blob) {
      return outgoing.source().orElse(null) instanceof ValueSource.Joined joined
          && stores[copy].blobs().join(blob, joined.parts().stream().map(BlobContent::of).toList());
    }

    private void give(int copy, BlobContent blob, Source file) {
      try {
        stores[copy].blobs().incoming().receive(blob, file);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void discard(BlobId id) {
      discards.incrementAndGet();
      IntStream.range(0, COPIES)
          .filter(copy -> copy != self && stores[copy] != null)
          .forEach(copy -> stores[copy].blobs().discard(id));
    }

    @Override
    public boolean fetch(BlobId id, Receiver receiver) {
      return fetch(id, file -> {}, receiver);
    }

    @Override
    public boolean fetch(BlobId id, long offset, long length, Receiver receiver) {
      return fetch(id, file -> file.select(offset, length), receiver);
    }

    private boolean fetch(BlobId id, Consumer<BlobReader> select, Receiver receiver) {
      fetches.incrementAndGet();
      return others().anyMatch(copy -> fetch(copy, id, select, receiver));
    }

    private boolean fetch(int copy, BlobId id, Consumer<BlobReader> select, Receiver receiver) {
      try (BlobReader file = stores[copy].blobs().open(id).orElse(null)) {
        if (file == null) {
          return false;
        }
        select.accept(file);
        whileFetched.run();
        receiver.receive(damaged.contains(copy) ? otherBytes(file) : file.stream());
        return true;
      } catch (KittenException e) {
        if (e.code() != ErrorCode.BAD_GATEWAY) {
          throw e;
        }
        return false;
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
      throw new UnsupportedOperationException("these copies never lack rows");
    }

    @Override
    public void fetchRows(Receiver receiver) throws IOException {
      throw new IOException("these copies never lack rows");
    }

    private InputStream otherBytes(BlobReader file) throws IOException {
      byte[] bytes = file.stream().readAllBytes();
      bytes[0]++;
      return new ByteArrayInputStream(bytes);
    }

    @Override
    public void purgeUndoValues(long upToMillis) {}

    @Override
    public CompletableFuture<Long> commandsAtLeader() {
      questions.incrementAndGet();
      return leaderAnswers
          ? CompletableFuture.completedFuture(logs[LEADER].commandIndex())
          : CompletableFuture.failedFuture(
              new KittenException(ErrorCode.UNAVAILABLE, "Nobody leads."));
    }
  }
}
