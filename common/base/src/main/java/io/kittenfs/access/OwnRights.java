package io.kittenfs.access;

import io.kittenfs.access.Action.Verb;
import io.kittenfs.access.Credential.Right;
import io.kittenfs.access.Grant.PrefixAndVerbs;
import io.kittenfs.error.KittenException;
import java.util.List;
import java.util.stream.Stream;

/**
 * What was given to a token directly, without its policies, groups and parent. Its rights and
 * prefixes appear as grants, so that there is one form to show and to change. Immutable.
 *
 * @param grants the empty prefix stands for all buckets
 */
public record OwnRights(boolean admin, List<PrefixAndVerbs> grants) {
  /** Copies the list. */
  public OwnRights {
    grants = List.copyOf(grants);
  }

  /** The rights that a stored token has by itself. */
  public static OwnRights of(Credential token) {
    List<Verb> verbs = verbsOf(token.rights());
    return new OwnRights(
        token.rights().contains(Right.ADMIN),
        Stream.concat(
                (token.prefixes().isEmpty() ? List.of("") : token.prefixes())
                    .stream()
                        .filter(any -> !verbs.isEmpty())
                        .map(prefix -> new PrefixAndVerbs(prefix, verbs)),
                token.account().grants().stream())
            .toList());
  }

  /** The verbs that the rights read, write and safe_write stand for. */
  public static List<Verb> verbsOf(List<Right> rights) {
    boolean writes = rights.contains(Right.WRITE) || rights.contains(Right.SAFE_WRITE);
    return Stream.of(Verb.values())
        .filter(verb -> verb.reads() ? rights.contains(Right.READ) : writes)
        .toList();
  }

  /** Adds a grant, which replaces those for the same prefix. */
  public OwnRights with(PrefixAndVerbs grant) {
    return new OwnRights(
        admin,
        Stream.concat(withoutGrantFor(grant.prefix()).grants.stream(), Stream.of(grant)).toList());
  }

  /** Removes the grants for exactly this prefix. */
  public OwnRights withoutGrantFor(String prefix) {
    return new OwnRights(admin, grants.stream().filter(it -> !it.prefix().equals(prefix)).toList());
  }

  /**
   * Refuses a new grant that looks like a restriction. Grants only add rights, so one for a folder
   * does nothing while a grant for a folder above it allows the same and more.
   */
  public void requireEffective(PrefixAndVerbs given) {
    for (PrefixAndVerbs above : grants) {
      if (given.prefix().startsWith(above.prefix())
          && !given.prefix().equals(above.prefix())
          && above.actions().containsAll(given.actions())
          && !given.actions().containsAll(above.actions())) {
        throw KittenException.invalid(
            ("Fewer rights in %s would have no effect, because the rights for %s also apply there."
                    + " Take those, and give rights for each folder instead, or use a policy with a Deny. Nothing was changed.")
                .formatted(
                    given.prefix(), above.prefix().isEmpty() ? "all buckets" : above.prefix()));
      }
    }
  }

  /**
   * Removes the grants for a folder and for the folders in it. The empty prefix removes only the
   * grant for all buckets.
   */
  public OwnRights without(String prefix) {
    return new OwnRights(
        admin,
        grants.stream()
            .filter(
                it -> prefix.isEmpty() ? !it.prefix().isEmpty() : !it.prefix().startsWith(prefix))
            .toList());
  }

  /** A copy of a token that has these rights instead of its own. A safe_write token stays one. */
  public Credential givenTo(Credential token) {
    Account account = token.account().withGrants(grants);
    return token
        .with()
        .rights(admin ? List.of(Right.ADMIN) : List.of())
        .prefixes(List.of())
        .account(
            token.rights().contains(Right.SAFE_WRITE)
                ? account.with(Account.Flag.HOLDS, true)
                : account)
        .grants(null)
        .build();
  }
}
