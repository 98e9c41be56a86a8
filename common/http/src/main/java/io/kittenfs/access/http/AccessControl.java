package io.kittenfs.access.http;

import static io.kittenfs.error.KittenException.invalid;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.access.Action;
import io.kittenfs.access.ChosenKeys;
import io.kittenfs.access.ClusterSecret;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Credential.Right;
import io.kittenfs.access.Grants;
import io.kittenfs.access.Session;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.RequestNotes;
import io.kittenfs.http.request.KeyPath;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.Quota;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.history.PastBucket;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.SystemScheduler;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Decides whether a request is allowed; no other code does. Without a secret, every request is
 * allowed. Safe for use by many threads.
 */
public final class AccessControl {
  private static final Set<String> READING_METHODS = Set.of("GET", "HEAD");
  private static final String DRY_RUN = "dry_run";

  /** Null without a secret. */
  private final Callers callers;

  /** Null without a secret. */
  private final SignedUrls signedUrls;

  private final HistoryAccess history;
  private final PublicAccess publicAccess;
  private final BucketCreation bucketCreation = new BucketCreation();
  private final FailedAttempts failedAttempts;
  private final InstantSource clock;
  private final Supplier<ClusterSettings> rules;
  private final Runnable requireCurrentView;
  private final Consumer<Credential> tokenUseListener;

  /** The access control of a node without a root user and without rules. */
  public AccessControl(
      Optional<ClusterSecret> secret, Supplier<List<Credential>> tokens, InstantSource clock) {
    this(secret, Optional.empty(), tokens, () -> ClusterSettings.NONE, clock);
  }

  /** The access control of a node that does not report the use of tokens. */
  public AccessControl(
      Optional<ClusterSecret> secret,
      Optional<ChosenKeys> root,
      Supplier<List<Credential>> tokens,
      Supplier<ClusterSettings> rules,
      InstantSource clock) {
    this(secret, root, tokens, rules, () -> {}, token -> {}, clock, new SystemScheduler());
  }

  /**
   * @param secret the secret of the cluster; empty when it has none
   * @param tokens the current tokens, in an immutable list
   * @param requireCurrentView throws UNAVAILABLE if the tokens and rules may be outdated; must not
   *     wait
   * @param tokenUseListener is called for each use of a token; must not wait
   */
  public AccessControl(
      Optional<ClusterSecret> secret,
      Optional<ChosenKeys> root,
      Supplier<List<Credential>> tokens,
      Supplier<ClusterSettings> rules,
      Runnable requireCurrentView,
      Consumer<Credential> tokenUseListener,
      InstantSource clock,
      Scheduler scheduler) {
    HashedPasswords passwords = new HashedPasswords(Bulkhead.forLogins(scheduler));
    this.rules = rules;
    this.requireCurrentView = requireCurrentView;
    this.tokenUseListener = tokenUseListener;
    this.clock = clock;
    this.callers =
        secret
            .map(known ->
                new Callers(known, root.map(Credential::ofRoot), tokens, rules, passwords, clock))
            .orElse(null);
    this.signedUrls = callers == null ? null : new SignedUrls(callers, clock);
    this.history = new HistoryAccess(rules, tokens, clock);
    this.publicAccess = new PublicAccess(rules);
    this.failedAttempts = new FailedAttempts(clock);
  }

  /** The access control of a cluster without a secret. */
  public static AccessControl none() {
    return new AccessControl(Optional.empty(), List::of, InstantSource.system());
  }

  /**
   * Checks that a request may use a route. Returns the exchange that the route must use, which may
   * restrict the sender. Does not block.
   *
   * @param access who may use the route
   * @param keyOrPrefix the key that the request names, or the prefix of all keys that it asks for;
   *     empty for all keys, and for a route without keys
   * @throws KittenException UNAUTHENTICATED without valid credentials, FORBIDDEN when these do not
   *     allow the request, UNAVAILABLE for a password that needs {@link #checkPasswordAndRequire}
   */
  @CanIgnoreReturnValue
  public Exchange require(Exchange exchange, Access access, String keyOrPrefix) {
    Exchange admitted = admit(exchange, access, keyOrPrefix);
    if (access.refusesPastBuckets()) {
      history.refusePastBucket(keyOrPrefix);
    }
    return admitted;
  }

