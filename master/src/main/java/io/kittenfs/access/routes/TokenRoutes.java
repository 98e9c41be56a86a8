package io.kittenfs.access.routes;

import com.google.common.collect.Maps;
import io.kittenfs.access.Account;
import io.kittenfs.access.AccountChange;
import io.kittenfs.access.Action;
import io.kittenfs.access.ClientSetup;
import io.kittenfs.access.Credential;
import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.AdmittedTokens;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.Query;
import io.kittenfs.http.server.Routes;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.master.node.ViewPropagation;
import io.kittenfs.master.registry.settings.ChangeAccounts;
import io.kittenfs.master.registry.settings.CreateToken;
import io.kittenfs.master.registry.settings.DeleteToken;
import io.kittenfs.master.registry.settings.EndSession;
import io.kittenfs.text.DurationText;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The routes with which admins manage all access tokens, and people their own password, keys and
 * login.
 */
public final class TokenRoutes {
  private static final String OWN_KEYS_PATH = "/ui/own/keys";
  private final MasterNode node;
  private final Supplier<CurrentTokens> current;
  private final NewTokens newTokens;
  private final ViewPropagation propagation;
  private final MasterSettings settings;

  /**
   * @param propagation sends changed tokens to the other nodes
   */
  public TokenRoutes(
      MasterNode node,
      AdmittedTokens admitted,
      NewTokens newTokens,
      ViewPropagation propagation,
      MasterSettings settings) {
    this.node = node;
    this.current = () -> new CurrentTokens(node, admitted, settings);
    this.newTokens = newTokens;
    this.propagation = propagation;
    this.settings = settings;
  }

  public void addTo(Routes routes) {
    routes
        .openTo(Access.ADMINS_AND_THEIR_SESSIONS)
        .get("/tokens", exchange -> list(exchange, any -> true));
    routes.post("/tokens", this::create, "endpoint", "ca_file");
    routes.openTo(Access.ADMINS_AND_THEIR_SESSIONS).delete("/tokens/{id}", this::delete);
    routes.postWithoutBody("/tokens/{id}/rotate", this::rotate, "overlap");
    AccessControl control = routes.control();
    routes
        .openTo(Access.KNOWN)
        .put("/tokens/{id}/password", exchange -> setPassword(exchange, control))
        .get(OWN_KEYS_PATH, exchange -> list(exchange, isChildOf(owner(exchange, control))))
        .post(OWN_KEYS_PATH, exchange -> createOwnKey(exchange, control), "endpoint", "ca_file")
        .delete(OWN_KEYS_PATH + "/{id}", exchange -> deleteOwnKey(exchange, control))
        .delete("/ui/login/session", exchange -> logOut(exchange, control));
    new UserRoutes(current, control, this::applyAccountChange).addTo(routes);
    new LinkRoutes(current, control, newTokens, this::applyAccountChange, node::now).addTo(routes);
  }

  private void list(Exchange exchange, Predicate<Credential> filter) throws IOException {
    CurrentTokens now = current.get();
    Json.write(exchange, 200, now.tokens().filter(filter).map(now::describe).toList());
  }

  private void create(Exchange exchange) throws IOException {
    if (settings.http().secret().isEmpty()) {
      throw new KittenException(
          ErrorCode.CONFLICT,
          "This store has no secret, so tokens are not checked. Restart it with"
              + " `kittenfs serve --plain-http`, with `--host ADDRESS` if other machines need"
              + " to reach it, or with --cluster-secret-file.");
    }
    NewTokens.CreatedToken made = newTokens.createFromRequest(exchange, node.now());
    requireUsable(made.known(), settings);
    Credential known = made.known();
    String parent = known.account().parent();
    if (parent != null
        && current.get().resolved(parent).filter(it -> !it.is(Credential.Kind.LINK)).isEmpty()) {
      throw KittenException.invalid("The parent is the id of a token. GET /tokens lists all.");
    }
    // If the access key is taken, CreateToken refuses with the name of the token that has the key.
    boolean isTaken =
        node.tokens().stream()
            .anyMatch(it -> !it.wasDeleted() && it.accessKey().equals(known.accessKey()));
    if (known.account().equals(Account.NONE) || isTaken) {
      propagation.change(node, new CreateToken(known));
    } else {
      applyAccountChange(known);
    }
    sendNewToken(exchange, made);
  }

  private static Credential owner(Exchange exchange, AccessControl control) {
    return control
        .tokenOf(exchange)
        .filter(Credential::canOwnAccessKeys)
        .orElseThrow(() ->
            new KittenException(
                ErrorCode.FORBIDDEN,
                "Only a user, or a person who has signed on, has keys of their own."));
  }

  private static Predicate<Credential> isChildOf(Credential owner) {
    return token -> owner.id().equals(token.account().parent());
  }

  private void createOwnKey(Exchange exchange, AccessControl control) throws IOException {
    Credential owner = owner(exchange, control);
    owner.requireMayChangeKeys();
    NewTokens.CreatedToken made = newTokens.createOwnKeyFromRequest(exchange, owner, node.now());
    requireUsable(made.known(), settings);
    exchange.notes().markAsAdministrative();
    applyAccountChange(AccountChange.of(made.known()).sentBy(owner));
    sendNewToken(exchange, made);
  }

  private void deleteOwnKey(Exchange exchange, AccessControl control) {
    Credential owner = owner(exchange, control);
    owner.requireMayChangeKeys();
    Credential key = requestedToken(exchange, isChildOf(owner));
    owner.requireMayChange(key);
    exchange.notes().markAsAdministrative();
    applyAccountChange(AccountChange.deleting(key));
    exchange.status(204);
  }

