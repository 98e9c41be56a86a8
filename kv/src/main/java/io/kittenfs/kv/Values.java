package io.kittenfs.kv;

import io.kittenfs.http.Exchange;
import io.kittenfs.http.request.BodySource;
import io.kittenfs.model.Key;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** Answers requests about values from a copy on this node. Safe for use by many threads. */
public interface Values {
  /** Answers a GET or a HEAD. */
  void get(Exchange exchange, Key key) throws IOException;

  /** The same with the value that the key holds for undo. */
  void getHeld(Exchange exchange, Key key) throws IOException;

  /**
   * As {@link #get}, without waiting for the disk or the client.
   *
   * @return whether the response is in the exchange; if not, nothing happened
   */
  boolean tryGet(Exchange exchange, Key key) throws IOException;

  /** Stores the value that a client sends. */
  void put(Exchange exchange, Key key, PutHead head, BodySource body) throws IOException;

  /**
   * As {@link #put}, for a small value that has arrived, without waiting.
   *
   * @return as a {@link io.kittenfs.http.NonBlockingRoute} does
   */
  CompletableFuture<Boolean> tryPut(Exchange exchange, Key key, PutHead head, byte[] body)
      throws IOException;

  /** Deletes a value. */
  void delete(Exchange exchange, Key key) throws IOException;

  /** Changes when a key expires. */
  void touch(Exchange exchange, Key key) throws IOException;
}
