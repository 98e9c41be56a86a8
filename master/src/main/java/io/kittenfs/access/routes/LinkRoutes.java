package io.kittenfs.access.routes;

import io.kittenfs.access.AccountChange;
import io.kittenfs.access.Action;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Session;
import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.HistoryAccess;
import io.kittenfs.access.http.KeyActions;
import io.kittenfs.access.http.UrlSignature;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.server.Routes;
import io.kittenfs.kv.SignRequest;
import io.kittenfs.wire.SharedLink;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Creates, lists and withdraws shared links. A link is a URL that a token of its own has signed, so
 * that it can end without the others. Thread-safe.
 */
record LinkRoutes(
    Supplier<CurrentTokens> current,
    AccessControl control,
    NewTokens newTokens,
    Consumer<AccountChange> changes,
    InstantSource clock) {

  void addTo(Routes routes) {
    routes
        .openTo(Access.KNOWN)
        .get(SharedLink.PATH, this::list)
        .post(SharedLink.PATH, this::create)
        .delete(SharedLink.PATH + "/{id}", this::withdraw);
  }

  /**
   * The token of the request; empty for the secret. Refuses a session that a policy narrows, since
   * a link has the rights of the token itself.
   */
  private Optional<Credential> sender(Exchange exchange) {
    Optional<Credential> token = control.tokenOf(exchange);
    token
        .filter(it -> it.session() != null && it.session().hasPolicy())
        .ifPresent(Credential::requireNoSession);
    return token;
  }

  private void create(Exchange exchange) throws IOException {
    SignRequest wanted = SignRequest.read(exchange);
    if (wanted.key().isEmpty()
        || !KeyActions.of(wanted.method()).all().contains(Action.GET_OBJECT)) {
      throw KittenException.invalid(
          "A link is for reading an object (GET), a folder or a bucket (ZIP). POST /kv:sign makes other URLs.");
    }
    Optional<Credential> sender = sender(exchange);
    control.requireMaySign(exchange, wanted.method(), wanted.key(), wanted.ttl());
    Instant now = clock.instant();
    Instant requestedEnd = now.plus(wanted.ttl());
    Credential link =
        newTokens.link(
            sender.filter(it -> it.session() == null || it.session().kind() != Session.Kind.SECRET),
            wanted,
            now,
            sender
                .filter(it -> endsBefore(it, requestedEnd))
                .map(Credential::expiresAt)
                .orElse(requestedEnd));
    changes.accept(AccountChange.of(link).withByUser(!control.isAdmin(exchange)));
    CurrentTokens tokens = current.get();
    Json.write(exchange, 201, describe(link, tokens, tokens.possibleParents(), sender));
  }

  /** Whether the sender has a session that may not create or learn a URL that lasts this long. */
  private static boolean endsBefore(Credential sender, Instant end) {
    return !sender.mayOutlastSession() && sender.expiresAt().isBefore(end);
  }

  private void list(Exchange exchange) throws IOException {
    CurrentTokens tokens = current.get();
    Map<String, Credential> parents = tokens.possibleParents();
    Optional<Credential> sender = sender(exchange);
    Instant now = clock.instant();
    Json.write(
        exchange,
        200,
        tokens
            .links()
            .filter(link -> HistoryAccess.mayManage(sender, link, parents))
            .sorted(Comparator.comparing(Credential::createdAt).reversed())
            .map(link -> describe(link, tokens, parents, sender))
            .filter(link -> link.expiresAt().isAfter(now))
            .toList());
  }

  private void withdraw(Exchange exchange) {
    CurrentTokens tokens = current.get();
    Optional<Credential> sender = sender(exchange);
    Credential link =
        tokens
            .links()
            .filter(it -> it.id().equals(exchange.pathParameter("id")))
            .filter(it -> HistoryAccess.mayManage(sender, it, tokens.possibleParents()))
            .findAny()
            .orElseThrow(() ->
                new KittenException(
                    ErrorCode.NOT_FOUND,
                    "No link of yours has this id. It has ended already, belongs to another user, or is a signed URL, which is not listed and cannot be withdrawn."));
    changes.accept(AccountChange.deleting(link));
    exchange.status(204);
  }

  /** Null if it has none. */
  private static Credential parentOf(Credential token, Map<String, Credential> parents) {
    return token.account().parent() == null ? null : parents.get(token.account().parent());
  }

  private static SharedLink describe(
      Credential link,
      CurrentTokens tokens,
      Map<String, Credential> parents,
      Optional<Credential> sender) {
    String method = link.account().linkMethod();
    String key = link.prefixes().get(0);
    Optional<Credential> effective = tokens.resolved(link.id());
    Credential owner = parentOf(link, parents);
    KeyActions needed = KeyActions.of(method);
    return new SharedLink(
        link.id(),
        key,
        sender.filter(it -> endsBefore(it, link.expiresAt())).isPresent()
            ? null
            : SignRequest.urlOf(
                method, key, UrlSignature.make(link, method, key, link.expiresAt())),
        owner == null ? null : owner.name(),
        link.account().parent(),
        link.createdAt(),
        effective.orElse(link).expiresAt(),
        tokens.lastUseOf(link),
        effective
            .filter(it ->
                needed.all().stream()
                    .allMatch(action -> it.grants().allow(action, key, needed.isForKey())))
            .isEmpty());
  }
}
