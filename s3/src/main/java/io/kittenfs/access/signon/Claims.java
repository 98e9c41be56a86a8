package io.kittenfs.access.signon;

import com.google.common.base.Splitter;
import io.kittenfs.access.http.OpenIdSettings;
import io.kittenfs.access.policy.PolicyVariables;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The claims of the identity provider about a person, from a token that has passed all checks. */
record Claims(Map<String, Object> all, Instant issuedAt) {
  /** The longest claim that is stored. */
  private static final int MAX_LENGTH = 256;

  String subject() {
    return String.valueOf(all.get("sub"));
  }

  String name() {
    return Stream.of("preferred_username", "email")
        .map(all::get)
        .filter(it -> it instanceof String text && !text.isBlank())
        .map(String::valueOf)
        .findFirst()
        .orElseGet(this::subject);
  }

  /**
   * The values of {@link PolicyVariables#OPENID_CLAIM_NAMES}, as far as the provider has sent them.
   */
  Map<String, String> policyVariables() {
    Map<String, String> found = new TreeMap<>();
    for (String variable : PolicyVariables.OPENID_CLAIM_NAMES) {
      if (all.get(variable.substring("jwt:".length())) instanceof String text
          && !text.isEmpty()
          && text.length() <= MAX_LENGTH) {
        found.put(variable, text);
      }
    }
    return found;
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
        .flatMap(
            text ->
                settings.groups().isEmpty()
                    ? Splitter.on(',').trimResults().omitEmptyStrings().splitToStream(text)
                    : Stream.of(text))
        .distinct()
        .toList();
  }
}
