package io.kittenfs.http;

import io.kittenfs.model.Key;
import java.io.IOException;

/** Answers a GET without conditions from memory, if it can. Safe for use by many threads. */
@FunctionalInterface
public interface MemoryRead {
  /** Returns whether the response is in the exchange; if not, nothing happened. Must not wait. */
  boolean answer(Exchange exchange, Key key) throws IOException;
}
