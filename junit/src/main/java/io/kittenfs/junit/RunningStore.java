package io.kittenfs.junit;

import io.kittenfs.client.KittenClient;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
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

  static RunningStore start(ServerLoader loader, KittenFs settings) throws IOException {
    Path directory = Files.createTempDirectory("kittenfs-store");
    String secret = UUID.randomUUID().toString();
    String secretKey = UUID.randomUUID().toString();
    // Unlike the secret, the keys of the root user can sign URLs.
    String token = ACCESS_KEY + ":" + secretKey;
    try {
      Closeable server =
          loader.start(
              directory,
              Map.of(
                  "KITTEN_CLUSTER_SECRET_FILE",
                  Files.writeString(Files.createTempFile(directory, "secret", ""), secret)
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
                  "0"),
              flags(settings),
              List.of(settings.buckets()));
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

  private static List<String> flags(KittenFs settings) {
    return Stream.concat(
            Stream.of(settings.flags()),
            Stream.of("--strict-buckets").filter(flag -> settings.strictBuckets()))
        .toList();
  }

  @Override
  public String accessKey() {
    return ACCESS_KEY;
  }

  void stop() throws IOException {
    client.close();
    // The flag of a test that was interrupted would cut the stop short.
    boolean wasInterrupted = Thread.interrupted();
    try {
      server.close();
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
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
