package io.kittenfs.access;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tokens that had rights in a bucket when it was deleted. A token counts as a former owner only
 * while its rights in the bucket are unchanged, so it cannot profit from rights that it gains
 * later, by whatever means. Immutable.
 *
 * @param digests one for each token: a hash of its id and its rights. They are short, since every
 *     node gets all of them
 */
public record FormerOwners(@JsonValue Set<String> digests) {
  /** Nobody. */
  public static final FormerOwners NONE = new FormerOwners(Set.of());

  private static final Set<Action> ACTIONS_ON_KEYS =
      Action.all(it -> it.appliesToObject() || it.isList());

  /** Copies the set. */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public FormerOwners {
    digests = ImmutableSortedSet.copyOf(digests);
  }

  /**
   * The owners of a bucket that is being deleted.
   *
   * @param tokens all valid tokens, with what their policies and parents allow
   */
  public static FormerOwners of(String bucket, Stream<Credential> tokens) {
    return new FormerOwners(
        tokens
            .filter(token -> !token.grants().isAdmin())
            .flatMap(token -> digest(token, bucket).stream())
            .collect(Collectors.toSet()));
  }

  /**
   * Whether the token is a former owner: its present rights in the bucket equal those that it had
   * when the bucket was deleted.
   */
  public boolean include(Credential token, String bucket) {
    return digest(token, bucket).filter(digests::contains).isPresent();
  }

  /** The owners that are in both sets. */
  public FormerOwners intersection(FormerOwners others) {
    return new FormerOwners(Sets.intersection(digests, others.digests));
  }

  /** A hash of a token's id and its rights in a bucket; empty if it has no rights there. */
  private static Optional<String> digest(Credential token, String bucket) {
    Grant whole = new Grant(bucket + "/", false, ACTIONS_ON_KEYS);
    List<String> rights = describe(token.grants().all(), whole);
    List<String> denied = describe(token.grants().denied(), whole);
    Hasher hasher = Hashing.sha256().newHasher().putBoolean(token.mayDestroy());
    Streams.concat(Stream.of(token.id()), rights.stream(), denied.stream().map(it -> "not " + it))
        .forEach(text -> hasher.putInt(text.length()).putString(text, StandardCharsets.UTF_8));
    return rights.isEmpty()
        ? Optional.empty()
        : Optional.of(hasher.hash().toString().substring(0, 16));
  }

  private static List<String> describe(List<Grant> grants, Grant bucket) {
    return grants.stream()
        .filter(grant -> grant.mayCoverKeysUnder(bucket.prefix()))
        .flatMap(grant -> grant.intersection(bucket).stream())
        .flatMap(
            grant ->
                grant.actions().stream()
                    .map(
                        action ->
                            action
                                + " "
                                + grant.isExact()
                                + " "
                                + grant.prefix()
                                + (grant.isPlain()
                                    ? ""
                                    : " " + grant.patterns() + " " + grant.delimiters())))
        .distinct()
        .sorted()
        .toList();
  }
}