  /** Ends the session that sends this request, on all nodes. */
  private void logOut(Exchange exchange, AccessControl control) {
    Credential session =
        control
            .tokenOf(exchange)
            .filter(it -> it.session() != null)
            .orElseThrow(() ->
                KittenException.invalid("Only a session can log out. To end a token, delete it."));
    // A node that is not upgraded would go on accepting the session.
    node.upgrade().require();
    propagation.change(node, new EndSession(session.tombstoneOfSession(node.now())));
    exchange.status(204);
  }

  private void sendNewToken(Exchange exchange, NewTokens.CreatedToken made) throws IOException {
    CurrentTokens now = current.get();
    List<String> folders =
        now
            .resolved(made.known().id())
            .orElse(made.known())
            .prefixesFor(Action::appliesToObject)
            .stream()
            .filter(it -> it.endsWith("/"))
            .toList();
    Json.write(
        exchange,
        201,
        now.describe(
            made.known(), made.token(), clientConfigurations(exchange.query(), made, folders)));
  }

  private void applyAccountChange(Credential... tokens) {
    applyAccountChange(AccountChange.of(tokens));
  }

  private void applyAccountChange(AccountChange change) {
    propagation.change(node, new ChangeAccounts(change, node.now()));
  }

  private Credential requestedToken(Exchange exchange) {
    return requestedToken(exchange, any -> true);
  }

  private Credential requestedToken(Exchange exchange, Predicate<Credential> filter) {
    return current.get().require(exchange.pathParameter("id"), filter);
  }

  /**
   * Replaces a token by a new one with new keys. The old token stays valid for the requested
   * overlap. It becomes a child of the new token, so a change or deletion of the new token also
   * applies to the old one. Its keys move to the new token, and its links end with the old one.
   */
  private void rotate(Exchange exchange) throws IOException {
    Credential old = requestedToken(exchange);
    Instant now = node.now();
    Instant end =
        now.plus(
            exchange
                .query()
                .get("overlap")
                .flatMap(DurationText::parse)
                .filter(time -> time.toDays() <= 365)
                .orElseThrow(() ->
                    KittenException.invalid(
                        "Say for how long the old keys work, such as ?overlap=1h or 0s; at most a year.")));
    if (old.is(Credential.Kind.PERSON)) {
      throw new KittenException(
          ErrorCode.CONFLICT,
          "This token is a person who has signed on. Rotate one of their keys instead.");
    }
    if (old.is(Credential.Kind.USER)
        || old.account().is(Account.Flag.ROTATED)
        || old.isExpired(now)) {
      throw new KittenException(
          ErrorCode.CONFLICT,
          old.is(Credential.Kind.USER)
              ? "This token is a user. Give it another password with `kittenfs user passwd`."
              : "This token has expired, or was rotated already. Nothing was changed.");
    }
    NewTokens.CreatedToken made = newTokens.successorOf(old, now);
    String id = made.known().id();
    Credential ending =
        old.expiringAt(old.isExpired(end) ? old.expiresAt() : end)
            .with(
                Account.NONE
                    .withRevision(old.account().revision())
                    .withParent(id)
                    .withPolicy(null)
                    .with(Account.Flag.ROTATED, true));
    applyAccountChange(
        Stream.concat(
                Stream.of(made.known(), ending),
                node.tokens().stream()
                    .filter(isChildOf(old).and(it -> !it.is(Credential.Kind.LINK)))
                    .map(child -> child.with(child.account().withParent(id))))
            .toArray(Credential[]::new));
    sendNewToken(exchange, made);
  }

  private void setPassword(Exchange exchange, AccessControl control) throws IOException {
    Optional<Credential> sender = control.tokenOf(exchange);
    sender.ifPresent(Credential::requireNoSession);
    sender
        .filter(it -> !it.id().equals(exchange.pathParameter("id")))
        .ifPresent(it -> control.require(it, Credential.Right.ADMIN));
    Credential user = requestedToken(exchange);
    if (!user.is(Credential.Kind.USER)) {
      throw new KittenException(
          ErrorCode.CONFLICT,
          user.is(Credential.Kind.PERSON)
              ? "The password of this person is at the provider."
              : "This token has no password. Give it new keys with `kittenfs token rotate`.");
    }
    Credential changed = newTokens.withPassword(user, exchange);
    exchange.notes().markAsAdministrative();
    applyAccountChange(changed);
    exchange.status(204);
  }

  private static Map<String, String> clientConfigurations(
      Query query, NewTokens.CreatedToken made, List<String> folders) {
    Credential known = made.known();
    return query
        .get("endpoint")
        .map(endpoint ->
            new ClientSetup(
                endpoint,
                query.get("ca_file"),
                made.token(),
                known.accessKey(),
                known.secretKey(),
                known.prefixes().isEmpty() ? folders : known.prefixes()))
        .map(setup -> Maps.toMap(ClientSetup.PROGRAMS, setup::scriptFor))
        .orElse(null);
  }

  /**
   * Refuses a token that has the root user's access key, and a {@code safe_write} token in a
   * cluster that does not keep deleted values.
   */
  public static void requireUsable(Credential token, MasterSettings settings) {
    if (settings
        .http()
        .s3()
        .root()
        .filter(root -> root.accessKey().equals(token.accessKey()))
        .isPresent()) {
      throw new KittenException(
          ErrorCode.CONFLICT, "The root user has this access key. Choose another one.");
    }
    if ((!token.mayDestroy() || token.account().is(Account.Flag.HOLDS))
        && settings.keepDeleted().isZero()) {
      throw new KittenException(
          ErrorCode.CONFLICT,
          "With --keep-deleted 0 nothing can be brought back, so safe_write would protect nothing.");
    }
  }

  private void delete(Exchange exchange) {
    propagation.change(node, new DeleteToken(exchange.pathParameter("id"), node.now()));
    exchange.status(204);
  }
}