  /**
   * Does what {@link #require(Exchange, Access, String)} does, but first computes the slow hash of
   * a password that this node has not checked yet, and checks the {@link BucketCreation}. May
   * block.
   */
  @CanIgnoreReturnValue
  public Exchange checkPasswordAndRequire(Exchange exchange, Access access, String keyOrPrefix) {
    while (true) {
      try {
        return bucketCreation.finishCheck(require(exchange, access, keyOrPrefix), keyOrPrefix);
      } catch (HashedPasswords.UncheckedPasswordException e) {
        e.checkPassword();
      }
    }
  }

  private Exchange admit(Exchange exchange, Access access, String keyOrPrefix) {
    Optional<Exchange> ofAnybody =
        (access == Access.PER_KEY_OR_SIGNED
                    || access == Access.PER_LIST
                    || access == Access.PER_FOLDER)
                && READING_METHODS.contains(exchange.method())
            ? publicAccess.admit(exchange, access, keyOrPrefix)
            : Optional.empty();
    if (access == Access.EVERYBODY) {
      return exchange;
    }
    if (callers == null) {
      if (access == Access.PER_KEY_OR_SIGNED) {
        CrossOrigin.allowEmbeddingByRules(exchange, rules().of(keyOrPrefix).get(Setting.CORS));
      }
      return exchange;
    }
    if ((access == Access.PER_KEY_OR_SIGNED || access == Access.PER_FOLDER)
        && UrlSignature.isIn(exchange.query())) {
      return restricted(
          exchange,
          access,
          requireSigned(
              exchange,
              access,
              access == Access.PER_FOLDER ? UrlSignature.ZIP_PSEUDO_METHOD : exchange.method(),
              keyOrPrefix),
          keyOrPrefix);
    }
    if (ofAnybody.isPresent() && exchange.header("Authorization").isEmpty()) {
      requireCurrentView();
      return ofAnybody.get();
    }
    Caller caller = callerOf(exchange);
    if (ofAnybody.isPresent()
        && fallsBackToPublicAccess(
            caller, KeyActions.of(exchange, access, keyOrPrefix), keyOrPrefix)) {
      return ofAnybody.get();
    }
    require(exchange, caller, access, keyOrPrefix);
    if (!rules().deletions().isEmpty()
        && (access == Access.PER_HISTORY || exchange.query().get("deleted").isPresent())) {
      if (READING_METHODS.contains(exchange.method())) {
        requireOwnHistoryForListing(exchange, keyOrPrefix);
      } else {
        requireOwnHistory(exchange, keyOrPrefix);
      }
    }
    return restricted(exchange, access, caller, keyOrPrefix);
  }

  /** A token that lacks a right may still read what is public, unless its policy denies that. */
  private static boolean fallsBackToPublicAccess(
      Caller caller, KeyActions actions, String keyOrPrefix) {
    return !caller.may(actions, keyOrPrefix)
        && actions.all().stream()
            .noneMatch(action ->
                caller
                    .token()
                    .orElseThrow()
                    .grants()
                    .deny(action, keyOrPrefix, actions.isForKey()));
  }

  /**
   * Prevents the new owner of a deleted bucket's name from reaching the objects that undo still
   * keeps of the old bucket.
   */
  public void requireOwnHistory(Exchange exchange, String keyOrPrefix) {
    tokenOf(exchange).ifPresent(token -> history.requireOwnHistory(token, keyOrPrefix));
  }

  /**
   * Prevents the new owner of a deleted bucket's name from listing the keys that undo still keeps
   * of the old bucket. Unlike {@link #requireOwnHistory}, this admits a token that may list the
   * versions of all keys.
   */
  public void requireOwnHistoryForListing(Exchange exchange, String keyOrPrefix) {
    tokenOf(exchange).ifPresent(token -> history.requireOwnHistoryForListing(token, keyOrPrefix));
  }

  /** The checks for public folders and bucket policies. */
  public PublicAccess publicAccess() {
    return publicAccess;
  }

  /** The checks for access to the history of buckets. */
  public HistoryAccess history() {
    return history;
  }

