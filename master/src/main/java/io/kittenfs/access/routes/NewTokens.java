package io.kittenfs.access.routes;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.access.Account;
import io.kittenfs.access.ChosenKeys;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Credential.Right;
import io.kittenfs.access.Grant;
import io.kittenfs.access.OwnRights;
import io.kittenfs.access.TokenName;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.JsonBodies;
import io.kittenfs.kv.SignRequest;
import io.kittenfs.text.DurationText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Creates access tokens from requests. Safe for use by many threads. */
public final class NewTokens {

  /**
   * The largest request body, in bytes. It is small because every worker stores the description of
   * each token.
   */
  private static final int BODY_LIMIT = 8 << 10;

  private static final Set<String> FIELDS =
      Set.of(
          "name",
          "rights",
          "prefixes",
          "ttl",
          "access_key",
          "secret_key",
          "password",
          "grants",
          "policies",
          "parent");
  private static final Set<String> FIELDS_OF_OWN_KEY = Set.of("name", "rights", "prefixes", "ttl");
  private static final Duration MAX_TTL = Duration.ofDays(3650);
  private static final String REQUEST_HELP =
      "Send a JSON object of at most 8 KiB, such as {\"name\": \"ci\", \"rights\": [\"read\","
          + " \"write\"], \"prefixes\": [\"photos/\"], \"ttl\": \"30d\"}. Rights are read, write,"
          + " safe_write and admin. Without prefixes the token is for all keys; without ttl it never"
          + " expires. With access_key and secret_key you choose its keys for S3. In place of rights and prefixes, give grants such as [{\"prefix\": \"inbox/\", \"actions\": [\"list\", \"put\"]}], policies, or the id of a parent.";

  private final RandomGenerator random;
  private final Bulkhead passwordHashLimit;

  /**
   * @param random must be unpredictable
   * @param passwordHashLimit limits how many passwords are hashed at once
   */
  public NewTokens(RandomGenerator random, Bulkhead passwordHashLimit) {
    this.passwordHashLimit = passwordHashLimit;
    this.random = random;
  }

  /**
   * A new token.
   *
   * @param token the secret text, which is not stored
   * @param known what the nodes store
   */
  record CreatedToken(String token, Credential known) {}

  /** The body of a request. */
  private record Wanted(
      String name,
      List<Right> rights,
      List<String> prefixes,
      String ttl,
      String accessKey,
      String secretKey,
      String password,
      List<Grant.PrefixAndVerbs> grants,
      List<String> policies,
      String parent) {
    /** Whether the request has grants or policies, which replace rights and prefixes. */
    boolean hasGrants() {
      return grants != null || policies != null;
    }

    Account account() {
      return Account.NONE
          .with()
          .parent(parent)
          .grants(grants)
          .policies(policies)
          .build()
          .with(Account.Flag.HOLDS, hasGrants() && rights != null)
          .with(Account.Flag.INHERITS, parent != null && !hasGrants() && rights == null);
    }

    Wanted asChildOf(Credential owner) {
      return new Wanted(name, rights, prefixes, ttl, null, null, null, null, null, owner.id());
    }
  }

  /**
   * Creates the token that the body of a request describes.
   *
   * @throws KittenException INVALID_REQUEST when the body is invalid
   */
  CreatedToken createFromRequest(Exchange exchange, Instant now) throws IOException {
    return make(parseRequest(exchange, FIELDS), now);
  }

  /**
   * Creates the access key that a user, or a person who logged in with single sign-on, requests for
   * themselves. The key is a child token of {@code owner}, so it never has more rights than the
   * owner.
   */
  CreatedToken createOwnKeyFromRequest(Exchange exchange, Credential owner, Instant now)
      throws IOException {
    CreatedToken made = make(parseRequest(exchange, FIELDS_OF_OWN_KEY).asChildOf(owner), now);
    return new CreatedToken(made.token(), made.known().named(owner.nameOfKey(made.known().name())));
  }

  private static Wanted parseRequest(Exchange exchange, Set<String> fields) throws IOException {
    return JsonBodies.parseStrictly(
        JsonBodies.body(exchange, BODY_LIMIT, REQUEST_HELP), Wanted.class, fields, REQUEST_HELP);
  }

  private ChosenKeys keysOf(Wanted wanted) {
    if (wanted.password() == null) {
      return wanted.accessKey() == null && wanted.secretKey() == null
          ? null
          : ChosenKeys.forToken(wanted.accessKey(), wanted.secretKey());
    }
    if (wanted.secretKey() != null || wanted.parent() != null) {
      throw invalid(
          "A password is for a user, and is stored as a hash. Omit secret_key and parent.");
    }
    return hashLoginPassword(wanted.accessKey(), wanted.password());
  }

  private ChosenKeys hashLoginPassword(String name, String password) {
    try (Bulkhead.Place place = passwordHashLimit.place()) {
      place.take();
      return ChosenKeys.forLogin(name, password, random);
    }
  }

