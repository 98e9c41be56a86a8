package io.kittenfs.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Sets;
import com.google.common.primitives.Ints;
import io.kittenfs.text.WireName;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The parts of a {@link Credential} beyond its rights and prefixes: its parent, grants, policies,
 * flags and notes. They are stored since data format 6. Immutable.
 *
 * @param revision rises with each change; also the time of that change in milliseconds. 0 if there
 *     was no change
 * @param parent the id of the parent token, which limits the rights and the lifetime of this token;
 *     null for none
 * @param policies the names of the attached policies
 * @param policy the document of an inline policy; null for none
 * @param notes what {@code mc} calls the name and the description of the token, the fields of a
 *     {@link Person}, and the method of a shared link
 * @param groups the names of the token's groups; since format 7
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
    List<String> groups)
    implements AccountBuilder.With {
  /**
   * The name of the note that marks an access key as disabled by its owner, not by an admin. The
   * owner may enable such a key again.
   */
  private static final String DISABLED_BY_OWNER_NOTE = "disabledByOwner";

  /** The name of the note that counts how often a token has been disabled. */
  private static final String SUSPENSIONS_NOTE = "suspensions";

  /** The name of the note that makes a token a shared link. Its value is the signed method. */
  static final String LINK_NOTE = "link";

  /** The account of a token that has only rights and prefixes. */
  public static final Account NONE = new Account(0, null, null, null, null, null, null, null);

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
    Map<String, String> all = new TreeMap<>(notes);
    all.compute(DISABLED_BY_OWNER_NOTE, (name, old) -> isDisabled && !byAdmin ? "true" : null);
    // A token that an earlier release has disabled has no count yet.
    if (is(Flag.DISABLED) ? suspensions() == 0 : isDisabled) {
      all.put(SUSPENSIONS_NOTE, Integer.toString(suspensions() + 1));
    }
    return with(Flag.DISABLED, isDisabled).withNotes(all);
  }

  /** How often the token has been disabled. */
  public int suspensions() {
    return Objects.requireNonNullElse(Ints.tryParse(notes.getOrDefault(SUSPENSIONS_NOTE, "")), 0);
  }

  /** Whether only an admin may enable, change or delete the token. */
  public boolean wasDisabledByAdmin() {
    return is(Flag.DISABLED) && !notes.containsKey(DISABLED_BY_OWNER_NOTE);
  }

  /** The single sign-on user that this token represents; empty for any other token. */
  public Optional<Person> person() {
    return Person.fromNotes(notes);
  }

  /** A copy of this account that makes its token represent this single sign-on user. */
  public Account withPerson(Person person) {
    return withNotes(
        ImmutableMap.<String, String>builder()
            .putAll(notes)
            .putAll(person.notes())
            .buildKeepingLast());
  }
}
