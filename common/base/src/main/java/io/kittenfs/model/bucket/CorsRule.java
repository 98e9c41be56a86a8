package io.kittenfs.model.bucket;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import io.kittenfs.error.KittenException;
import io.kittenfs.text.Wildcards;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the pages of some other sites may do with a bucket, as a CORSRule of S3 says it. Immutable.
 *
 * @param id null without one
 * @param origins each may have one star, which stands for any text
 * @param headers the header fields that requests may have; each may have one star
 * @param exposed the header fields of responses that pages may read
 * @param maxAgeSeconds how long a browser may remember the permission; null for the browser's
 *     default
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record CorsRule(
    String id,
    List<String> origins,
    List<String> methods,
    List<String> headers,
    List<String> exposed,
    Integer maxAgeSeconds) {
  private static final Set<String> METHODS = Set.of("GET", "HEAD", "PUT", "POST", "DELETE");
  private static final CharMatcher VISIBLE_ASCII = CharMatcher.inRange('!', '~');

  /** Exposed names go into each response, whose header has limited room. */
  private static final int MAX_EXPOSED_HEADERS_LENGTH = 2_000;

  /** Throws a {@link KittenException} with INVALID_REQUEST for what cannot be a rule. */
  public CorsRule {
    origins = checked(origins, "origin");
    methods = checked(methods, "method");
    headers = checked(headers, "header");
    exposed = checked(exposed, "header");
    if (origins.isEmpty() || methods.isEmpty() || !METHODS.containsAll(methods)) {
      throw invalid(
          "A CORS rule needs an origin, and some of the methods GET, HEAD, PUT, POST and DELETE.");
    }
    if (String.join(", ", exposed).length() > MAX_EXPOSED_HEADERS_LENGTH) {
      throw invalid("The headers that a CORS rule exposes have at most 2,000 characters together.");
    }
    if (maxAgeSeconds != null && maxAgeSeconds < 0) {
      throw invalid("The seconds of a CORS rule cannot be negative.");
    }
  }

  private static List<String> checked(List<String> texts, String entryKind) {
    List<String> all = texts == null ? List.of() : List.copyOf(texts);
    for (String text : all) {
      if (text.isEmpty()
          || !VISIBLE_ASCII.matchesAllOf(text)
          || text.indexOf('*') != text.lastIndexOf('*')) {
        throw invalid(
            "Each " + entryKind + " of a CORS rule is one word in ASCII, with at most one star.");
      }
    }
    return all;
  }

  private static KittenException invalid(String detail) {
    return KittenException.invalid(detail + " Nothing was changed.");
  }

  /**
   * Whether this rule allows an origin. A final slash in the rule is ignored: browsers send none,
   * but people copy one from the address bar.
   */
  private boolean allows(String origin) {
    return matches(origins, origin) || matches(origins, origin + "/");
  }

  /** The first of these rules that allows a request with these header fields. */
  public static Optional<CorsRule> find(
      List<CorsRule> rules, String origin, String method, List<String> headerNames) {
    return rules.stream()
        .filter(rule -> rule.methods.contains(method) && rule.allows(origin))
        .filter(rule -> headerNames.stream().allMatch(name -> matches(rule.headers, name)))
        .findFirst();
  }

  private static boolean matches(List<String> patterns, String text) {
    return patterns.stream()
        .anyMatch(pattern -> Wildcards.match(Ascii.toLowerCase(pattern), Ascii.toLowerCase(text)));
  }
}