  private CreatedToken make(Wanted wanted, Instant now) {
    validateRequest(wanted);
    ChosenKeys keys = keysOf(wanted);
    String token = Credential.newTokenText(random);
    return new CreatedToken(
        token,
        Credential.of(
                Credential.hashOf(token),
                wanted.name(),
                wanted.hasGrants() || wanted.rights() == null ? List.of() : wanted.rights(),
                Optional.ofNullable(wanted.prefixes()).orElse(List.of()),
                now,
                Optional.ofNullable(wanted.ttl()).map(ttl -> now.plus(parseTtl(ttl))))
            .with(keys)
            .with(wanted.account())
            .withKind(
                keys != null && wanted.parent() == null
                    ? Credential.Kind.USER
                    : Credential.Kind.TOKEN));
  }

  /** The token of a shared link; see {@link Credential#ofLink}. */
  Credential link(Optional<Credential> owner, SignRequest wanted, Instant now, Instant end) {
    return Credential.ofLink(owner, wanted.method(), wanted.key(), now, end, random);
  }

  /** A token with new keys that copies everything else from the old token. */
  CreatedToken successorOf(Credential old, Instant now) {
    String token = Credential.newTokenText(random);
    return new CreatedToken(
        token,
        Credential.of(
                Credential.hashOf(token),
                old.name(),
                old.rights(),
                old.prefixes(),
                now,
                Optional.ofNullable(old.expiresAt()))
            .with(old.account()));
  }

  /**
   * A copy of the user with the new password from the body of the request. It is stored as a hash,
   * unless the request asks for a password that is also a key for S3.
   */
  Credential withPassword(Credential user, Exchange exchange) throws IOException {
    record Body(String password, Boolean loginOnly) {}
    String usage = "Send {\"password\": \"…\"}.";
    Body body =
        JsonBodies.parseStrictly(
            JsonBodies.body(exchange, BODY_LIMIT, usage),
            Body.class,
            Set.of("password", "login_only"),
            usage);
    return Objects.requireNonNullElse(body.loginOnly(), true)
        ? user.withNewTokenText(random).with(hashLoginPassword(user.accessKey(), body.password()))
        : user.withPassword(body.password(), random);
  }

  private static void validateRequest(Wanted wanted) {
    if (wanted.name() == null) {
      throw invalid("A token needs a name. " + REQUEST_HELP);
    }
    Optional<String> whyInvalid = TokenName.whyInvalid(wanted.name());
    if (whyInvalid.isPresent()) {
      throw invalid(whyInvalid.get());
    }
    if (wanted.hasGrants() || (wanted.parent() != null && wanted.rights() == null)) {
      checkGrants(wanted);
      return;
    }
    if (wanted.rights() == null || wanted.rights().isEmpty() || wanted.rights().contains(null)) {
      throw invalid("A token needs at least one right. " + REQUEST_HELP);
    }
    if (wanted.rights().contains(Right.SAFE_WRITE)
        && (wanted.rights().contains(Right.WRITE) || wanted.rights().contains(Right.ADMIN))) {
      throw invalid(
          "With write or admin, a token can destroy. Give safe_write alone, or with read.");
    }
    if (wanted.prefixes() == null) {
      if (wanted.password() != null && !wanted.rights().contains(Right.ADMIN)) {
        throw invalid(
            "A user gets only the buckets that you name in prefixes. For all buckets, send grants such as [{\"prefix\": \"\", \"actions\": [\"list\", \"get\"]}] in place of rights.");
      }
      return;
    }
    if (wanted.rights().contains(Right.ADMIN)) {
      throw invalid("A token with the admin right is for all keys. Omit prefixes.");
    }
    if (wanted.prefixes().isEmpty() || wanted.prefixes().contains(null)) {
      throw invalid("Prefixes are empty or null. For a token for all keys, omit them.");
    }
    if (wanted.prefixes().contains("")) {
      throw invalid("The empty prefix matches all keys. For a token for all keys, omit prefixes.");
    }
    wanted.prefixes().forEach(Grant::requireFolder);
  }

  private static void checkGrants(Wanted wanted) {
    if (wanted.prefixes() != null
        || (wanted.rights() != null && !wanted.rights().equals(List.of(Right.SAFE_WRITE)))) {
      throw invalid(
          "Give either rights and prefixes, or grants and policies. Only safe_write goes with both.");
    }
    if ((wanted.grants() != null
            && wanted.grants().stream().anyMatch(it -> it == null || it.actions().isEmpty()))
        || (wanted.policies() != null && wanted.policies().contains(null))) {
      throw invalid(
          "A grant needs some of the actions list, get, put and delete, and a policy its name.");
    }
    List<Grant.PrefixAndVerbs> grants = wanted.account().grants();
    grants.forEach(grant -> Grant.requireFolder(grant.prefix()));
    grants.forEach(new OwnRights(false, grants)::requireEffective);
  }

  private static Duration parseTtl(String ttl) {
    return DurationText.parse(ttl)
        .filter(time -> !time.isZero() && time.compareTo(MAX_TTL) <= 0)
        .orElseThrow(
            () -> invalid("The ttl must be a time such as 12h or 30d, at most ten years (3650d)."));
  }
}
