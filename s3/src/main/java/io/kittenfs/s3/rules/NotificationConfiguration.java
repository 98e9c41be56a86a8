package io.kittenfs.s3.rules;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.event.EventRule;
import io.kittenfs.model.event.EventType;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.s3.protocol.XmlBody;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The rules for the events of a bucket, as a document of S3. */
public final class NotificationConfiguration {
  private static final String ROOT = "NotificationConfiguration";
  private static final String RULE = "QueueConfiguration";

  private NotificationConfiguration() {}

  /** Reads a document. Whether its webhooks exist is not checked here. */
  public static List<EventRule> parse(byte[] document) {
    XmlBody.Element root = XmlBody.tree(document, ROOT);
    if (!root.text().isBlank()) {
      throw XmlBody.malformed();
    }
    return root.children().stream().map(NotificationConfiguration::rule).toList();
  }

  private static EventRule rule(XmlBody.Element rule) {
    if (!rule.name().equals(RULE)) {
      throw S3Error.notImplemented(
          "?notification with a " + rule.name() + ". Name a webhook in a " + RULE);
    }
    rule.refuseUnknownChildren("a rule for events", "Id", "Queue", "Event", "Filter");
    Map<String, String> filter =
        rule.child("Filter").map(NotificationConfiguration::filter).orElse(Map.of());
    List<String> events =
        rule.children().stream()
            .filter(it -> it.name().equals("Event"))
            .map(it -> it.text().strip())
            .toList();
    requireSupportedEvents(events);
    try {
      return new EventRule(
          rule.text("Id").orElse(""),
          rule.text("Queue").orElse("").strip(),
          events,
          filter.get("prefix"),
          filter.get("suffix"));
    } catch (KittenException e) {
      throw S3Error.invalid(e.getMessage());
    }
  }

  private static Map<String, String> filter(XmlBody.Element filter) {
    filter.refuseUnknownChildren("a filter for events", "S3Key");
    Map<String, String> parts = new HashMap<>();
    for (XmlBody.Element part :
        filter.child("S3Key").map(XmlBody.Element::children).orElse(List.of())) {
      String name = Ascii.toLowerCase(part.text("Name").orElse("").strip());
      if (!name.matches("prefix|suffix")
          || parts.put(name, withoutWildcard(name, part.text("Value").orElse(""))) != null) {
        throw S3Error.invalid("A filter has at most one prefix and one suffix.");
      }
    }
    return parts;
  }

  /**
   * Removes a star at the end of a prefix or the start of a suffix, where MinIO's wildcard changes
   * nothing. Refuses any other star.
   */
  public static String withoutWildcard(String kind, String value) {
    String text = value.replaceFirst(kind.equals("prefix") ? "\\*$" : "^\\*", "");
    if (text.contains("*")) {
      throw S3Error.notImplemented("a star inside the " + kind + " of events");
    }
    return text;
  }

  /**
   * Refuses events that KittenFS never sends. Events for reads are accepted only beside all uploads
   * and all removals, which is how {@code mc} asks for everything.
   */
  public static void requireSupportedEvents(List<String> events) {
    if (events.isEmpty()) {
      throw S3Error.invalid("Name an event, such as " + EventRule.CREATED_PREFIX + "*.");
    }
    boolean hasAllUploads = events.contains(EventRule.CREATED_PREFIX + "*");
    for (String event : events) {
      if (Stream.of(EventType.values()).noneMatch(type -> type.matchesName(event))
          && !(event.equals(EventRule.READ_EVENTS_NAME)
              && hasAllUploads
              && events.contains(EventRule.REMOVED_PREFIX + "*"))) {
        throw S3Error.notImplemented(
            "the event "
                + event
                + ". It sends "
                + EventRule.CREATED_PREFIX
                + "* and "
                + EventRule.REMOVED_PREFIX
                + "*");
      }
    }
  }

  public static Xml xml(List<EventRule> rules) {
    Xml answer = Xml.of(ROOT);
    for (EventRule rule : rules) {
      answer.begin(RULE).add("Id", rule.id());
      Map<String, String> filter =
          Maps.filterValues(
              ImmutableMap.of("prefix", rule.prefix(), "suffix", rule.suffix()),
              it -> !it.isEmpty());
      if (!filter.isEmpty()) {
        answer.begin("Filter").begin("S3Key");
        filter.forEach(
            (name, value) ->
                answer.begin("FilterRule").add("Name", name).add("Value", value).end("FilterRule"));
        answer.end("S3Key").end("Filter");
      }
      rule.events().forEach(event -> answer.add("Event", event));
      answer.add("Queue", rule.arn()).end(RULE);
    }
    return answer;
  }
}
