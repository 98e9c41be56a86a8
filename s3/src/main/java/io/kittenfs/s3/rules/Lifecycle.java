package io.kittenfs.s3.rules;

import io.kittenfs.model.Key;
import io.kittenfs.model.bucket.LifecycleRule;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.s3.protocol.XmlBody;
import io.kittenfs.s3.protocol.XmlBody.Element;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The lifecycle configuration of a bucket. Parsing refuses rules that KittenFS cannot apply.
 * Immutable.
 */
public record Lifecycle(List<LifecycleRule> rules) {
  private static final String ROOT = "LifecycleConfiguration";
  private static final String EXPIRED_MARKER_ELEMENT = "ExpiredObjectDeleteMarker";
  private static final String NEWER_VERSIONS_ELEMENT = "NewerNoncurrentVersions";
  private static final String DATE = "Date";
  private static final int MAX_ID_LENGTH = 255;

  /**
   * Unsupported actions. They are accepted if they are switched off, because some clients always
   * send them.
   */
  private static final Set<String> UNSUPPORTED_ACTIONS =
      Set.of(
          "ExpiredObjectAllVersions",
          "DelMarkerExpiration",
          "AllVersionsExpiration",
          "Transition",
          "NoncurrentVersionTransition");

  /**
   * The most days after which a rule may abort uploads. This must not exceed the longest time to
   * live of a key.
   */
  private static final int MAX_UPLOAD_DAYS = 36_500;

  /**
   * An action of a lifecycle rule, with the names of its XML element and of the child element that
   * has its number of days.
   */
  private enum Action {
    EXPIRE("Expiration", "Days"),
    EXPIRE_NONCURRENT("NoncurrentVersionExpiration", "NoncurrentDays"),
    ABORT("AbortIncompleteMultipartUpload", "DaysAfterInitiation");

    private final String element;
    private final String daysElement;

    Action(String element, String daysElement) {
      this.element = element;
      this.daysElement = daysElement;
    }

    /** The days of this action in a rule; 0 if the rule does not have the action. */
    int in(Element rule) {
      return rule.child(element).map(this::parse).orElse(0);
    }

    private int parse(Element action) {
      switch (this) {
        case EXPIRE -> requireOnly(action, daysElement, EXPIRED_MARKER_ELEMENT, DATE);
        case EXPIRE_NONCURRENT -> requireOnly(action, daysElement, NEWER_VERSIONS_ELEMENT);
        case ABORT -> requireOnly(action, daysElement);
      }
      long others =
          Stream.of(removesMarkers(action), action.child(DATE).isPresent())
              .filter(it -> it)
              .count();
      if (others == 0) {
        return number(action, daysElement);
      }
      if (others > 1 || action.child(daysElement).isPresent()) {
        throw new S3Error(
            400,
            "MalformedXML",
            "An Expiration has one of Days, Date and " + EXPIRED_MARKER_ELEMENT + ".");
      }
      return 0;
    }

    private int number(Element action, String name) {
      String text = action.text(name).orElse("").strip();
      if (!text.matches("[1-9][0-9]{0,5}")) {
        throw S3Error.invalid(
            "The " + name + " of " + element + " must be a number from 1 to 999999.");
      }
      return Integer.parseInt(text);
    }

    /** Adds this action to a rule, with its days and one other element, each only if it is set. */
    void addTo(Xml rule, int count, String other, Optional<?> value) {
      if (count > 0 || value.isPresent()) {
        rule.begin(element);
        Optional.of(count).filter(set -> set > 0).ifPresent(set -> rule.add(daysElement, set));
        value.ifPresent(set -> rule.add(other, set));
        rule.end(element);
      }
    }
  }

  private static boolean removesMarkers(Element expiration) {
    return expiration.flag(EXPIRED_MARKER_ELEMENT);
  }

  public Lifecycle {
    rules = List.copyOf(rules);
  }

  Xml xml(Target bucket) {
    Xml answer = Xml.of(ROOT);
    for (LifecycleRule rule : rules) {
      String prefix = rule.prefix().substring(bucket.text().length());
      answer
          .begin("Rule")
          .add("ID", rule.id())
          .add("Status", rule.isActive() ? "Enabled" : "Disabled");
      if (rule.inFilter()) {
        LifecycleFilter.of(rule, prefix).addTo(answer);
      } else {
        answer.add("Prefix", prefix);
      }
      Action.EXPIRE.addTo(
          answer,
          rule.days(),
          EXPIRED_MARKER_ELEMENT,
          Optional.of(true).filter(any -> rule.expiredMarkers()));
      Action.EXPIRE.addTo(answer, 0, DATE, rule.date().map(Instant::toString));
      Action.EXPIRE_NONCURRENT.addTo(
          answer,
          rule.noncurrentDays(),
          NEWER_VERSIONS_ELEMENT,
          Optional.of(rule.newerVersions()).filter(count -> count > 0));
      Action.ABORT.addTo(answer, rule.abortUploadsAfterDays(), "", Optional.empty());
      answer.end("Rule");
    }
    return answer;
  }

