package io.kittenfs.master.routes;

import com.google.common.collect.Maps;
import io.kittenfs.api.Token;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.Query;
import io.kittenfs.http.server.Routes;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.master.node.ViewPropagation;
import io.kittenfs.master.registry.CreateToken;
import io.kittenfs.master.registry.DeleteToken;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.AccessToken;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Map;

/** The routes with which admins list, create and delete access tokens. */
public final class TokenRoutes {
  private final MasterNode node;
  private final NewTokens newTokens;
  private final ViewPropagation workers;
  private final MasterSettings settings;

  /**
   * @param workers passes changes on
   */
  public TokenRoutes(
      MasterNode node, NewTokens newTokens, ViewPropagation workers, MasterSettings settings) {
    this.node = node;
    this.newTokens = newTokens;
    this.workers = workers;
    this.settings = settings;
  }

  public void addTo(Routes routes) {
    routes.get("/tokens", this::list);
    routes.post("/tokens", this::create, "endpoint", "ca_file");
    routes.delete("/tokens/{id}", this::delete);
  }

  private static Token document(
      AccessToken known, String token, Map<String, String> configurations, LocalDate lastUsedOn) {
    return new Token(
        known.id(),
        known.name(),
        known.rights().stream().map(AccessToken.Right::wireName).toList(),
        known.prefixes().isEmpty() ? null : known.prefixes(),
        known.createdAt(),
        known.expiresAt(),
        token,
        token == null && known.keys() == null ? null : known.accessKey(),
        token == null ? null : known.secretKey(),
        configurations,
        lastUsedOn);
  }

  private void list(Exchange exchange) throws IOException {
    RegistrySnapshot now = node.use(store -> store.registry().snapshot());
    Json.write(
        exchange,
        200,
        now.view().tokens().stream()
            .filter(token -> !token.wasDeleted())
            .map(token -> document(token, null, null, now.lastUseOf(token.id()).orElse(null)))
            .toList());
  }

  private void create(Exchange exchange) throws IOException {
    if (settings.http().secret().isEmpty()) {
      throw new KittenException(
          ErrorCode.CONFLICT,
          "This cluster has no secret, so tokens are not checked. Restart it with"
              + " `kittenfs serve --plain-http`, or with `--host ADDRESS` if other machines need"
              + " to reach it. Separate nodes need --cluster-secret-file.");
    }
    NewTokens.Made made = newTokens.read(exchange, node.now());
    requireUsable(made.known(), settings, node);
    workers.change(node, new CreateToken(made.known()));
    Json.write(
        exchange,
        201,
        document(made.known(), made.token(), configurations(exchange.query(), made), null));
  }

  private static Map<String, String> configurations(Query query, NewTokens.Made made) {
    AccessToken known = made.known();
    return query
        .get("endpoint")
        .map(
            endpoint ->
                new ClientSetup(
                    endpoint,
                    query.get("ca_file"),
                    made.token(),
                    known.accessKey(),
                    known.secretKey(),
                    known.prefixes()))
        .map(setup -> Maps.toMap(ClientSetup.PROGRAMS, setup::of))
        .orElse(null);
  }

  /** Refuses a token that would not work as it should in this cluster. */
  static void requireUsable(AccessToken token, MasterSettings settings, MasterNode node) {
    if (settings
        .http()
        .s3()
        .root()
        .filter(root -> root.accessKey().equals(token.accessKey()))
        .isPresent()) {
      throw new KittenException(
          ErrorCode.CONFLICT, "The root user has this access key. Choose another one.");
    }
    if (!token.mayDestroy() && settings.keepDeleted().isZero()) {
      throw new KittenException(
          ErrorCode.CONFLICT,
          "With --keep-deleted 0 nothing can be brought back, so safe_write would protect nothing.");
    }
  }

  private void delete(Exchange exchange) {
    workers.change(node, new DeleteToken(exchange.pathParameter("id"), node.now()));
    exchange.status(204);
  }
}
