package io.kittenfs.legacy;

import com.fasterxml.jackson.databind.util.StdConverter;
import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import io.kittenfs.access.Account;
import io.kittenfs.access.AccountBuilder;
import io.kittenfs.access.Person;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Translates between the fields of an {@link Account} and the notes in which releases up to 1.3.0
 * keep them. A node of 1.3.0 drops fields that it does not know, but preserves all notes. So each
 * of these fields is also written as a note, and a note that is read replaces its field.
 */
final class AccountNotes {
  static final String LINK = "link";
  static final String SUBJECT = "subject";
  private static final String PROVIDER = "provider";
  private static final String CLAIM = "claim";
  private static final String GROUPS = "groups";
  private static final String SINCE = "since";
  private static final String SIGNED_ON_AT = "signedOnAt";
  private static final String SUSPENSIONS = "suspensions";
  private static final String DISABLED_BY_OWNER = "disabledByOwner";
  private static final String UNVERIFIED_EMAIL = "unverifiedEmail";
  private static final String CLAIM_PREFIX = "jwt:";

  private AccountNotes() {}

  /** Adds the notes. */
  static final class Writer extends StdConverter<Account, Account> {
    @Override
    public Account convert(Account account) {
      Map<String, String> notes = new TreeMap<>(account.notes());
      notes.putAll(account.claims());
      Person person = account.person();
      if (person != null) {
        notes.put(PROVIDER, person.provider());
        notes.put(SUBJECT, person.subject());
        notes.put(CLAIM, person.claim());
        notes.put(GROUPS, String.join("\n", person.groups()));
        notes.put(SINCE, Long.toString(person.since()));
      }
      if (account.hasUnverifiedEmail()) {
        notes.put(UNVERIFIED_EMAIL, "true");
      }
      if (account.signedOnAt() != null) {
        notes.put(SIGNED_ON_AT, Long.toString(account.signedOnAt().getEpochSecond()));
      }
      if (account.linkMethod() != null) {
        notes.put(LINK, account.linkMethod());
      }
      if (account.suspensions() > 0) {
        notes.put(SUSPENSIONS, Integer.toString(account.suspensions()));
      }
      if (account.disabledByOwner()) {
        notes.put(DISABLED_BY_OWNER, "true");
      }
      return account.withNotes(notes);
    }
  }

  /** Moves the notes into their fields. */
  static final class Reader extends StdConverter<Account, Account> {
    @Override
    public Account convert(Account stored) {
      Map<String, String> notes = new TreeMap<>(stored.notes());
      AccountBuilder account = stored.with();
      take(notes, SUBJECT).ifPresent(subject -> account.person(takePerson(notes, subject)));
      take(notes, UNVERIFIED_EMAIL).ifPresent(_ -> account.hasUnverifiedEmail(true));
      take(notes, SIGNED_ON_AT)
          .map(Longs::tryParse)
          .map(Instant::ofEpochSecond)
          .ifPresent(account::signedOnAt);
      take(notes, LINK).ifPresent(account::linkMethod);
      take(notes, SUSPENSIONS).map(Ints::tryParse).ifPresent(account::suspensions);
      take(notes, DISABLED_BY_OWNER).ifPresent(_ -> account.disabledByOwner(true));
      // These releases do not count when they disable a token.
      if (stored.is(Account.Flag.DISABLED) && account.suspensions() == 0) {
        account.suspensions(1);
      }
      Map<String, String> claims = new TreeMap<>(stored.claims());
      claims.putAll(Maps.filterKeys(notes, name -> name.startsWith(CLAIM_PREFIX)));
      notes.keySet().removeAll(claims.keySet());
      return account.claims(claims).notes(notes).build();
    }

    private static Person takePerson(Map<String, String> notes, String subject) {
      return new Person(
          take(notes, PROVIDER).orElse(""),
          subject,
          take(notes, CLAIM).orElse(""),
          Splitter.on('\n').omitEmptyStrings().splitToList(take(notes, GROUPS).orElse("")),
          take(notes, SINCE).map(Longs::tryParse).orElse(0L));
    }

    private static Optional<String> take(Map<String, String> notes, String name) {
      return Optional.ofNullable(notes.remove(name));
    }
  }
}
