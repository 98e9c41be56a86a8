package io.kittenfs.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Sets;
import io.kittenfs.text.WireName;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The parts of a {@link Credential} beyond its rights and prefixes. Immutable.
 *
 * @param revision rises with each change; also the time of that change in milliseconds. 0 if there
 *     was no change
 * @param parent the id of the parent token, which limits the rights and the lifetime of this token;
 *     null for none
 * @param policies the names of the attached policies
 * @param policy the document of an inline policy; null for none
 * @param notes what {@code mc} calls the name, the description and the comment of the token
 * @param groups the names of the token's groups
 * @param suspensions how often the token has been disabled
 * @param disabledByOwner whether its owner has disabled the token, and so may enable it again
 * @param linkMethod the method that the URL of a shared link is signed for; null for other kinds
 * @param person the single sign-on user of this token or tombstone; null for none
 * @param claims the provider's claims about that user, by the names of their policy variables
 * @param hasUnverifiedEmail whether anybody could have entered that user's address
 * @param signedOnAt see {@link LastSignOn}; null while none is recorded
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@RecordBuilder
public record Account(
    long revision,
    String parent,
    List<Grant.PrefixAndVerbs> grants,
    List<String> policies,
    String policy,
    Set<Flag> flags,
    Map<String, String> notes,
    List<String> groups,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        int suspensions,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean disabledByOwner,
    String linkMethod,
    Person person,
    Map<String, String> claims,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean hasUnverifiedEmail,
    Instant signedOnAt)
    implements AccountBuilder.With {
  /** The account of a token that has only rights and prefixes. */
  public static final Account NONE = AccountBuilder.builder().build();

  /** A property of a token. */
  public enum Flag implements WireName {
    /** The token may do all that its parent may. */
    INHERITS,
    /**
     * The token's grants are limited like the right safe_write: the values that it deletes or
     * replaces are held.
     */
    HOLDS,
    /** The token and its children are refused for now. */
    DISABLED,
    /** The token was replaced by its parent in a rotation, and will expire. */
    ROTATED
  }

  /** Copies the collections; null stands for an empty one. */
  public Account {
    grants = grants == null ? List.of() : List.copyOf(grants);
    policies = policies == null ? List.of() : policies.stream().distinct().sorted().toList();
    groups = groups == null ? List.of() : groups.stream().distinct().sorted().toList();
    flags = flags == null ? Set.of() : Sets.immutableEnumSet(flags);
    notes = notes == null ? Map.of() : ImmutableSortedMap.copyOf(notes);
    claims = claims == null ? Map.of() : ImmutableSortedMap.copyOf(claims);
  }

  public boolean is(Flag flag) {
    return flags.contains(flag);
  }

  /** Sets or clears a flag. */
  public Account with(Flag flag, boolean isSet) {
    return withFlags(
        isSet ? Sets.union(flags, Set.of(flag)) : Sets.difference(flags, Set.of(flag)));
  }

  /** Replaces the named policies. */
  public Account withPolicies(Collection<String> names) {
    return withPolicies(List.copyOf(names));
  }

  /** Replaces the inline policy. With null, the token inherits the rights of its parent. */
  @Override
  public Account withPolicy(String document) {
    return with().policy(document).build().with(Flag.INHERITS, document == null);
  }

  /**
   * Disables or enables the token, and records whether an admin has disabled it. Disabling ends the
   * sessions for good.
   */
  public Account withStatus(boolean isDisabled, boolean byAdmin) {
    return with(Flag.DISABLED, isDisabled)
        .with()
        .disabledByOwner(isDisabled && !byAdmin)
        .suspensions(isDisabled && !is(Flag.DISABLED) ? suspensions + 1 : suspensions)
        .build();
  }

  /** Whether only an admin may enable, change or delete the token. */
  public boolean wasDisabledByAdmin() {
    return is(Flag.DISABLED) && !disabledByOwner;
  }
}
