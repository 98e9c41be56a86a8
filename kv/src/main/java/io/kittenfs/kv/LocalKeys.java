package io.kittenfs.kv;

import io.kittenfs.cluster.LocalWorker;
import io.kittenfs.http.Exchange;
import io.kittenfs.model.Key;
import io.kittenfs.wire.KeyReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalInt;

/**
 * The cluster keys of a worker in this process, as {@code /kv} answers with them. Safe for use by
 * many threads.
 */
public interface LocalKeys extends LocalWorker {

  /** Whether the worker has a copy of a slot, as far as it knows without waiting. */
  boolean hasReplicaOf(int slot);

  /**
   * Serves requests about the keys of a slot from the worker's copy. These throw NotOwnerException
   * or NotLeaderException when another worker answers for it.
   */
  Values values(int slot);

  /**
   * Answers a read from the worker's copy at once, whether or not it leads.
   *
   * @param maxStale how old the answer may be
   * @throws io.kittenfs.error.NotOwnerException when the key's slot is not here
   * @throws io.kittenfs.error.KittenException UNAVAILABLE when the copy may be older than that, or
   *     is closed
   */
  void readStale(Exchange exchange, Key key, Duration maxStale) throws IOException;

  /**
   * Reads what a copy has of a key.
   *
   * @param group the id of a replicated group whose copy on the worker is read, whether or not it
   *     leads; empty for the copy that answers for the key, which throws as for {@link #values}
   */
  KeyReplica explain(Key key, OptionalInt group) throws IOException;
}
