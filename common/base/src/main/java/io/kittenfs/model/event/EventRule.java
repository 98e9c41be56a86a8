package io.kittenfs.model.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.base.Strings;
import io.kittenfs.error.KittenException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends some events of a bucket to a webhook. Immutable.
 *
 * @param id empty text for none
 * @param arn such as {@code arn:minio:sqs::NAME:webhook}
 * @param events their names in S3
 * @param prefix of the objects in the bucket, without a star; empty text for all, as is the suffix
 * @param filterAsSent only for reading the rule back. Empty if it is not stored
 */
public record EventRule(
    String id,
    String arn,
    List<String> events,
    String prefix,
    String suffix,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FilterRule> filterAsSent) {
  /** The prefix or the suffix as a client has written it, such as {@code *.json}. */
  public record FilterRule(String name, String value) {}

  /** The prefix of the names of events that store an object. */
  public static final String CREATED_PREFIX = "s3:ObjectCreated:";

  /** The prefix of the names of events that remove an object. */
  public static final String REMOVED_PREFIX = "s3:ObjectRemoved:";

  /** What the name of a webhook looks like. */
  public static final String TARGET_NAME_PATTERN = "[\\w-]{1,64}";

  private static final Pattern ARN =
      Pattern.compile("arn:minio:sqs:[\\w-]*:(" + TARGET_NAME_PATTERN + "):webhook");

  /** Throws INVALID_REQUEST if the ARN names no webhook. */
  public EventRule {
    id = Strings.nullToEmpty(id);
    prefix = Strings.nullToEmpty(prefix);
    suffix = Strings.nullToEmpty(suffix);
    events = List.copyOf(events);
    filterAsSent = filterAsSent == null ? List.of() : List.copyOf(filterAsSent);
    if (!ARN.matcher(arn).matches()) {
      throw KittenException.invalid("Events go only to webhooks, such as " + arnOf("NAME") + ".");
    }
  }

  /** A rule that no client has written as a document. */
  public EventRule(String id, String arn, List<String> events, String prefix, String suffix) {
    this(id, arn, events, prefix, suffix, List.of());
  }

  /** The ARN of the webhook with this name. */
  public static String arnOf(String target) {
    return "arn:minio:sqs::" + target + ":webhook";
  }

  /** The name of its webhook. */
  public String target() {
    return ARN.matcher(arn).replaceFirst("$1");
  }

  /** The names among its events that are never sent, such as those for reads. */
  public List<String> eventsNeverSent() {
    return events.stream().filter(name -> !EventType.isSent(name)).toList();
  }

  /** The filter for the events that this rule selects. */
  public EventFilter filter() {
    return new EventFilter(
        target(),
        Stream.of(EventType.values())
            .filter(type -> events.stream().anyMatch(type::matchesName))
            .collect(Collectors.toSet()),
        prefix,
        suffix);
  }
}
