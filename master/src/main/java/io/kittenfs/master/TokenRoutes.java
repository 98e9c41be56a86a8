package io.kittenfs.master;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.server.Routes;
import io.kittenfs.master.membership.ClusterFacts;
import io.kittenfs.master.registry.CreateToken;
import io.kittenfs.master.registry.DeleteToken;
import io.kittenfs.master.registry.RegistryCommand;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.master.standby.MasterPeers;
import io.kittenfs.model.AccessToken;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/** The routes with which admins list, create and delete access tokens. */
final class TokenRoutes {
  private final MasterNode node;
  private final NewTokens newTokens;
  private final InstantSource clock;
  private final ViewPropagation workers;
  private final boolean hasSecret;

  /**
   * @param workers passes changes on
   * @param hasSecret whether the cluster has a secret; without one, tokens are not checked
   */
  TokenRoutes(
      MasterNode node,
      NewTokens newTokens,
      InstantSource clock,
      ViewPropagation workers,
      boolean hasSecret) {
    this.node = node;
    this.newTokens = newTokens;
    this.clock = clock;
    this.workers = workers;
    this.hasSecret = hasSecret;
  }

  void addTo(Routes routes) {
    routes.get("/tokens", this::list);
    routes.post("/tokens", this::create);
    routes.delete("/tokens/{id}", this::delete);
  }

  /**
   * A token as the routes return it.
   *
   * @param prefixes omitted when the token is for all keys
   * @param expiresAt omitted when it never expires
   * @param token the secret text; only in the answer that creates the token, as the next two
   * @param accessKey with {@code secretKey} for S3 clients
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record TokenDocument(
      String id,
      String name,
      List<AccessToken.Right> rights,
      List<String> prefixes,
      Instant createdAt,
      Instant expiresAt,
      String token,
      String accessKey,
      String secretKey) {
    static TokenDocument of(AccessToken known, String token) {
      return new TokenDocument(
          known.id(),
          known.name(),
          known.rights(),
          known.prefixes().isEmpty() ? null : known.prefixes(),
          known.createdAt(),
          known.expiresAt(),
          token,
          token == null ? null : known.id(),
          token == null ? null : known.sha256());
    }
  }

  private void list(Exchange exchange) throws IOException {
    RegistrySnapshot now = node.use(store -> store.registry().snapshot());
    Json.write(
        exchange,
        200,
        now.view().tokens().stream()
            .filter(token -> !token.wasDeleted())
            .map(token -> TokenDocument.of(token, null))
            .toList());
  }

  private void create(Exchange exchange) throws IOException {
    if (!hasSecret) {
      throw new KittenException(
          ErrorCode.CONFLICT,
          "This cluster has no secret, so tokens are not checked. Start all nodes with"
              + " --cluster-secret-file first.");
    }
    NewTokens.Made made = newTokens.read(exchange, clock.instant());
    change(new CreateToken(made.known()));
    Json.write(exchange, 201, TokenDocument.of(made.known(), made.token()));
  }

  private void delete(Exchange exchange) {
    change(new DeleteToken(exchange.pathParameter("id"), clock.instant()));
    exchange.status(204);
  }

  /** Waits for the workers, because S3 clients do not repeat a request that was denied. */
  private void change(RegistryCommand<Void> command) {
    MasterPeers standbys = node.use(MasterStore::election).peers();
    ClusterFacts now =
        node.use(
            store -> {
              store.registry().change(command);
              return store.facts();
            });
    workers.await(now, standbys);
  }
}
