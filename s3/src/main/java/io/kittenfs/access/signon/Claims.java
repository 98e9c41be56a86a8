package io.kittenfs.access.signon;

import com.google.common.base.Splitter;
import io.kittenfs.access.http.OpenIdSettings;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The claims of the identity provider about a person, from a token that has passed all checks. */
record Claims(Map<String, Object> all, Instant issuedAt) {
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
   * The groups or policies in the claim. Commas separate policies, as in MinIO. They never separate
   * groups, because a user might name a group "mine,admins".
   */
  List<String> values(OpenIdSettings settings) {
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
