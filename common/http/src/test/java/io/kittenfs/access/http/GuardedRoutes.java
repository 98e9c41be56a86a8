package io.kittenfs.access.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.AccountChange;
import io.kittenfs.access.ClusterSecret;
import io.kittenfs.access.Credential;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import io.kittenfs.wire.WireJson;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/**
 * Sends requests to all routes of a node with some credentials, to find out which they may use. The
 * node has the secret {@link #CLUSTER}.
 */
public final class GuardedRoutes {
  /** The text of the cluster's secret. */
  public static final String SECRET = "nobody-guesses-what-the-kittens-know";

  /** The cluster's secret. */
  public static final ClusterSecret CLUSTER = ClusterSecret.of(SECRET);

  private final List<String> routes;
  private final RawClient client;

  /**
   * @param routes all routes of the node, each as {@code GET /kv/{key}}
   */
  public GuardedRoutes(List<String> routes, int port) {
    this.routes = routes;
    this.client = new RawClient(port);
  }

  /** The header field that names the owner of a token. */
  public static String bearer(String token) {
    return "Authorization: Bearer " + token;
  }

  /** The routes that a client with these header fields may use. */
  public List<String> openTo(String... headers) {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      // In parallel: requests about keys wait long where no worker has them.
      List<CompletableFuture<Boolean>> open =
          routes.stream()
              .map(route -> CompletableFuture.supplyAsync(() -> isOpen(route, headers), threads))
              .toList();
      return IntStream.range(0, routes.size())
          .filter(route -> open.get(route).join())
          .mapToObj(routes::get)
          .toList();
    } finally {
      threads.shutdown();
    }
  }

  private boolean isOpen(String route, String... headers) {
    String method = route.substring(0, route.indexOf(' '));
    String path =
        route
            .substring(method.length() + 1)
            .replace("{key}", "a/key")
            .replace("{name}", "name")
            .replaceAll("\\{\\w+}", "0");
    Reply reply = client.send(method, path, headers);
    return reply.status() != 401 && reply.status() != 403;
  }

  /**
   * Stores a token as an earlier release may have, with prefixes that a new token cannot have, and
   * returns its text.
   */
  public static String storeEarlierToken(
      RawClient master, List<Credential.Right> rights, List<String> prefixes) {
    String text = "kfs_earlier" + prefixes.hashCode();
    Credential token =
        Credential.of(
            Credential.hashOf(text), "earlier", rights, prefixes, Instant.now(), Optional.empty());
    assertThat(
            master
                .sendText(
                    "POST",
                    "/local/accounts",
                    WireJson.text(AccountChange.of(token)),
                    bearer(SECRET))
                .status())
        .isEqualTo(204);
    return text;
  }
}
