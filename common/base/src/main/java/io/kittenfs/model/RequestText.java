package io.kittenfs.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Spells the parameters of a request, so that a repeat with the same {@link IdempotencyKey} can be
 * recognised. A digest of this text is stored with the result, and a repeat may arrive at another
 * node or after an upgrade. So the spelling must never change.
 */
public final class RequestText {
  private RequestText() {}

  /**
   * The text of a parameter, or of a collection of them.
   *
   * @throws IllegalArgumentException if its type has no spelling here
   */
  public static String of(Object parameter) {
    return switch (parameter) {
      case String text -> text;
      case Boolean flag -> flag ? "true" : "false";
      // Java specifies both as ISO 8601.
      case Duration _, Instant _ -> parameter.toString();
      case VersionId id -> id.text();
      case Optional<?> value ->
          value.map(it -> "Optional[" + of(it) + "]").orElse("Optional.empty");
      case List<?> list -> joined(list, "[", "]");
      case Map<?, ?> map -> joined(map.entrySet(), "{", "}");
      case Map.Entry<?, ?> entry -> of(entry.getKey()) + "=" + of(entry.getValue());
      case Precondition condition -> ofCondition(condition);

      default -> throw new IllegalArgumentException("no spelling for " + parameter.getClass());
    };
  }

  private static String joined(Collection<?> elements, String open, String close) {
    return elements.stream().map(RequestText::of).collect(Collectors.joining(", ", open, close));
  }

  private static String ofCondition(Precondition condition) {
    return switch (condition) {
      case Precondition.None _ -> "None[]";
      case Precondition.Absent _ -> "Absent[]";
      case Precondition.Present _ -> "Present[]";
      case Precondition.Matches matches -> "Matches[etags=" + of(matches.etags()) + "]";
      case Precondition.AsScanned scanned -> "AsScanned[etag=" + scanned.etag() + "]";
    };
  }
}