  /** The check of requests that would create a bucket by storing an object. */
  public BucketCreation bucketCreation() {
    return bucketCreation;
  }

  private static Exchange restricted(Exchange exchange, Access access, Caller caller, String key) {
    if (READING_METHODS.contains(exchange.method())) {
      return exchange;
    }
    Exchange admitted = SafeWriteExchange.ifNeeded(exchange, access, caller, key);
    return caller
        .token()
        .map(token -> BucketCreation.beginCheck(admitted, access, token, key))
        .orElse(admitted);
  }

  /**
   * Requires the cluster's secret instead of a token while any bucket has object lock. Called for
   * operations that could discard data. A lock must hold even against a stolen admin token, and
   * only the cluster's machines have the secret.
   */
  public void requireSecretIfLocksExist(Exchange exchange) {
    if (callers != null
        && identifyCaller(exchange)
            .token()
            .filter(it -> it.session() == null || it.session().kind() != Session.Kind.SECRET)
            .isPresent()
        && rules().haveLocks()) {
      throw new KittenException(
          ErrorCode.FORBIDDEN,
          "This could affect locked versions, so no token may do it. Use the store's secret, from the file cluster-secret, as the token, also to log in to the console. Nothing was changed.");
    }
  }

  /** The current rules for prefixes. */
  public ClusterSettings rules() {
    return rules.get();
  }

  private void require(Exchange exchange, Caller caller, Access access, String keyOrPrefix) {
    switch (access) {
      case KNOWN -> {}
      case READERS -> caller.require(Right.READ);
      case ADMINS, ADMINS_AND_THEIR_SESSIONS, NODES -> {
        caller.require(Right.ADMIN);
        if (!caller.equals(Caller.NODE)) {
          exchange.notes().markAsAdministrative();
        }
        if (access != Access.ADMINS_AND_THEIR_SESSIONS) {
          caller.token().ifPresent(Credential::requireNoSession);
        }
      }
      default -> {
        require(
            access == Access.PER_LIST ? caller.forList(exchange.query().get("delimiter")) : caller,
            KeyActions.of(exchange, access, keyOrPrefix),
            keyOrPrefix);
        if (access == Access.PER_UNCOUNTED_KEY) {
          requireNoQuota(caller, keyOrPrefix);
        }
        if (access == Access.PER_FEED) {
          caller
              .token()
              .ifPresent(token ->
                  SideActions.refuseIfDenied(
                      token, Set.of(Action.LISTEN_BUCKET_NOTIFICATION), keyOrPrefix));
        }
        if (exchange.query().get(DRY_RUN).isPresent()) {
          // A dry run reveals which keys there are.
          require(caller, KeyActions.forAll(Action.LIST_BUCKET), keyOrPrefix);
        }
        for (String source : exchange.headers(KeyPath.COPY_FROM)) {
          require(caller, KeyActions.GET, KeyPath.ofCopyFromHeader(source).text());
        }
      }
    }
  }

  /**
   * Refuses node-local keys in a bucket with a quota, which cannot count them. A token for all keys
   * is exempt: it could store outside the bucket anyway.
   */
  private void requireNoQuota(Caller caller, String key) {
    if (!rules().of(key).quota().equals(Quota.NONE)
        && !caller.may(KeyActions.forAll(Action.PUT_OBJECT), "")) {
      throw new KittenException(
          ErrorCode.FORBIDDEN,
          "This bucket has a quota, which cannot count what is stored with /put. Store the object with PUT /kv/KEY. Nothing was stored.");
    }
  }

  /**
   * Checks that the sender of a request may also perform these actions on a key or a prefix.
   *
   * @throws KittenException UNAUTHENTICATED or FORBIDDEN when it may not
   */
  public void requireForKey(Exchange exchange, KeyActions actions, String key) {
    if (callers != null) {
      require(callerOf(exchange), actions, key);
    }
  }

  /**
   * Whether the sender of a request, which has been allowed, may also list and read all keys with
   * this prefix.
   */
  public boolean mayRead(Exchange exchange, String prefix) {
    return callers == null
        || identifyCaller(exchange).may(KeyActions.of(UrlSignature.ZIP_PSEUDO_METHOD), prefix);
  }

