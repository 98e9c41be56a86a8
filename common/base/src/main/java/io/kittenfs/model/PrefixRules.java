package io.kittenfs.model;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What administrators have set for prefixes of keys. Immutable.
 *
 * @param version rises with each change; also a time in milliseconds, so that it does so after a
 *     master has lost its disk
 */
public record PrefixRules(long version, PublicPrefixes open, List<Expiry> expiries) {
  /** Those of a new cluster. */
  public static final PrefixRules NONE = new PrefixRules(0, PublicPrefixes.NONE, List.of());

  /** Copies the list. */
  public PrefixRules {
    expiries = List.copyOf(expiries);
  }

  /**
   * Deletes the keys with a prefix some days after they were stored.
   *
   * @param inFilter whether an S3 client has put the prefix into a Filter, where it expects it
   *     again
   */
  public record Expiry(String id, String prefix, int days, boolean enabled, boolean inFilter) {
    /**
     * When a value goes that was stored at this time: as in S3, at the midnight (UTC) after its
     * days.
     */
    public Instant dueFor(Instant modified) {
      return modified.plus(Duration.ofDays(days + 1L)).truncatedTo(ChronoUnit.DAYS);
    }
  }

  /**
   * Replaces the rules for all prefixes that begin with a scope.
   *
   * @param open null to leave these as they are
   * @param expiries likewise
   */
  public record Change(String scope, PublicPrefixes open, List<Expiry> expiries) {
    /** Checks what arrives from other nodes. */
    public Change {
      Objects.requireNonNull(scope, "scope");
    }
  }

  /** The rules of expiry for prefixes that begin with a scope. */
  public List<Expiry> expiriesWithin(String scope) {
    return expiries.stream().filter(rule -> rule.prefix().startsWith(scope)).toList();
  }

  /** The rules after a change; these if it changes nothing. */
  public PrefixRules with(Change change, Instant now) {
    PublicPrefixes nextOpen =
        change.open() == null ? open : open.replacing(change.scope(), change.open());
    List<Expiry> nextExpiries =
        change.expiries() == null
            ? expiries
            : Stream.concat(
                    expiries.stream().filter(rule -> !rule.prefix().startsWith(change.scope())),
                    change.expiries().stream())
                .toList();
    return nextOpen.equals(open) && nextExpiries.equals(expiries)
        ? this
        : new PrefixRules(Math.max(version + 1, now.toEpochMilli()), nextOpen, nextExpiries);
  }
}
