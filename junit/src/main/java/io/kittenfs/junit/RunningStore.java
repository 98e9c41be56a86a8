package io.kittenfs.junit;

import io.kittenfs.client.KittenClient;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A server with its directory, its credentials and a client. */
record RunningStore(
    Path directory,
    Closeable server,
    URI endpoint,
    KittenClient client,
    String token,
    String secretKey)
    implements TestStore {
  private static final String ACCESS_KEY = "test";

  static RunningStore start(ServerLoader loader) throws IOException {
    Path directory = Files.createTempDirectory("kittenfs-store");
    String token = UUID.randomUUID().toString();
    String secretKey = UUID.randomUUID().toString();
    try {
      Closeable server =
          loader.start(
              directory,
              Map.of(
                  "KITTEN_CLUSTER_SECRET_FILE",
                  Files.writeString(Files.createTempFile(directory, "secret", ""), token)
                      .toString(),
                  "KITTEN_ROOT_USER",
                  ACCESS_KEY,
                  "KITTEN_ROOT_PASSWORD",
                  secretKey,
                  // The native engine needs a system property, and cannot be unloaded.
                  "KITTEN_ENGINE",
                  "java",
                  // Machines for builds often have little space left.
                  "KITTEN_MIN_FREE",
                  "0"));
      URI endpoint = (URI) ((Supplier<?>) server).get();
      return new RunningStore(
          directory,
          server,
          endpoint,
          KittenClient.at(endpoint.toString()).token(token).build(),
          token,
          secretKey);
    } catch (IOException | RuntimeException e) {
      delete(directory);
      throw e;
    }
  }

  @Override
  public String accessKey() {
    return ACCESS_KEY;
  }

  void stop() throws IOException {
    client.close();
    try {
      server.close();
    } finally {
      delete(directory);
    }
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  @Override
  public String toString() {
    return "KittenFS at " + endpoint;
  }
}
