package io.kittenfs.store.blob;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.cluster.ThreadBudget;
import io.kittenfs.store.database.Damage;
import io.kittenfs.store.record.StoredRecord;
import io.kittenfs.store.runtime.Upkeep;
import io.kittenfs.store.value.BlobId;
import io.kittenfs.tasks.Backoff;
import io.kittenfs.tasks.Job;
import io.kittenfs.tasks.Scheduler;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes sure that this copy of a store has the file of every large value. Files do not travel in
 * the log, so a record may arrive before its file. Missing files are fetched from other copies for
 * as long as a record names them. Thread-safe.
 */
public final class BlobKeeper implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(BlobKeeper.class);

  /**
   * The most missing files that are listed at a time; the list then takes some megabytes of memory.
   */
  private static final int MAX_MISSING = 10_000;

  /** This many failed fetches end a round: most likely no other copy can be reached. */
  private static final int MAX_FAILURES = 8;

  private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(16));

  /**
   * The delay before a missing file is fetched, because a record may overtake the leader's request
   * that brings its file.
   */
  private static final Duration FETCH_DELAY = Duration.ofMillis(500);

  /** How long a reader waits for a file before its request is refused. */
  private static final Duration READER_TIMEOUT = Duration.ofSeconds(10);

  private final BlobFiles files;
  private final BlobPeers peers;
  private final IncomingBlobs receiver;
  private final BlobReaper reaper;
  private final Damage damage;
  private final InstantSource clock;
  private final Scheduler scheduler;
  private final MissingBlobs missing = new MissingBlobs(MAX_MISSING);

  private final Job task;

  /**
   * The files of locked versions that no copy has. They are not counted as missing: a change of the
   * group's members waits until no file is missing, and these records cannot be deleted, so they
   * would block such a change for as long as they are locked.
   */
  private final Set<BlobId> lost = ConcurrentHashMap.newKeySet();

  private final Queue<BlobContent> lostToRetry = new LinkedBlockingQueue<>();

  /** The waiting readers, in the order of their arrival. */
  private final Queue<WaitingReader> waitingReaders = new ConcurrentLinkedQueue<>();

  /** Limits the waiting readers, since they hold threads that other nodes may need. */
  private final Semaphore waitingReaderPermits =
      new Semaphore(ThreadBudget.THREADS_FOR_MISSING_FILES);

  private final Job readersTask;

  // Used only by the task.
  private final BlobScan scan;
  private Duration pause = Duration.ZERO;
  private Instant pausedAt = Instant.MIN;

  private volatile boolean scanned;
  private volatile boolean scanAgain;

  /** How many missing files the running search has counted beyond those that it has listed. */
  private volatile long unlistedMissingCount;

  /**
   * A reader that waits for a file.
   *
   * @param fetched completes with whether the file arrived
   */
  private record WaitingReader(BlobContent blob, CompletableFuture<Boolean> fetched) {}

  public BlobKeeper(
      BlobPeers peers,
      IncomingBlobs receiver,
      BlobReaper reaper,
      BlobScan scan,
      Damage damage,
      InstantSource clock,
      Upkeep upkeep) {
    this.files = scan.files();
    this.peers = peers;
    this.receiver = receiver;
    this.reaper = reaper;
    this.scan = scan;
    this.damage = damage;
    this.clock = clock;
    this.scheduler = upkeep.scheduler();
    this.task = upkeep.job("blob-keeper", this::run);
    this.readersTask = upkeep.job("blob-reader", this::fetchAwaited);
  }

  /** Starts the background tasks, unless this is the only copy. */
  public void start() {
    if (peers.hasOthers()) {
      task.start();
      readersTask.start();
    }
  }

  /**
   * Fetches the file of a large value soon, if it is missing. Called when the command that brought
   * the value is committed; does not block.
   */
  public void committed(BlobContent blob) {
    if (!peers.hasOthers()) {
      if (reaper.isLocked(blob.id()) && !files.has(blob.id())) {
        noteLost(blob.id());
      }
      return;
    }
    if (files.has(blob.id(), blob.size()) || !reaper.isLive(blob.id())) {
      return;
    }
    if (!missing.add(blob)) {
      scanAgain = true;
    } else if (receiver.isReceiving(blob.id())) {
      Future<?> _ = receiver.endOfTransfer(blob.id()).thenRun(task::wake);
    } else {
      task.wakeWithin(FETCH_DELAY);
    }
  }

  private void noteLost(BlobId id) {
    if (lost.add(id)) {
      LOGGER.error(
          "Blob {} belongs to a locked version, and no copy has it. Only a backup has its value",
          id.hex());
    }
  }

  /** The number of locked versions whose file no copy has. */
  public long lostCount() {
    lost.removeIf(id -> !reaper.isLive(id) || files.has(id));
    return lost.size();
  }

  /**
   * Whether a record is a locked version whose file no copy has, so that a slot move must transfer
   * the record without its value.
   */
  public boolean isLost(StoredRecord record) throws IOException {
    Optional<BlobContent> blob =
        BlobContent.of(record).filter(any -> !ObjectLock.of(record.metadata()).isNone());
    if (blob.isEmpty()) {
      return false;
    }
    BlobId id = blob.get().id();
    if (!peers.hasOthers() && damage.has(record.metadata()) && files.has(id)) {
      // Set the damaged file aside, so that its intact part stays on this disk.
      files.setAside(id);
    }
    // All members must confirm the loss: after the move, a member that has not answered would
    // delete what may be the last file.
    boolean isMissing = !files.has(id, blob.get().size());
    files.requireDisk();
    return isMissing
        && (!peers.hasOthers()
            || (lost.contains(id) && peers.isLost(id, /* allowsOneSilentMember= */ false)));
  }

  /** Searches for missing files again after the records were replaced. Does not block. */
  public void rescan() {
    scanAgain = true;
    task.wake();
  }

  /**
   * The number of files that are known to be missing: at least 1 until the whole store has been
   * searched after opening.
   */
  public long missingCount() {
    // A search clears scanned before it clears scanAgain, and adds the files that it finds before
    // it sets scanned. Reading the fields in the opposite order means that this never returns 0
    // while a search is pending.
    return peers.hasOthers()
        ? (!scanAgain && scanned ? 0 : Math.max(1, unlistedMissingCount)) + missing.count()
        : 0;
  }

  /**
   * Opens a file for reading, and fetches it first if it is missing. The caller closes it.
   *
   * @throws KittenException UNAVAILABLE when it cannot be fetched in time
   */
  public BlobReader open(BlobContent blob) throws IOException {
    try {
      return files.read(blob.id());
    } catch (IOException e) {
      if (!peers.hasOthers() || files.has(blob.id()) || !reaper.isStillNeeded(blob.id())) {
        throw e;
      }
    }
    if (!await(blob)) {
      if (lost.contains(blob.id())) {
        throw new NoSuchFileException("no copy has blob " + blob.id().hex());
      }
      throw new KittenException(
          ErrorCode.UNAVAILABLE,
          "This disk is still fetching this object's file from another copy. Try again in a moment.");
    }
    return files.read(blob.id());
  }

  /**
   * Opens the large value of a record, and fetches its file first if it is missing, as {@link
   * #open} does. If the file turns out to be damaged, it is replaced with the file of another copy.
   */
  public OpenValue openValue(StoredRecord record) throws IOException {
    BlobContent blob = BlobContent.of(record).orElseThrow();
    BlobReader file = open(blob);
    Runnable damaged = () -> handleDamagedFile(record);
    return peers.hasOthers() && file.hasChecksums()
        ? new OpenBlob(
            record.metadata(), new RepairingReader(file, damaged, () -> open(blob)), () -> {})
        : new OpenBlob(record.metadata(), file, damaged);
  }

  /**
   * Opens the file of a record if it is here and has checksums. Does not wait for a missing one,
   * which is fetched.
   */
  public Optional<OpenValue> openIfHere(StoredRecord record) {
    Optional<BlobContent> blob = BlobContent.of(record);
    if (blob.isEmpty()) {
      return Optional.empty();
    }
    try {
      BlobReader file = files.read(blob.get().id());
      if (file.hasChecksums()) {
        return Optional.of(new OpenBlob(record.metadata(), file, () -> handleDamagedFile(record)));
      }
      file.close();
    } catch (IOException e) {
      // The caller reads from another copy.
    }
    handleUnopenedFile(record);
    return Optional.empty();
  }

  /**
   * The files with a range of a record's value, if a copy of that range can link them. Empty if the
   * value is known to be damaged.
   */
  public Optional<LinkableFiles> linkableFiles(StoredRecord record, long offset, long length) {
    if (length < LinkableFiles.MIN_BYTES
        || record.blob().isEmpty()
        || damage.has(record.metadata())) {
      return Optional.empty();
    }
    try {
      return LinkableFiles.ofRange(
          record.metadata(),
          files.filesOf(record.blob().get()),
          offset,
          length,
          clock.instant(),
          () -> handleDamagedFile(record));
    } catch (IOException e) {
      // The caller reads the value instead, which repairs or reports it.
      return Optional.empty();
    }
  }

  /**
   * Sets a damaged file aside, so that it is not read again, and fetches it from another copy. The
   * file of the only copy stays, because a part of it may be intact.
   */
  public void handleDamagedFile(StoredRecord record) {
    BlobContent blob = BlobContent.of(record).orElseThrow();
    if (!reaper.isStillNeeded(blob.id())) {
      return;
    }
    if (!peers.hasOthers()) {
      lost.remove(blob.id());
      damage.recordDamagedValue(record);
      return;
    }
    LOGGER.error(
        "Blob {} is damaged; it is set aside and fetched again from another copy", blob.id().hex());
    try {
      files.setAside(blob.id());
      committed(blob);
    } catch (IOException e) {
      LOGGER.error("Blob {} could not be set aside", blob.id().hex(), e);
    }
  }

  /**
   * Handles a file that could not be opened. If the file is indeed missing, it is fetched from
   * another copy, or the value is reported as damaged if this is the only copy. An existing file is
   * left alone, because opening can fail for other reasons.
   */
  public void handleUnopenedFile(StoredRecord record) {
    BlobContent blob = BlobContent.of(record).orElseThrow();
    if (peers.hasOthers()) {
      committed(blob);
    } else if (!files.has(blob.id(), blob.size())) {
      handleDamagedFile(record);
    }
  }

  private boolean await(BlobContent blob) {
    if (!waitingReaderPermits.tryAcquire()) {
      return false;
    }
    WaitingReader reader = new WaitingReader(blob, new CompletableFuture<>());
    waitingReaders.add(reader);
    try {
      readersTask.wake();
      // The fetch also fails if the background task or a leader is transferring the file already,
      // so wait for that transfer, too.
      CompletableFuture<Void> ended =
          reader.fetched().thenCompose(here -> receiver.endOfTransfer(blob.id()));
      return !readersTask.isClosed()
          && scheduler.awaitUninterruptibly(ended, READER_TIMEOUT)
          && (reader.fetched().getNow(false) || files.has(blob.id(), blob.size()));
    } finally {
      // Leave the queue even after a timeout. Otherwise other readers would wait for the fetch of
      // a file that this reader no longer needs.
      waitingReaders.remove(reader);
      waitingReaderPermits.release();
    }
  }

  private boolean fetchAwaited() {
    for (WaitingReader first = waitingReaders.peek();
        first != null && !readersTask.isClosed();
        first = waitingReaders.peek()) {
      BlobContent blob = first.blob();
      boolean here = false;
      try {
        here = fetch(blob, () -> readersTask.isClosed() || onlyDelaysReaders(blob));
        if (!here) {
          // Leave the file to the background task, which fetches it without a time limit.
          committed(blob);
        }
      } finally {
        notifyReaders(blob, here);
      }
    }
    return true;
  }

  /**
   * Whether the fetch of this file should be abandoned, because readers are waiting and all of them
   * need other files.
   */
  private boolean onlyDelaysReaders(BlobContent blob) {
    return !waitingReaders.isEmpty()
        && waitingReaders.stream().noneMatch(reader -> reader.blob().equals(blob));
  }

  private void notifyReaders(BlobContent blob, boolean hasArrived) {
    waitingReaders.stream()
        .filter(reader -> reader.blob().equals(blob))
        .forEach(reader -> reader.fetched().complete(hasArrived));
    waitingReaders.removeIf(reader -> reader.fetched().isDone());
  }

  private boolean run() {
    fetchMissing();
    if (scanned && scanAgain) {
      scanned = false;
      scanAgain = false;
      scan.restart();
    }
    if (!scanned && missing.remainingCapacity() > 0) {
      List<BlobContent> found = scan.nextMissingBlobs(missing.remainingCapacity(), task::isClosed);
      found.forEach(this::committed);
      // The remaining missing files are counted only once; later steps subtract the files that they
      // list.
      unlistedMissingCount =
          unlistedMissingCount > found.size() && !scan.hasEnded()
              ? unlistedMissingCount - found.size()
              : scan.countRemainingMissing(task::isClosed);
      scanned = scan.hasEnded();
    }
    if (missingCount() > 0) {
      return false;
    }
    retryLost();
    return missingCount() == 0;
  }

  /**
   * Tries again to fetch the lost files, because a member that was down may have come back with
   * one.
   */
  private void retryLost() {
    int failed = 0;
    while (failed < Math.min(MAX_FAILURES, lostToRetry.size()) && !task.isClosed()) {
      BlobContent blob = lostToRetry.remove();
      if (!reaper.isLive(blob.id()) || fetch(blob, task::isClosed)) {
        lost.remove(blob.id());
      } else {
        lostToRetry.add(blob);
        failed++;
      }
    }
  }

  private void fetchMissing() {
    Instant now = clock.instant();
    if (!now.isBefore(pausedAt) && now.isBefore(pausedAt.plus(pause))) {
      return;
    }
    AtomicInteger fetched = new AtomicInteger();
    AtomicInteger failed = new AtomicInteger();
    try (Fetches fetches = new Fetches(scheduler)) {
      for (BlobContent blob : missing.all()) {
        if (task.isClosed() || failed.get() >= MAX_FAILURES) {
          break;
        }
        if (!receiver.isReceiving(blob.id())) {
          fetches.start(blob, () -> (fetchOrMarkLost(blob) ? fetched : failed).incrementAndGet());
        }
      }
    }
    pause = failed.get() > 0 && fetched.get() == 0 ? BACKOFF.pauseAfter(pause) : Duration.ZERO;
    pausedAt = now;
  }

  /** Fetches a missing file; returns whether it no longer counts as missing. */
  private boolean fetchOrMarkLost(BlobContent blob) {
    if (!reaper.isLive(blob.id()) || fetch(blob, task::isClosed)) {
      missing.remove(blob.id());
      return true;
    }
    if (reaper.isLocked(blob.id()) && peers.isLost(blob.id(), /* allowsOneSilentMember= */ true)) {
      if (!lost.contains(blob.id())) {
        lostToRetry.add(blob);
      }
      noteLost(blob.id());
      missing.remove(blob.id());
      return true;
    }
    missing.postpone(blob);
    return false;
  }

  /**
   * Fetches a file unless it is here; returns whether it is here afterwards.
   *
   * @param isUseless whether this fetch has become useless, so that it can stop early: a large file
   *     takes minutes
   */
  private boolean fetch(BlobContent blob, BooleanSupplier isUseless) {
    if (receiver.isReceiving(blob.id())) {
      return false;
    }
    try {
      if (!files.has(blob.id(), blob.size())
          && !peers.fetch(
              blob.id(),
              bytes -> receiver.receive(blob, () -> new CancellableStream(bytes, isUseless)))) {
        return false;
      }
    } catch (KittenException e) {
      // A conflict means that another transfer brings the file.
      if (e.code() != ErrorCode.CONFLICT) {
        LOGGER.warn(
            "Blob {} is missing and cannot be fetched yet: {}", blob.id().hex(), e.toString());
      }

      return false;
    }
    missing.remove(blob.id());
    if (!reaper.isStillNeeded(blob.id())) {
      // Its last row was removed during the fetch, so nothing else would remove the file.
      reaper.remove(List.of(blob.id()));
    }
    return true;
  }

  /** Waits for the current steps, and refuses the readers that still wait. */
  @Override
  public void close() {
    if (peers.hasOthers()) {
      task.close();
      readersTask.close();
      waitingReaders.forEach(reader -> reader.fetched().complete(false));
    }
  }
}
