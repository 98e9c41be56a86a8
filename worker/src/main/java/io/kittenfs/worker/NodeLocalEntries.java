package io.kittenfs.worker;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.Listing;
import io.kittenfs.store.Store;
import io.kittenfs.store.StoreStats;
import io.kittenfs.wire.EntriesPage;
import io.kittenfs.wire.EntryInfo;
import io.kittenfs.wire.UsageStats;
import java.util.Optional;

/** Lists, counts and deletes a worker's node-local keys. */
final class NodeLocalEntries {
  private static final int DEFAULT_LIMIT = 100;
  private static final int MAX_LIMIT = 10_000;

  private NodeLocalEntries() {}

  /** How much the store holds. */
  static UsageStats usageStats(Store store) {
    StoreStats stats = store.stats();
    return new UsageStats(stats.keys(), stats.bytes(), stats.diskBytes());
  }

  /**
   * Adds the sizes of one store of cluster keys to the usage statistics of a worker.
   *
   * @param leadsGroup whether the worker leads the group of these keys; otherwise only the leader
   *     counts them
   */
  static UsageStats plusClusterStore(UsageStats usage, Store clusterStore, boolean leadsGroup) {
    StoreStats stats = clusterStore.stats();
    return new UsageStats(
        usage.keys(),
        usage.bytes(),
        usage.workerSize() + stats.diskBytes(),
        usage.clusterKeys() + (leadsGroup ? stats.keys() : 0),
        usage.clusterBytes() + (leadsGroup ? stats.bytes() : 0));
  }

  /** The maximum number of keys that a request asks for. */
  static int limit(Exchange exchange) {
    return exchange.query().number("limit", DEFAULT_LIMIT, 1, MAX_LIMIT);
  }

  /**
   * The page of keys for the parameters {@code after} and {@code limit}.
   *
   * @throws KittenException INVALID_REQUEST when one of them is malformed
   */
  static EntriesPage page(Store store, Exchange exchange) {
    Optional<Key> after =
        exchange.query().get("after").filter(text -> !text.isEmpty()).map(Key::of);
    Listing listing = store.list("", after, limit(exchange));
    return new EntriesPage(
        usageStats(store),
        listing.entries().stream().map(NodeLocalEntries::describe).toList(),
        listing.next().map(Key::text).orElse(null));
  }

  private static EntryInfo describe(Metadata metadata) {
    return new EntryInfo(
        metadata.key().text(),
        metadata.key().hash().toString(),
        metadata.size(),
        metadata.created());
  }

  /**
   * Deletes the key with this hash.
   *
   * @throws KittenException INVALID_REQUEST when the text is not a hash, NOT_FOUND when no key has
   *     it
   */
  static void delete(Store store, String hash) {
    boolean deleted =
        store
            .metadata(KeyHash.ofHex(hash))
            .flatMap(found -> store.delete(found.key(), new Precondition.None(), false))
            .isPresent();
    if (!deleted) {
      throw new KittenException(
          ErrorCode.NOT_FOUND, "No node-local key of this worker has this hash.");
    }
  }
}
