package io.kittenfs.access.routes;

import com.google.common.collect.Maps;
import io.kittenfs.access.Account;
import io.kittenfs.access.Credential;
import io.kittenfs.access.OwnRights;
import io.kittenfs.access.http.AdmittedTokens;
import io.kittenfs.access.policy.TokenResolver;
import io.kittenfs.api.Token;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.master.registry.RegistrySnapshot;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.wire.TokenInfo;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The master's tokens at one moment, with what each may do. Immutable. */
final class CurrentTokens {
  private final RegistrySnapshot registry;
  private final Optional<Credential> root;
  private final TokenResolver resolver;

  CurrentTokens(MasterNode node, AdmittedTokens admitted, MasterSettings settings) {
    registry = node.withStore(store -> store.registry().snapshot());
    root = settings.http().s3().root().map(Credential::ofRoot);
    resolver = new TokenResolver(Stream.concat(root.stream(), admitted.get().stream()), rules());
  }

  ClusterSettings rules() {
    return registry.view().settings();
  }

  private Stream<Credential> stored() {
    return registry.view().tokens().stream().filter(token -> !token.wasDeleted());
  }

  /** The stored tokens that are no links. */
  Stream<Credential> tokens() {
    return stored().filter(token -> !token.is(Credential.Kind.LINK));
  }

  Stream<Credential> links() {
    return stored().filter(it -> it.is(Credential.Kind.LINK));
  }

  /** The root user and the stored tokens that are no links, by id. */
  Map<String, Credential> possibleParents() {
    return Maps.uniqueIndex(Stream.concat(root.stream(), tokens()).iterator(), Credential::id);
  }

  /** The stored token that has this id and meets a condition; throws NOT_FOUND if there is none. */
  Credential require(String id, Predicate<Credential> condition) {
    return tokens()
        .filter(it -> it.id().equals(id) && condition.test(it))
        .findAny()
        .orElseThrow(() ->
            new KittenException(
                ErrorCode.NOT_FOUND, "There is no token with this id. GET /tokens lists all."));
  }

  /** The token with its effective grants; empty if it or a parent is deleted or disabled. */
  Optional<Credential> resolved(String id) {
    return resolver.withId(id);
  }

  /** Null if no use is known. */
  LocalDate lastUseOf(Credential token) {
    return registry.lastUseOf(token.id()).orElse(null);
  }

  /** Describes a token for the API, without its secrets. */
  TokenInfo describe(Credential credential) {
    return describe(credential, null, null);
  }

  /**
   * Describes a token for the API. If the token has account data, such as grants, policies or a
   * parent, the rights and prefixes in the result only summarize what it may do.
   */
  TokenInfo describe(Credential credential, String secretText, Map<String, String> configurations) {
    Credential shown = resolver.withId(credential.id()).orElseGet(() -> withOwnGrants(credential));
    List<String> prefixes =
        credential.account().equals(Account.NONE)
            ? credential.prefixes()
            : shown.prefixesFor(any -> true);
    return new TokenInfo(
        new Token(
            credential.id(),
            credential.name(),
            shown.shownRights().stream().map(Credential.Right::wireName).toList(),
            prefixes.isEmpty() ? null : prefixes,
            credential.createdAt(),
            shown.expiresAt(),
            secretText,
            secretText == null && credential.keys() == null ? null : credential.accessKey(),
            secretText == null ? null : credential.secretKey(),
            configurations,
            lastUseOf(credential)),
        credential.kind(),
        credential.account(),
        OwnRights.of(credential),
        RightsText.of(credential, resolver, rules()));
  }

  /** What a disabled token would have by itself, so that its summary does not come out empty. */
  private static Credential withOwnGrants(Credential token) {
    return token.withGrants(
        token.grants().plus(token.account().grants(), token.account().is(Account.Flag.HOLDS)));
  }
}