  /**
   * What the sender of a request for {@code /kv}, who may read a key, sees of its tags and its
   * lock. Without credentials, also with a signed URL, it sees only tags that are public. The
   * result blocks only if the key is in a view of a bucket at a past time.
   */
  public VisibleFields visibleFields(Exchange exchange, String key) {
    return callers == null
        ? VisibleFields.ALL
        : new VisibleFields(
            action -> {
              try {
                return allows(tokenOf(exchange), action, key);
              } catch (KittenException e) {
                // The request has no credentials, or they have ended since it was admitted.
                return publicAccess.allows(action, key);
              }
            },
            rules().of(key).lock().enabled());
  }

  /**
   * What the owner of a token sees of the tags and the lock of a key.
   *
   * @param token empty for a sender who needs none
   */
  public VisibleFields visibleFields(Optional<Credential> token, String key) {
    return token.isEmpty()
        ? VisibleFields.ALL
        : new VisibleFields(action -> allows(token, action, key), rules().of(key).lock().enabled());
  }

  private boolean allows(Optional<Credential> token, Action action, String key) {
    if (token.isEmpty()) {
      return true;
    }
    Grants grants = token.get().grants();
    return grants.allow(
            action, history.pastBucketOf(key).map(past -> past.toRealKey(key)).orElse(key), true)
        || (publicAccess.allows(action, key) && !grants.deny(action, key, true));
  }

  /** Whether a request has the credentials of a node, as far as the cluster has any. */
  public boolean isFromNode(Exchange exchange) {
    return callers == null || areNodeCredentials(exchange.header("Authorization").orElse(null));
  }

  /**
   * Whether these are the credentials of a node, in a cluster with a secret.
   *
   * @param credentials null for none
   */
  public boolean areNodeCredentials(String credentials) {
    return callers != null && credentials != null && callers.areNodeCredentials(credentials);
  }

  /** Whether a request lacks a valid token in a cluster with a secret. A signed URL is no token. */
  public boolean isAnonymous(Exchange exchange) {
    if (callers == null) {
      return false;
    }
    try {
      var _ = identifyCaller(exchange);
      return false;
    } catch (KittenException e) {
      return true;
    }
  }

  /** Whether every request is allowed, because the cluster has no secret. */
  public boolean allowsAllRequests() {
    return callers == null;
  }

  /**
   * The valid token with this access key.
   *
   * @return empty when there is none, or it expired
   */
  public Optional<Credential> signer(String accessKey) {
    return callers.withAccessKey(accessKey);
  }

  /**
   * Checks that the owner of a token may send a request.
   *
   * @param keyOrPrefix the key of an object, the prefix of a list, or a bucket with its slash
   * @throws KittenException FORBIDDEN when the token does not allow it
   */
  public void require(Credential token, Action action, String keyOrPrefix) {
    require(token, action, keyOrPrefix, action.appliesToObject());
  }

  /**
   * Checks that the owner of a token may perform an action on one key, or on all keys with a
   * prefix.
   */
  public void require(Credential token, Action action, String keyOrPrefix, boolean isSingleKey) {
    Optional<PastBucket> past = history.pastBucketOf(keyOrPrefix);
    if (past.isPresent()) {
      history.require(token, action, past.get(), keyOrPrefix, isSingleKey);
    } else if (!token.grants().allow(action, keyOrPrefix, isSingleKey)) {
      throw Caller.of(token).refusal(action, keyOrPrefix, isSingleKey);
    } else {
      SideActions.refuseDeniedEffects(token, action, keyOrPrefix, isSingleKey);
    }
  }

  /**
   * The current state of a token, for a long-running request. Throws FORBIDDEN if the token's keys
   * are no longer valid.
   */
  public Credential refreshedToken(Credential token) {
    return (token.session() == null ? signer(token.accessKey()) : session(token.session().token()))
        .filter(now -> now.secretKey().equals(token.secretKey()) && !now.isExpired(clock.instant()))
        .orElseThrow(() -> new KittenException(ErrorCode.FORBIDDEN, "This token has ended."));
  }

