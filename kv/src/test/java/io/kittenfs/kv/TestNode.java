package io.kittenfs.kv;

import io.kittenfs.http.RawClient;
import io.kittenfs.http.server.HttpService;
import io.kittenfs.http.server.LoopbackSettings;
import io.kittenfs.http.server.Routes;
import io.kittenfs.keys.ReadSource;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.store.Store;
import io.kittenfs.store.TestStores;
import io.kittenfs.store.keys.BodyRules;
import io.kittenfs.store.keys.StoreKeys;
import io.kittenfs.tls.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A real HTTP service with the value routes on a real store, on a free port. Threads that may wait
 * answer everything below {@code /waiting}.
 */
public final class TestNode implements AutoCloseable {
  private final Store store;
  private final HttpService service;

  private TestNode(Store store, HttpService service) {
    this.store = store;
    this.service = service;
  }

  /** A node that takes values of any size and imports nothing. */
  public static TestNode start(Path directory) {
    return start(directory, BodyRules.withImports(Long.MAX_VALUE, Optional.empty()));
  }

  /** A node with these rules. */
  public static TestNode start(Path directory, BodyRules bodies) {
    return start(directory, bodies, routes -> {});
  }

  /** A node with these rules and more routes. */
  public static TestNode start(Path directory, BodyRules bodies, Consumer<Routes> more) {
    return start(directory, bodies, TlsFiles.NONE, more);
  }

  /** A node that uses TLS with these files, takes values of any size and has more routes. */
  public static TestNode start(Path directory, TlsFiles tls, Consumer<Routes> more) {
    return start(directory, BodyRules.withImports(Long.MAX_VALUE, Optional.empty()), tls, more);
  }

  private static TestNode start(
      Path directory, BodyRules bodies, TlsFiles tls, Consumer<Routes> more) {
    Store store = TestStores.open(directory.resolve("store"));
    ValueHandler values = new ValueHandler(new StoreKeys(use -> use.use(store), bodies));
    HttpService service =
        HttpService.start(
            LoopbackSettings.anyPort("kitten.example", "cluster-worker-*").withTls(tls),
            () -> NodeIdentity.ofMaster(Optional.empty()),
            routes -> {
              routes
                  .putKey("/put", values::tryPut, values::put, "ttl")
                  .getValue(
                      "/get",
                      (exchange, key, none) -> values.tryGet(exchange, key, ReadSource.CURRENT),
                      values::get)
                  .deleteKey("/delete", values::delete)
                  .putKey("/waiting/put", values::put, "ttl")
                  .getValue("/waiting/get", values::get);
              more.accept(routes);
            });
    return new TestNode(store, service);
  }

  public RawClient client() {
    return new RawClient(service.port());
  }

  public HttpService service() {
    return service;
  }

  public Store store() {
    return store;
  }

  @Override
  public void close() {
    service.close();
    try {
      store.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
