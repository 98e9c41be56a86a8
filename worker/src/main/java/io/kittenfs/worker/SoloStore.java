package io.kittenfs.worker;

import io.kittenfs.api.Openable;
import io.kittenfs.client.routed.MapCache;
import io.kittenfs.model.Group;
import io.kittenfs.store.Store;
import io.kittenfs.tasks.Mutex;
import io.kittenfs.wire.HeartbeatReply;
import io.kittenfs.wire.SlotReport;
import io.kittenfs.worker.groups.OpenableStore;
import io.kittenfs.worker.groups.SlotReporter;
import io.kittenfs.worker.registration.WorkerIdentity;
import io.kittenfs.worker.values.StoreAccess;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store of this worker's solo group, which holds cluster keys with a single copy. It is open
 * while the worker has an index, unless an operator closed it. Safe for use by many threads.
 */
final class SoloStore implements StoreAccess, Closeable {
  private static final Logger LOGGER = LoggerFactory.getLogger(SoloStore.class);

  private final OpenableStore store;
  private final WorkerIdentity identity;
  private final MapCache maps;
  private final Mutex changing;
  private volatile boolean wanted = true;
  private final SlotReporter reporter = new SlotReporter();

  SoloStore(StoreOpener stores, WorkerIdentity identity, MapCache maps) {
    this.store = new OpenableStore(() -> stores.cluster(group().orElseThrow()), stores.scheduler());
    this.changing = new Mutex(stores.scheduler());
    this.identity = identity;
    this.maps = maps;
  }

  @Override
  public void with(Openable.Use<Store> use) throws IOException {
    store.with(use);
  }

  /** Opens the store, if this worker has an index. */
  void open() throws IOException {
    changing.run(
        () -> {
          wanted = true;
          openIfWanted();
        });
  }

  /**
   * Opens the store if it should be open. Never waits for a store that is being closed, which takes
   * as long as its slowest request.
   */
  private void openSoon() throws IOException {
    if (wanted && !store.isOpen()) {
      changing.run(this::openIfWanted);
    }
  }

  private void openIfWanted() throws IOException {
    if (wanted && group().isPresent() && !store.isOpen()) {
      store.open();
    }
  }

  /** Waits until no request uses the store, then closes it. Idempotent. */
  @Override
  public void close() throws IOException {
    changing.run(
        () -> {
          wanted = false;
          store.close();
        });
  }

  /** Whether the store is open. */
  boolean isOpen() {
    return store.isOpen();
  }

  /** Whether the store is open but refuses writes, because its disk failed. */
  boolean hasFailed() {
    return store.hasFailed();
  }

  /** Applies a function to the store; empty while it is closed. */
  <T> Optional<T> ask(Function<Store, T> question) {
    return store.ask(question);
  }

  /**
   * Whether this worker answers for a slot. While the store is closed, the map decides, so that
   * requests are refused here with the reason.
   */
  boolean owns(int slot) {
    return store.ask(opened -> opened.slots().isHere(slot)).orElseGet(() -> isOursByMap(slot));
  }

  private boolean isOursByMap(int slot) {
    return group().filter(group -> maps.isOf(group.id(), slot)).isPresent();
  }

  /** This worker's solo group; empty while the worker has no index. */
  Optional<Group> group() {
    return identity.index().map(Group::solo);
  }

  /**
   * The report about the slots for the master; empty while the store is closed.
   *
   * @param sendingTo returns the groups to which slots of a group are moving or may soon move.
   *     Called before the store is read, which then has the moves that finished in between
   */
  Optional<SlotReport> report(IntFunction<Set<Integer>> sendingTo) {
    if (!store.isOpen()) {
      return Optional.empty();
    }
    AtomicReference<SlotReport> report = new AtomicReference<>();
    int self = group().orElseThrow().id();
    Set<Integer> receivers = sendingTo.apply(self);
    use(
        opened ->
            report.set(reporter.report(self, null, opened.slots(), identity.view(), receivers)));
    return Optional.of(report.get());
  }

  private void use(Openable.Use<Store> use) {
    try {
      store.with(use);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Applies a reply of the master. */
  void replied(HeartbeatReply reply) {
    try {
      openSoon();
    } catch (IOException e) {
      LOGGER.error("This worker's store of cluster keys cannot be opened", e);
      return;
    }
    if (!store.isOpen()) {
      return;
    }
    if (!reply.revoked().isEmpty()) {
      use(opened -> opened.slots().revokeAll(reply.revoked()));
      LOGGER.warn(
          "Slots {} ([from, to, epoch]) belong to other workers, so their keys were removed from"
              + " this one",
          reply.revoked());
    }
    // After the revocations: a slot may be revoked and assigned in one reply.
    if (!reply.assignments().isEmpty()) {
      use(opened -> opened.slots().assignAll(reply.assignments()));
    }
  }
}
