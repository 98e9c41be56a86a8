package io.kittenfs.model.event;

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
 * @param prefix of the objects in the bucket; empty text for all, as is the suffix
 */
public record EventRule(String id, String arn, List<String> events, String prefix, String suffix) {
  /** The prefix of the names of events that store an object. */
  public static final String CREATED_PREFIX = "s3:ObjectCreated:";

  /** The prefix of the names of events that remove an object. */
  public static final String REMOVED_PREFIX = "s3:ObjectRemoved:";

  /** The name of the events for reads, which are never sent. */
  public static final String READ_EVENTS_NAME = "s3:ObjectAccessed:*";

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
    if (!ARN.matcher(arn).matches()) {
      throw KittenException.invalid("Events go only to webhooks, such as " + arnOf("NAME") + ".");
    }
  }

  /** The ARN of the webhook with this name. */
  public static String arnOf(String target) {
    return "arn:minio:sqs::" + target + ":webhook";
  }

  /** The name of its webhook. */
  public String target() {
    return ARN.matcher(arn).replaceFirst("$1");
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