  /**
   * Opens the session with this session token; the session may have expired. The caller must still
   * verify that the sender knows the session's secret key.
   */
  public Optional<Credential> session(String sessionToken) {
    return callers.sessions().open(sessionToken);
  }

  /**
   * Begins a session for the sender of a request, whom the caller has identified.
   *
   * @param policy a policy document that narrows the session; null for none
   */
  public Credential beginSession(
      Exchange exchange,
      Session.Owner owner,
      String policy,
      Duration length,
      RandomGenerator random) {
    if (callers == null) {
      throw new KittenException(
          ErrorCode.CONFLICT,
          "This store has no secret, and needs no login. Start it with --plain-http.");
    }
    Credential made = callers.sessions().begin(owner, policy, clock.instant(), length, random);
    noteUse(exchange, made);
    return made;
  }

  /**
   * Runs a comparison of a request's signature with the keys of a token. If the token has a
   * password and the sender's address has sent too many wrong ones, throws UNAVAILABLE instead.
   */
  public <T> Optional<T> verifyLimitingGuesses(
      Exchange exchange, Credential token, Supplier<Optional<T>> comparison) {
    return callers.guesses().check(exchange, token, comparison);
  }

  /** The token that has or had an access key, also if it is expired, disabled or deleted. */
  Optional<Credential> presentOrFormerToken(String accessKey) {
    return callers == null ? Optional.empty() : callers.presentOrFormerToken(accessKey);
  }

  /** All tokens as they are stored, without links, and the token of the root user. */
  public List<Credential> storedTokens() {
    return callers == null ? List.of() : callers.storedTokens();
  }

  /**
   * Checks that the owner of a token has a right for some keys.
   *
   * @throws KittenException FORBIDDEN when the token does not have it
   */
  public void require(Credential token, Right right) {
    Caller.of(token).require(right);
  }

  /** Checks that a token, which has sent this request, has the admin right, and notes its use. */
  public void requireAdmin(Exchange exchange, Credential token) {
    require(token, Right.ADMIN);
    exchange.notes().markAsAdministrative();
  }

  /** The token of a request that has been allowed; empty if it has the secret, or needs nothing. */
  public Optional<Credential> tokenOf(Exchange exchange) {
    return callers == null ? Optional.empty() : identifyCaller(exchange).token();
  }

  /** Whether the sender of a request, which has been allowed, has the admin right or needs none. */
  public boolean isAdmin(Exchange exchange) {
    return callers == null || identifyCaller(exchange).has(Right.ADMIN);
  }

  /** Counts a request with an invalid signature. */
  public void countFailure(Exchange exchange) {
    failedAttempts.add(exchange.remoteAddress());
  }

  /** Whether the sender of a request, which has been allowed, may do the same with all keys. */
  public boolean isForAllKeys(Exchange exchange) {
    return callers == null
        || identifyCaller(exchange).may(KeyActions.of(exchange, Access.PER_KEY, ""), "");
  }

  /**
   * Verifies a signed URL, checks that its signer may make this request, and returns the signer.
   * The sender's own credentials play no part.
   */
  private Caller requireSigned(Exchange exchange, Access access, String requestMethod, String key) {
    String method = requestMethod.equals("HEAD") ? "GET" : requestMethod;
    Caller signer;
    try {
      signer = signedUrls.signerOf(exchange, UrlSignature.of(exchange.query()), method, key);
    } catch (KittenException e) {
      if (e.code() == ErrorCode.FORBIDDEN) {
        failedAttempts.add(exchange.remoteAddress());
      }
      throw e;
    }
    signer.token().ifPresent(token -> noteSender(exchange, token));
    refusePastBucket(key);
    KeyActions actions = KeyActions.of(exchange, access, key);
    if (signer.token().filter(it -> it.is(Credential.Kind.LINK)).isPresent()
        && !signer.may(actions, key)) {
      throw new KittenException(
          ErrorCode.FORBIDDEN,
          "This link is suspended, because the user who shared it may no longer read this.");
    }
    require(signer, actions, key);
    SignedRequests.requireAsSigned(exchange);
    CrossOrigin.allowEmbedding(exchange);
    // The list of links shows this as the day on which one was last opened.
    signer.token().ifPresent(this::reportUse);
    return signer;
  }

