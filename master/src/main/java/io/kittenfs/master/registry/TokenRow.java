package io.kittenfs.master.registry;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.access.Credential;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The access tokens of the cluster, including tombstones, in the order of their creation.
 * Immutable.
 *
 * @param lastUsed the last day of use, by the id of a token that is not deleted; not written while
 *     it is empty
 */
public record TokenRow(
    List<Credential> tokens,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, LocalDate> lastUsed) {
  static final TokenRow NONE = new TokenRow(List.of(), Map.of());

  /** The largest number of valid tokens. It is limited because every worker gets all of them. */
  static final int MAX_TOKENS = 1_000;

  /** The largest number of valid shared links. They do not count against {@link #MAX_TOKENS}. */
  static final int MAX_LINKS = 1_000;

  /**
   * The largest number of tokens, including deleted ones. Only programs that create a token for
   * each run reach it.
   */
  private static final int MAX_ROWS = 10 * MAX_TOKENS;

  /**
   * How long an expired token is kept, so that its owner learns that it expired, not that it is
   * unknown.
   */
  private static final Duration EXPIRED_TOKEN_RETENTION = Duration.ofDays(30);

  /** The largest number of sessions that are remembered as logged out. */
  static final int MAX_ENDED_SESSIONS = 2_000;

  /** How long a logout is remembered after its session has expired, for clocks that lag behind. */
  private static final Duration ENDED_SESSION_RETENTION = Duration.ofDays(1);

  /** How long a tombstone is kept, at least. Restoring a backup needs it. */
  public static final Duration TOMBSTONE_RETENTION = Duration.ofDays(60);

  public TokenRow {
    tokens =
        tokens.stream()
            .sorted(Comparator.comparing(Credential::createdAt).thenComparing(Credential::id))
            .toList();
    Map<String, LocalDate> ofLiving = new TreeMap<>();
    for (Credential token : tokens) {
      if (lastUsed != null && !token.wasDeleted() && lastUsed.containsKey(token.id())) {
        ofLiving.put(token.id(), lastUsed.get(token.id()));
      }
    }
    lastUsed = Collections.unmodifiableMap(ofLiving);
  }

  /** Returns the row with later days of use. See {@code RecordTokenUses}. */
  public TokenRow withLastUses(Map<String, LocalDate> lastUseByTokenId, LocalDate today) {
    Map<String, LocalDate> all = new TreeMap<>(lastUsed);
    lastUseByTokenId.forEach((id, day) ->
        all.merge(
            id,
            day.isAfter(today) ? today : day,
            (known, reported) ->
                known.isAfter(reported) && !known.isAfter(today) ? known : reported));
    return new TokenRow(tokens, all);
  }

  /**
   * Returns the row with one more token, and without those that expired long ago.
   *
   * @throws Refusal CONFLICT when there are too many
   */
  public TokenRow with(Credential token) {
    Map<String, Credential> all = byIdPurgedFor(token);
    if (token.is(Credential.Kind.LINK)) {
      requireRoomForLink(all.values(), token.createdAt());
    } else {
      requireRoomForToken(all.values(), token.createdAt());
    }
    for (Credential other : all.values()) {
      if (!other.wasDeleted() && other.accessKey().equals(token.accessKey())) {
        throw new Refusal(
            ErrorCode.CONFLICT,
            "Another token has this access key: "
                + other.name()
                + ". Choose another one, or delete that token first.");
      }
    }
    all.put(token.id(), token);
    return of(all);
  }

  /**
   * Returns the row with the tombstone of a session, and without those that are no longer needed.
   *
   * @throws Refusal CONFLICT when there are too many
   */
  public TokenRow withEndedSession(Credential tombstone) {
    Map<String, Credential> all = byIdPurgedFor(tombstone);
    Instant horizon = tombstone.createdAt().minus(ENDED_SESSION_RETENTION);
    all.values().removeIf(old -> old.is(Credential.Kind.ENDED_SESSION) && old.isExpired(horizon));
    if (all.values().stream().filter(it -> it.is(Credential.Kind.ENDED_SESSION)).count()
        >= MAX_ENDED_SESSIONS) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "There were too many logouts lately, so this login goes on until it expires. A new password ends it at once.");
    }
    all.put(tombstone.id(), tombstone);
    return of(all);
  }

  private Map<String, Credential> byIdPurgedFor(Credential addedToken) {
    Map<String, Credential> all = byId();
    Instant horizon = purgeCutoffFor(addedToken);
    all.values().removeIf(old -> old.isExpired(horizon) && !old.createdAt().isAfter(horizon));
    return all;
  }

  /**
   * Returns the cutoff time for purging when this token is added: only tokens that were created at
   * or before it may be purged from the list. No other change purges a token.
   */
  private static Instant purgeCutoffFor(Credential addedToken) {
    return addedToken.createdAt().minus(EXPIRED_TOKEN_RETENTION);
  }

  private static void requireRoomForToken(Collection<Credential> all, Instant now) {
    if (all.size() >= MAX_ROWS) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "Too many tokens were deleted in the last three months. Reuse a token instead of creating"
              + " one for each use.");
    }
    if (countValidTokens(all, now) >= MAX_TOKENS) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "There are already "
              + MAX_TOKENS
              + " tokens, which is the limit. Delete one with DELETE /tokens/ID; GET /tokens lists"
              + " them.");
    }
  }

  /** Links may use only half of the rows, so that they never leave tokens without room. */
  private static void requireRoomForLink(Collection<Credential> all, Instant now) {
    if (all.size() >= MAX_ROWS / 2) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "Too many links and tokens have ended lately, and the store remembers each for a month or more. Try again in some days.");
    }
    if (valid(all, now).filter(it -> it.is(Credential.Kind.LINK)).count() >= MAX_LINKS) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "The store has " + MAX_LINKS + " shared links, which is the limit. Withdraw one first.");
    }
  }

  private static long countValidTokens(Collection<Credential> tokens, Instant now) {
    return valid(tokens, now).filter(token -> !token.is(Credential.Kind.LINK)).count();
  }

  private static Stream<Credential> valid(Collection<Credential> tokens, Instant now) {
    return tokens.stream().filter(token -> !token.wasDeleted() && !token.isExpired(now));
  }

  /**
   * Returns the row without one token and its children, whose tombstones stay for three months.
   *
   * @throws Refusal NOT_FOUND when there is none with this id
   */
  public TokenRow without(String id, Instant now) {
    Map<String, Credential> all = byId();
    Credential token = all.get(id);
    if (token == null || token.wasDeleted()) {
      throw new Refusal(
          ErrorCode.NOT_FOUND, "There is no token with this id. GET /tokens lists all.");
    }
    replaceWithTombstone(token, all, now);
    return of(all);
  }

  /**
   * Deletes a token and its children like {@link #without}. If the token is a person from single
   * sign-on, its tombstone also records the time of the removal, so that logins from before that
   * time are refused.
   */
  public TokenRow withoutAndLoginsRevoked(String id, Instant now) {
    Map<String, Credential> all = byId();
    all.computeIfPresent(
        id,
        (same, token) ->
            token.is(Credential.Kind.PERSON)
                ? token.with(token.account().withPerson(token.account().person().removedAt(now)))
                : token);
    return of(all).without(id, now);
  }

  private void replaceWithTombstone(
      Credential token, Map<String, Credential> tokensById, Instant now) {
    tokensById.put(token.id(), token.tombstone(now.plus(TOMBSTONE_RETENTION)));
    childrenOf(token.id()).forEach(child -> replaceWithTombstone(child, tokensById, now));
  }

  public List<Credential> childrenOf(String id) {
    return tokens.stream().filter(it -> id.equals(it.account().parent())).toList();
  }

  /** Returns the row without the shared links of a token and of its keys. */
  public TokenRow withoutLinksOf(String id, Instant now) {
    Map<String, Credential> all = byId();
    linksOf(id).forEach(link -> replaceWithTombstone(link, all, now));
    return of(all);
  }

  private Stream<Credential> linksOf(String id) {
    return childrenOf(id).stream()
        .flatMap(it -> it.is(Credential.Kind.LINK) ? Stream.of(it) : linksOf(it.id()));
  }

  /** Returns any token that matches the predicate and is not deleted. */
  public Optional<Credential> find(Predicate<Credential> condition) {
    return tokens.stream().filter(it -> !it.wasDeleted() && condition.test(it)).findAny();
  }

  /**
   * Whether three quarters of either limit on the number of tokens are used. The last quarter is
   * reserved for tokens that admins create.
   */
  public boolean isNearLimit(Instant now) {
    return tokens.size() >= MAX_ROWS / 4 * 3 || countValidTokens(tokens, now) >= MAX_TOKENS / 4 * 3;
  }

  /**
   * Merges the row with the tokens that another node knows. A token that either of them knows as
   * deleted is deleted; otherwise the later revision wins.
   */
  public TokenRow mergedWith(List<Credential> otherTokens) {
    if (otherTokens.isEmpty()) {
      return this;
    }
    Map<String, Credential> all = byId();
    for (Credential other : otherTokens) {
      all.merge(
          other.id(),
          other,
          (ours, theirs) ->
              theirs.wasDeleted()
                      || (!ours.wasDeleted()
                          && theirs.account().revision() > ours.account().revision())
                  ? theirs
                  : ours);
    }
    return of(all);
  }

  /**
   * Returns this row without the tokens that a newer row lacks and that are old enough to have been
   * purged from it. Younger tokens stay: the newer row cannot have purged them, so it never had
   * them.
   */
  TokenRow withoutTokensPurgedFrom(TokenRow newerRow) {
    if (tokens.isEmpty() || newerRow.tokens.isEmpty()) {
      return this;
    }
    Instant horizon = purgeCutoffFor(newerRow.tokens.get(newerRow.tokens.size() - 1));
    Map<String, Credential> known = newerRow.byId();
    Map<String, Credential> all = byId();
    all.values().removeIf(it -> !known.containsKey(it.id()) && !it.createdAt().isAfter(horizon));
    return of(all);
  }

  private Map<String, Credential> byId() {
    Map<String, Credential> all = new TreeMap<>();
    tokens.forEach(token -> all.put(token.id(), token));
    return all;
  }

  private TokenRow of(Map<String, Credential> tokensById) {
    return new TokenRow(List.copyOf(tokensById.values()), lastUsed);
  }
}
