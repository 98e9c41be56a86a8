package io.kittenfs.master.node;

import io.kittenfs.access.Credential;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.master.registry.Registry;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.standby.Election;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.PublicPrefixes;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.tasks.Openable;
import io.kittenfs.wire.UpgradeGate;
import io.kittenfs.wire.cluster.ClusterView;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The master's store, open or closed. Safe for use by many threads. */
public final class MasterNode implements Closeable {
  private final Openable<MasterStore> store;

  /** The registry that was opened last. It is still read after the store was closed. */
  private volatile Registry lastRegistry;

  private volatile Election lastElection;

  /** A node whose store is closed. */
  public MasterNode(MasterStore.Dependencies dependencies) {
    this.store =
        new Openable<>(
            () -> {
              MasterStore opened = MasterStore.open(dependencies);
              lastRegistry = opened.registry();
              lastElection = opened.election();
              return opened;
            },
            dependencies.scheduler());
  }

  /** Opens the store unless it is open. */
  public void open() throws IOException {
    store.open();
  }

  /**
   * Calls a function with the store, which stays open meanwhile.
   *
   * @throws KittenException UNAVAILABLE when the store is closed
   */
  public <R> R withStore(Function<MasterStore, R> use) {
    return withStoreIfOpen(use)
        .orElseThrow(() ->
            new KittenException(
                ErrorCode.UNAVAILABLE,
                "The server's catalog is closed. Restart the server to open it. POST / does that, too."));
  }

  /**
   * Calls a function with the store, and sends its result as a JSON response. Like {@link
   * #withStore}, throws UNAVAILABLE when the store is closed.
   */
  public void answer(Exchange exchange, Function<MasterStore, ?> buildResponse) throws IOException {
    Json.write(exchange, 200, withStore(buildResponse));
  }

  /**
   * Calls a function with the store, which stays open meanwhile; empty when the store is closed.
   */
  public <R> Optional<R> withStoreIfOpen(Function<MasterStore, R> use) {
    return store.applyIfOpen(use);
  }

  /** The current view of the cluster, or the last one when the store is closed. */
  public ClusterView view() {
    Registry known = lastRegistry;
    return known == null ? ClusterView.EMPTY : known.snapshot().view();
  }

  /**
   * If the registry is empty, restarts the grace period in which the workers of an existing cluster
   * can report.
   */
  public void beginGraceIfEmpty() throws IOException {
    boolean _ =
        store.use(open -> {
          if (open.registry().snapshot().isEmpty()) {
            open.registrar().beginGrace();
          }
        });
  }

  /** Since when a worker is down; empty while it is not, or the store is closed. */
  public Optional<Instant> downSince(int worker) {
    return withStoreIfOpen(store -> store.downSince(worker)).flatMap(since -> since);
  }

  /**
   * Returns the cluster's tokens. While this master does not know them, throws UNAVAILABLE, which
   * clients retry. With an incomplete list, valid requests would be denied, and clients do not
   * retry those.
   */
  public List<Credential> tokens() {
    requireRegistry();
    return view().tokens();
  }

  /**
   * Returns the cluster's settings, including those of the buckets. If they make a prefix public
   * but may be outdated, throws UNAVAILABLE as {@link #tokens} does, because the prefix may be
   * private by now.
   */
  public ClusterSettings rules() {
    ClusterSettings rules = view().settings();
    if (!rules.buckets().isEmpty()) {
      try {
        requireRegistry();
      } catch (KittenException e) {
        if (!rules.publicPrefixes().equals(PublicPrefixes.NONE)) {
          throw e;
        }
      }
    }
    return rules;
  }

  /**
   * Returns the current time to use as the timestamp of a change. Like {@link #withStore}, throws
   * UNAVAILABLE when the store is closed.
   */
  public Instant now() {
    return Instant.ofEpochMilli(withStore(MasterStore::time).forDating());
  }

  /** As {@link Election#hasLatestDecisions}. */
  public boolean hasLatestDecisions() {
    return lastElection.hasLatestDecisions();
  }

  /** Whether this master is the acting master and its store is open. */
  public boolean isActing() {
    return store.isOpen() && lastElection.isActing();
  }

  /**
   * Throws UNAVAILABLE if this master's registry may be outdated: while the master is still joining
   * its cluster, or if it is not the acting master and its store is closed or has failed.
   */
  public void requireRegistry() {
    if ((!store.isOpen() || lastRegistry.hasFailed()) && !lastElection.isActing()) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE,
          "This server's catalog is closed or has failed, so it may not know the latest"
              + " tokens. Use another machine. Restart this one, or send it POST / with the"
              + " secret.");
    }
    if (!lastElection.hasRegistry()) {
      throw new KittenException(
          ErrorCode.UNAVAILABLE,
          "This machine is still joining its store. Try again, or use another one.");
    }
  }

  /**
   * Whether this master answers requests itself instead of forwarding them to the acting master.
   * Only then does it know the latest events and moves, so its live feeds end otherwise.
   */
  public boolean answersWithoutForwarding() {
    return lastElection.role().answersItself();
  }

  /**
   * The identity of this master. It has no cluster id while no worker has registered since it was
   * new or cleared, because the first worker may bring the id along.
   */
  public NodeIdentity self() {
    Registry known = lastRegistry;
    RegistrySnapshot now = known == null ? null : known.snapshot();
    return NodeIdentity.ofMaster(
        now == null || now.isEmpty() ? Optional.empty() : Optional.of(now.view().cluster()));
  }

  /** Waits until the store is no longer in use, then closes it. Idempotent. */
  @Override
  public void close() throws IOException {
    store.close();
  }

  /** The gate of this master's cluster. */
  public UpgradeGate upgrade() {
    return new MasterGate(this);
  }
}