  /**
   * Signs a URL with the token of a request. Throws as {@link #requireMaySign} does, and
   * INVALID_REQUEST if the sender has the secret instead of a token.
   */
  public UrlSignature sign(Exchange exchange, String method, String key, Duration ttl) {
    requireMaySign(exchange, method, key, ttl);
    Credential token = tokenOf(exchange).orElseThrow(AccessControl::nothingToSignWith);
    return signedUrls.sign(token, method, key, ttl);
  }

  /**
   * Checks that the sender of a request may hand out a signed URL.
   *
   * @param method GET, which includes HEAD, PUT, DELETE or ZIP
   * @param ttl how long the URL is valid
   * @throws KittenException CONFLICT in a cluster without a secret, UNAUTHENTICATED without valid
   *     credentials, FORBIDDEN when the sender may not do this itself, INVALID_REQUEST when the
   *     time is too long
   */
  public void requireMaySign(Exchange exchange, String method, String key, Duration ttl) {
    if (callers == null) {
      throw new KittenException(
          ErrorCode.CONFLICT,
          "This store has no secret, so /kv/KEY needs no signature. To use signed URLs, start it"
              + " with --plain-http or --cluster-secret-file.");
    }
    Caller caller = callerOf(exchange);
    refusePastBucket(key);
    require(caller.asSigner(), KeyActions.of(method), key);
    SignedUrls.requireValidTtl(ttl);
  }

  /**
   * Refuses signed URLs for keys in a view of a bucket at a past time. This is checked both when a
   * URL is signed and when it is used, since programs can sign without asking a node.
   */
  private void refusePastBucket(String key) {
    if (history.pastBucketOf(key).isPresent()) {
      throw new KittenException(
          ErrorCode.FORBIDDEN,
          "A signed URL of /kv does not open the past of a bucket. Copy the object to a bucket first.");
    }
  }

  private static KittenException nothingToSignWith() {
    return invalid(
        "Signing needs a token; the store's secret cannot sign. Create a token with POST /tokens, and send that.");
  }

  /** Identifies the sender as {@link Callers#of} does, and notes the sender in the request. */
  private Caller identifyCaller(Exchange exchange) {
    Caller caller = callers.of(exchange);
    if (caller.token().isPresent()) {
      noteUse(exchange, caller.token().get());
    } else {
      exchange.notes().sentBy(RequestNotes.Sender.SECRET);
    }
    return caller;
  }

  /**
   * Throws UNAVAILABLE if this node may not know that a token was deleted, or that a folder is no
   * longer public. Call this before a request without credentials is admitted.
   */
  public void requireCurrentView() {
    requireCurrentView.run();
  }

  /**
   * Notes that a request has a token, or a valid signature by it. Throws as {@link
   * #requireCurrentView} does, except for the root user and the secret, which no other node can
   * revoke.
   */
  public void noteUse(Exchange exchange, Credential token) {
    noteSender(exchange, token);
    reportUse(token);
  }

  private void noteSender(Exchange exchange, Credential token) {
    exchange.notes().sentBy(new RequestNotes.Sender(token.id(), token.name()));
    if (!token.is(Credential.Kind.ROOT)
        && (token.session() == null || token.session().kind() != Session.Kind.SECRET)) {
      requireCurrentView();
    }
  }

  private void reportUse(Credential token) {
    if (token.session() == null || token.session().kind() == Session.Kind.TOKEN) {
      tokenUseListener.accept(token);
    }
  }

  private Caller callerOf(Exchange exchange) {
    try {
      return identifyCaller(exchange);
    } catch (KittenException e) {
      // A request without credentials is not counted as a failed attempt, because browsers always
      // send their first request without any.
      if (e.code() == ErrorCode.UNAUTHENTICATED && exchange.header("Authorization").isPresent()) {
        failedAttempts.add(exchange.remoteAddress());
      }
      throw e;
    }
  }

  private void require(Caller caller, KeyActions actions, String keyOrPrefix) {
    if (caller.token().isPresent()) {
      for (Action action : actions.all()) {
        require(caller.token().get(), action, keyOrPrefix, actions.isForKey());
      }
    }
  }
}
