package io.kittenfs.access;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.text.WireName;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The part of a token that the nodes store. The token's text, which identifies a client, cannot be
 * derived from this record, but the stored hash is enough to sign URLs. Immutable.
 *
 * @param id the first digits of the token's SHA-256, by which users refer to the token
 * @param name what it is for
 * @param sha256 the SHA-256 of the token, in hex; null, and not written, once it is deleted: the
 *     rest stays as a tombstone, so that nodes that missed the deletion cannot bring the token back
 * @param rights what its owner may do
 * @param prefixes its owner may use only keys that start with one of these; empty, and not written,
 *     for all keys
 * @param createdAt when it was made
 * @param expiresAt when it expires; null, and not written, for never
 * @param keys the access key and the secret key for S3; null, and not written, if the id and the
 *     SHA-256 serve as these keys
 * @param grants not stored. Derived from the rights and prefixes alone, until a node has resolved
 *     the account
 * @param session not stored; null unless a request has a session in place of this token
 */
@RecordBuilder
public record Credential(
    Kind kind,
    String id,
    String name,
    @JsonInclude(JsonInclude.Include.NON_NULL) String sha256,
    List<Right> rights,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> prefixes,
    Instant createdAt,
    @JsonInclude(JsonInclude.Include.NON_NULL) Instant expiresAt,
    @JsonInclude(JsonInclude.Include.NON_NULL) ChosenKeys keys,
    Account account,
    @JsonIgnore Grants grants,
    @JsonIgnore Session.Keys session)
    implements CredentialBuilder.With {
  private static final int ID_DIGITS = 12;

  /** The id of the root user. */
  public static final String ROOT_ID = "0".repeat(ID_DIGITS);

  /** A token without an account. */
  public Credential(
      Kind kind,
      String id,
      String name,
      String sha256,
      List<Right> rights,
      List<String> prefixes,
      Instant createdAt,
      Instant expiresAt,
      ChosenKeys keys) {
    this(kind, id, name, sha256, rights, prefixes, createdAt, expiresAt, keys, null, null, null);
  }

  /** What a credential stands for. */
  public enum Kind implements WireName {
    /** The token of a program, or an access key of its parent. */
    TOKEN,
    /** A user, who has a name and a password, and no parent. */
    USER,
    /** A {@link Person}, who signs on through the OpenID provider. */
    PERSON,
    /** A shared link, which signs only one URL. */
    LINK,
    /** The root user of a node, who is not stored. */
    ROOT,
    /** The tombstone of a deleted credential. */
    DELETED,
    /** The tombstone of a session whose holder has logged out. */
    ENDED_SESSION
  }

  /** A permission of a token. */
  public enum Right implements WireName {
    /** Read values, the metadata of keys, and the state of the cluster. */
    READ,
    /** Store and delete values. */
    WRITE,
    /** Store and delete values, but only in ways that can be undone. */
    SAFE_WRITE,
    /** Everything. */
    ADMIN;
  }

  /** Copies the lists, and checks what arrives from other nodes. */
  public Credential {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(id, "id");
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(createdAt, "created_at");
    rights = List.copyOf(rights);
    prefixes = prefixes == null ? List.of() : List.copyOf(prefixes);
    account = Objects.requireNonNullElse(account, Account.NONE);
    grants = grants == null ? Grants.of(rights, prefixes) : grants;
  }

  /** The SHA-256 by which nodes know a token, or the secret that is sent in place of one. */
  public static HashCode hashOf(String token) {
    return Hashing.sha256().hashString(token, StandardCharsets.UTF_8);
  }

  /** The stored part of a new token with this hash. */
  public static Credential of(
      HashCode sha256,
      String name,
      List<Right> rights,
      List<String> prefixes,
      Instant createdAt,
      Optional<Instant> expiresAt) {
    String hex = sha256.toString();
    return new Credential(
        Kind.TOKEN,
        hex.substring(0, ID_DIGITS),
        name,
        hex,
        rights,
        prefixes,
        createdAt,
        expiresAt.orElse(null),
        null);
  }

  /** A token without any rights, whose text nobody knows. */
  public static Credential withoutRights(String name, Instant createdAt, RandomGenerator random) {
    return of(
        hashOf(newTokenText(random)), name, List.of(), List.of(), createdAt, Optional.empty());
  }

  /**
   * Creates a user without any rights, who has only the given S3 keys. The token's random text is
   * never shown.
   */
  public static Credential ofUser(ChosenKeys keys, Instant createdAt, RandomGenerator random) {
    return withoutRights(toValidTokenName(keys.accessKey()), createdAt, random)
        .with(keys)
        .withKind(Kind.USER);
  }

  /** Creates the token of a person, without any rights. */
  public static Credential ofPerson(
      String name, Person person, Instant createdAt, RandomGenerator random) {
    return withoutRights(name, createdAt, random)
        .with(Account.NONE.withPerson(person))
        .withKind(Kind.PERSON);
  }

  /** A copy of this new user or token as an access key, with all rights of its parent. */
  public Credential asKeyOf(String parentId) {
    return with(account.withParent(parentId).withPolicy(null)).withKind(Kind.TOKEN);
  }

  /**
   * Creates the token of a shared link. Nobody knows its text, and it signs only one URL, so
   * deleting it withdraws that URL and no other.
   *
   * @param owner the token that shares, which limits the link; empty for the secret
   * @param method GET for an object, ZIP for a folder
   */
  public static Credential ofLink(
      Optional<Credential> owner,
      String method,
      String keyOrFolder,
      Instant createdAt,
      Instant expiresAt,
      RandomGenerator random) {
    return of(
            hashOf(newTokenText(random)),
            owner.map(it -> it.nameOfKey("link")).orElse("link"),
            List.of(Right.READ),
            List.of(keyOrFolder),
            createdAt,
            Optional.of(expiresAt))
        .with(
            Account.NONE.withParent(owner.map(Credential::id).orElse(null)).withLinkMethod(method))
        .withKind(Kind.LINK);
  }

  /**
   * The tombstone that stays when this token is deleted.
   *
   * @param keepUntil when the tombstone may be forgotten
   */
  public Credential tombstone(Instant keepUntil) {
    Instant end = isExpired(keepUntil) ? expiresAt : keepUntil;
    return new Credential(Kind.DELETED, id, name, null, List.of(), List.of(), createdAt, end, null)
        .with(Account.NONE.withPerson(account.person()));
  }

  /**
   * The tombstone that ends this session. It has the session's access key as its id, and expires
   * with the session.
   */
  public Credential tombstoneOfSession(Instant now) {
    return new Credential(
        Kind.ENDED_SESSION,
        session.accessKey(),
        name,
        null,
        List.of(),
        List.of(),
        now,
        expiresAt,
        null);
  }

  public boolean is(Kind wanted) {
    return kind == wanted;
  }

  /** Whether this is a tombstone. */
  public boolean wasDeleted() {
    return kind == Kind.DELETED || kind == Kind.ENDED_SESSION;
  }

  /** Whether it has expired at this time. */
  public boolean isExpired(Instant now) {
    return expiresAt != null && !now.isBefore(expiresAt);
  }

  /** Whether its owner has this right for some keys. */
  public boolean has(Right right) {
    return switch (right) {
      case ADMIN -> grants.isAdmin();
      case SAFE_WRITE -> grants.holds();
      default ->
          !grants.prefixes(action -> action.verb().reads() == (right == Right.READ)).isEmpty();
    };
  }

  /**
   * Whether writes with this token may destroy values. If not, the values that they delete or
   * replace are held. Does not imply that the token may write.
   */
  public boolean mayDestroy() {
    return !grants.holds();
  }

  /** A copy of this token with S3 keys that its owner has chosen. */
  public Credential with(ChosenKeys chosen) {
    return with().keys(chosen).grants(null).build();
  }

  /** A copy of this token with another name. */
  public Credential named(String newName) {
    return with().name(newName).grants(null).build();
  }

  /** A copy of this token with another account. */
  public Credential with(Account newAccount) {
    return with().account(newAccount).grants(null).build();
  }

  /** A copy of this token with another expiry time; null for never. */
  public Credential expiringAt(Instant expiry) {
    return with().expiresAt(expiry).grants(null).build();
  }

  /**
   * A copy of this token with its effective grants and expiry time, which include what its account
   * adds and what its parent takes away.
   */
  public Credential resolved(Grants effectiveGrants, Instant effectiveExpiry) {
    return with().expiresAt(effectiveExpiry).grants(effectiveGrants).build();
  }

  /** A copy of this token for the holder of a session, who signs with the session's secret key. */
  public Credential forSession(Session.Keys sessionKeys) {
    return with().sha256(sessionKeys.secretKey()).session(sessionKeys).build();
  }

  /**
   * Throws FORBIDDEN if the request uses a session. Guards operations that could return credentials
   * which outlast the session.
   */
  public void requireNoSession() {
    if (session != null) {
      throw new KittenException(
          ErrorCode.FORBIDDEN,
          "A session cannot do this. Send a password, a token or the store's secret. Nothing was changed.");
    }
  }

  /**
   * Throws FORBIDDEN if a session tries to create or delete access keys, since the keys would
   * outlast the session. The session of a single sign-on user is exempt, because that user has no
   * other way to log in, unless a policy narrows the session.
   */
  public void requireMayChangeKeys() {
    if (!mayOutlastSession()) {
      requireNoSession();
    }
  }

  /** Whether the request may create keys and links that outlast its session, if it has one. */
  public boolean mayOutlastSession() {
    return session == null || (!session.hasPolicy() && kind == Kind.PERSON);
  }

  /** Refuses to let anybody but an admin touch a key that an admin has disabled. */
  public void requireMayChange(Credential key) {
    if (key.account.wasDisabledByAdmin() && !has(Right.ADMIN)) {
      throw new KittenException(
          ErrorCode.FORBIDDEN,
          "An admin has disabled this key, so only an admin can change or delete it. Nothing was changed.");
    }
  }

  /** Converts an access key to a valid token name. */
  private static String toValidTokenName(String text) {
    return shortened(text.replaceAll("[^\\w.@-]", "_"));
  }

  /** The first 64 characters of a name. */
  static String shortened(String name) {
    return name.substring(
        0, name.offsetByCodePoints(0, Math.min(64, name.codePointCount(0, name.length()))));
  }

  /**
   * The name of a key that this token's owner creates. The owner's name comes first, so that the
   * history shows whose key it is.
   */
  public String nameOfKey(String keyName) {
    return name + "/" + keyName;
  }

  /**
   * Sets a password that is also the secret key. If the password changes, the token's text, its
   * sessions and its signed URLs stop working.
   */
  public Credential withPassword(String password, RandomGenerator random) {
    ChosenKeys next = new ChosenKeys(accessKey(), password);
    return next.equals(keys) ? this : withNewTokenText(random).with(next);
  }

  /**
   * A copy of this token with a new text that nobody knows, so that its signed URLs stop working.
   */
  public Credential withNewTokenText(RandomGenerator random) {
    return with().sha256(hashOf(newTokenText(random)).toString()).grants(null).build();
  }

  /** The secret text of a new token, from an unpredictable source. */
  public static String newTokenText(RandomGenerator random) {
    byte[] bytes = new byte[32];
    random.nextBytes(bytes);
    return "kfs_" + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /**
   * Whether this token is a user with a password, or a single sign-on user. Both can create their
   * own access keys.
   */
  public boolean canOwnAccessKeys() {
    return kind == Kind.USER || kind == Kind.PERSON;
  }

  /** The grants of this token, summed up as rights. */
  public List<Right> shownRights() {
    return grants.withOfBuckets(Map.of()).equals(Grants.of(rights, prefixes))
        ? rights
        : has(Right.ADMIN)
            ? List.of(Right.ADMIN)
            : Stream.of(Right.READ, Right.WRITE)
                .filter(this::has)
                .map(it -> it == Right.WRITE && !mayDestroy() ? Right.SAFE_WRITE : it)
                .toList();
  }

  /**
   * The prefixes for which this token is granted a matching action; empty if it has the action for
   * all keys, or for none.
   */
  public List<String> prefixesFor(Predicate<Action> actionFilter) {
    List<String> all = grants.prefixes(actionFilter);
    return all.contains("") ? List.of() : all;
  }

  /** The token of a node's root user. Its id tells nothing of the password. */
  public static Credential ofRoot(ChosenKeys root) {
    return new Credential(
        Kind.ROOT,
        ROOT_ID,
        root.accessKey(),
        root.hash().toString(),
        List.of(Right.ADMIN),
        List.of(),
        Instant.EPOCH,
        null,
        root);
  }

  /** The name by which S3 clients refer to it. */
  public String accessKey() {
    return keys == null ? id : keys.accessKey();
  }

  /** The secret with which S3 clients sign. */
  public String secretKey() {
    return hasPassword() ? keys.secretKey() : sha256;
  }

  /** Whether the secret key is a chosen password. Always false in a session. */
  public boolean hasPassword() {
    return keys != null && session == null;
  }

  /** Whether this is a user whose password is stored as a hash, and so is no key for S3. */
  public boolean hasHashedPassword() {
    return keys != null && keys.login() != null;
  }

  /** Whether its owner may do something with all keys that have a prefix. */
  public boolean isAllowedForAllKeys(Action action, String prefix) {
    return grants.allow(action, prefix, false);
  }

  /** Whether its owner may use any key with this prefix. */
  public boolean mayUseAnyKeyUnder(String prefix) {
    return grants.allowAny(any -> true, prefix);
  }

  /**
   * A copy of this token with only the grants that apply to a list request with these parameters;
   * see {@link Grants#forList}.
   */
  public Credential forList(boolean hasPrefix, Optional<String> delimiter) {
    return withGrants(grants.forList(hasPrefix, delimiter));
  }

  /**
   * Whether this token's permissions come from policies: it has no rights or grants of its own, or
   * a policy narrows its session. If so, the policies also decide whether it may look at a bucket.
   */
  public boolean followsPolicies() {
    return (rights.isEmpty() && account.grants().isEmpty())
        || (session != null && session.hasPolicy());
  }
}