  public static Lifecycle parse(Target bucket, byte[] document) {
    Element root = XmlBody.tree(document, ROOT);
    requireOnly(root, "Rule");
    Map<String, LifecycleRule> rules = new LinkedHashMap<>();
    for (Element rule : root.children()) {
      String id =
          rule.text("ID").filter(text -> !text.isEmpty()).orElse("unnamed-" + (rules.size() + 1));
      if (id.length() > MAX_ID_LENGTH || rules.put(id, parse(bucket, id, rule)) != null) {
        throw S3Error.invalid(
            "Rules need different IDs of at most " + MAX_ID_LENGTH + " characters.");
      }
    }
    if (rules.isEmpty()) {
      throw XmlBody.malformed();
    }
    if (rules.values().stream()
        .anyMatch(rule -> rule.isActive() && rule.abortUploadsAfterDays() > MAX_UPLOAD_DAYS)) {
      throw unsupported(Action.ABORT.element + " after more than " + MAX_UPLOAD_DAYS + " days");
    }
    return new Lifecycle(List.copyOf(rules.values()));
  }

  private static LifecycleRule parse(Target bucket, String id, Element rule) {
    requireOnly(
        rule,
        "ID",
        "Status",
        "Prefix",
        "Filter",
        Action.EXPIRE.element,
        Action.EXPIRE_NONCURRENT.element,
        Action.ABORT.element);
    Optional<Element> filter = rule.child("Filter");
    LifecycleFilter selection = filter.map(LifecycleFilter::parse).orElse(LifecycleFilter.NONE);
    String outer = rule.text("Prefix").orElse("");
    String inner = selection.prefix();
    String status = rule.text("Status").orElse("").strip();
    if (!Set.of("Enabled", "Disabled").contains(status) || (!outer.isEmpty() && !inner.isEmpty())) {
      throw new S3Error(
          400, "MalformedXML", "A rule has one Prefix, and the Status Enabled or Disabled.");
    }
    boolean removesMarkers =
        rule.child(Action.EXPIRE.element).filter(Lifecycle::removesMarkers).isPresent();
    Instant date =
        rule.child(Action.EXPIRE.element)
            .flatMap(it -> it.text(DATE))
            .map(Lifecycle::parseMidnight)
            .orElse(null);
    if (selection.conditionCount() > 0 && (removesMarkers || Action.ABORT.in(rule) > 0)) {
      throw S3Error.invalid(
          "A rule for delete markers or unfinished uploads cannot select by tags or size, since those have none.");
    }
    if (Stream.of(Action.values()).allMatch(action -> action.in(rule) == 0)
        && !removesMarkers
        && date == null) {
      throw new S3Error(400, "MalformedXML", "A rule needs an action, such as an Expiration.");
    }
    return new LifecycleRule(
        id,
        Key.of(bucket.text() + outer + inner).text(),
        Action.EXPIRE.in(rule),
        status.equals("Enabled"),
        filter.isPresent(),
        Action.EXPIRE_NONCURRENT.in(rule),
        Action.ABORT.in(rule),
        rule.child(Action.EXPIRE_NONCURRENT.element)
            .filter(action -> action.child(NEWER_VERSIONS_ELEMENT).isPresent())
            .map(action -> Action.EXPIRE_NONCURRENT.number(action, NEWER_VERSIONS_ELEMENT))
            .orElse(0),
        removesMarkers,
        selection.conditionCount() == 0 && date == null
            ? null
            : new LifecycleRule.Refinement(
                status.equals("Enabled"),
                selection.tags(),
                selection.largerThan(),
                selection.smallerThan(),
                date));
  }

  private static Instant parseMidnight(String text) {
    try {
      Instant date = OffsetDateTime.parse(text.strip()).toInstant();
      if (date.equals(date.truncatedTo(ChronoUnit.DAYS)) && date.isAfter(Instant.EPOCH)) {
        return date;
      }
    } catch (DateTimeParseException e) {
      // A malformed date is refused below.
    }
    throw S3Error.invalid("The Date must be a midnight in UTC, such as 2030-01-01T00:00:00Z.");
  }

  private static S3Error unsupported(String feature) {
    return S3Error.notImplemented("lifecycle rules with " + feature + ". Nothing was changed");
  }

  /**
   * Refuses unknown children, because ignoring an unknown filter would apply the rule to all
   * objects.
   */
  static void requireOnly(Element element, String... names) {
    if (!element.text().isBlank()) {
      throw XmlBody.malformed();
    }
    for (Element child : element.children()) {
      if (!List.of(names).contains(child.name())
          && !(UNSUPPORTED_ACTIONS.contains(child.name()) && child.isOff())) {
        throw unsupported(child.name() + ". A rule selects by prefix, tags and size, and deletes");
      }
      if (child.name().equals("Prefix") && !child.children().isEmpty()) {
        throw XmlBody.malformed();
      }
    }
  }
}
