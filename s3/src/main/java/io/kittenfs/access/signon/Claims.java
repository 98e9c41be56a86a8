package io.kittenfs.access.signon;

import com.google.common.base.Splitter;
import io.kittenfs.access.Account;
import io.kittenfs.access.http.OpenIdSettings;
import io.kittenfs.access.policy.PolicyVariables;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The claims of the identity provider about a person, from a token that has passed all checks. */
record Claims(Map<String, Object> all, Instant issuedAt) {
  /** The longest claim that is stored. */
  private static final int MAX_LENGTH = 256;

  private static final String EMAIL = "jwt:email";

  String subject() {
    return String.valueOf(all.get("sub"));
  }

  /**
   * The person's name, without its prefix. Empty if no token so far has had a claim for it.
   *
   * @param account as {@link #appliedTo} returns it
   */
  static Optional<String> nameIn(Account account) {
    return Stream.of("jwt:preferred_username", EMAIL)
        .map(account.claims()::get)
        .filter(it -> it != null && !it.isBlank())
        .findFirst();
  }

  /**
   * A person's account, with the values that these claims have for {@link
   * PolicyVariables#OPENID_CLAIM_NAMES}. An absent claim keeps its stored value, because a provider
   * sends only the claims of the scopes that a program has asked for.
   */
  Account appliedTo(Account stored) {
    Map<String, String> claims = new TreeMap<>(stored.claims());
    for (String variable : PolicyVariables.OPENID_CLAIM_NAMES) {
      Object claim = all.get(variable.substring("jwt:".length()));
      if (claim instanceof String text && !text.isEmpty() && text.length() <= MAX_LENGTH) {
        claims.put(variable, text);
      } else if (claim != null) {
        claims.remove(variable);
      }
    }
    // Some providers send this claim as a text, and some never send it.
    Object isVerified = all.get("email_verified");
    boolean isUnverified =
        isVerified == null
            ? stored.hasUnverifiedEmail()
            : !Boolean.parseBoolean(isVerified.toString());
    if (isUnverified) {
      claims.remove(EMAIL);
    }
    return stored.with().claims(claims).hasUnverifiedEmail(isUnverified).build();
  }

  /**
   * The groups or policies in the claim. Commas separate policies, as in MinIO. They never separate
   * groups, because a user might name a group "mine,admins".
   */
  List<String> groupClaimValues(OpenIdSettings settings) {
    Object claim = all.get(settings.claim());
    return (claim instanceof List<?> list ? list.stream() : Stream.ofNullable(claim))
        .filter(it -> it instanceof String || it instanceof Number)
        .map(String::valueOf)
        .flatMap(text ->
            settings.groups().isEmpty()
                ? Splitter.on(',').trimResults().omitEmptyStrings().splitToStream(text)
                : Stream.of(text))
        .distinct()
        .toList();
  }
}
