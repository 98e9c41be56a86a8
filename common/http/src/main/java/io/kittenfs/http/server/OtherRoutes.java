package io.kittenfs.http.server;

import io.javalin.http.HandlerType;
import io.kittenfs.http.Exchange;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;

/**
 * Registers the routes whose paths do not end in a key. They go to Javalin, except in a simulation.
 */
@FunctionalInterface
interface OtherRoutes {
  /**
   * Adds a route.
   *
   * @param handler gets each request, and a way to read the status of its response
   */
  void add(HandlerType method, String path, BiConsumer<Exchange, IntSupplier> handler);
}
