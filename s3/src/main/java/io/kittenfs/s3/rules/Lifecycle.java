package io.kittenfs.s3.rules;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.primitives.Booleans;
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

/**
 * The lifecycle configuration of a bucket. Parsing refuses rules that KittenFS cannot apply.
 * Immutable.
 */
public record Lifecycle(List<LifecycleRule> rules) {
  private static final String ROOT = "LifecycleConfiguration";
  private static final String EXPIRATION = "Expiration";
  private static final String DAYS = "Days";
  private static final String DATE = "Date";
  private static final String EXPIRED_MARKER = "ExpiredObjectDeleteMarker";
  private static final String ALL_VERSIONS = "ExpiredObjectAllVersions";
  private static final String NONCURRENT = "NoncurrentVersionExpiration";
  private static final String NONCURRENT_DAYS = "NoncurrentDays";
  private static final String NEWER_VERSIONS = "NewerNoncurrentVersions";
  private static final String DELETED = "DelMarkerExpiration";
  private static final String ABORT = "AbortIncompleteMultipartUpload";
  private static final String ABORT_DAYS = "DaysAfterInitiation";

  /** The name of {@link #NEWER_VERSIONS} in the rules that some versions of MinIO have stored. */
  private static final String MAX_VERSIONS = "MaxNoncurrentVersions";

  private static final int MAX_ID_LENGTH = 255;

  /**
   * Unsupported actions. They are accepted if they are switched off, because some clients always
   * send them.
   */
  private static final Set<String> UNSUPPORTED_ACTIONS =
      Set.of("AllVersionsExpiration", "Transition", "NoncurrentVersionTransition");

  /**
   * The most days after which a rule may abort uploads. This must not exceed the longest time to
   * live of a key.
   */
  private static final int MAX_UPLOAD_DAYS = 36_500;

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
      addAction(
          answer,
          EXPIRATION,
          ImmutableMap.of(
              DAYS, rule.days(),
              DATE, rule.date().map(Instant::toString).orElse(""),
              EXPIRED_MARKER, rule.expiredMarkers(),
              ALL_VERSIONS, rule.allVersions()));
      addAction(answer, DELETED, Map.of(DAYS, rule.deletedDays()));
      addAction(
          answer,
          NONCURRENT,
          ImmutableMap.of(
              NONCURRENT_DAYS, rule.noncurrentDays(), NEWER_VERSIONS, rule.newerVersions()));
      addAction(answer, ABORT, Map.of(ABORT_DAYS, rule.abortUploadsAfterDays()));
      answer.end("Rule");
    }
    return answer;
  }

  /** Adds the parts of an action that are set, or nothing if none is. */
  private static void addAction(Xml rule, String name, Map<String, ?> parts) {
    Map<String, ?> set = Maps.filterValues(parts, value -> !List.of(0, false, "").contains(value));
    if (!set.isEmpty()) {
      rule.begin(name);
      set.forEach(rule::add);
      rule.end(name);
    }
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
      throw unsupported(ABORT + " after more than " + MAX_UPLOAD_DAYS + " days");
    }
    return new Lifecycle(List.copyOf(rules.values()));
  }

  private static LifecycleRule parse(Target bucket, String id, Element rule) {
    requireOnly(rule, "ID", "Status", "Prefix", "Filter", EXPIRATION, DELETED, NONCURRENT, ABORT);
    Optional<Element> filter = rule.child("Filter");
    LifecycleFilter selection = filter.map(LifecycleFilter::parse).orElse(LifecycleFilter.NONE);
    String outer = rule.text("Prefix").orElse("");
    String inner = selection.prefix();
    String status = rule.text("Status").orElse("").strip();
    if (!Set.of("Enabled", "Disabled").contains(status) || (!outer.isEmpty() && !inner.isEmpty())) {
      throw new S3Error(
          400, "MalformedXML", "A rule has one Prefix, and the Status Enabled or Disabled.");
    }
    Element expiration = action(rule, EXPIRATION, DAYS, DATE, EXPIRED_MARKER, ALL_VERSIONS);
    Element noncurrent = action(rule, NONCURRENT, NONCURRENT_DAYS, NEWER_VERSIONS, MAX_VERSIONS);
    Instant date = expiration.text(DATE).map(Lifecycle::parseMidnight).orElse(null);
    LifecycleRule parsed =
        new LifecycleRule(
            id,
            Key.of(bucket.text() + outer + inner).text(),
            number(expiration, DAYS, 1),
            status.equals("Enabled"),
            filter.isPresent(),
            number(noncurrent, NONCURRENT_DAYS, 1),
            number(action(rule, ABORT, ABORT_DAYS), ABORT_DAYS, 1),
            Math.max(number(noncurrent, NEWER_VERSIONS, 0), number(noncurrent, MAX_VERSIONS, 0)),
            expiration.flag(EXPIRED_MARKER),
            selection.conditionCount() == 0 && date == null
                ? null
                : new LifecycleRule.Refinement(
                    status.equals("Enabled"),
                    selection.tags(),
                    selection.largerThan(),
                    selection.smallerThan(),
                    date),
            expiration.flag(ALL_VERSIONS),
            number(action(rule, DELETED, DAYS), DAYS, 1));
    if (rule.child(NONCURRENT).isPresent() && !parsed.removesOldVersions()) {
      throw S3Error.invalid(
          "A " + NONCURRENT + " needs " + NONCURRENT_DAYS + " or " + NEWER_VERSIONS + ".");
    }
    requireConsistentActions(parsed);
    return parsed;
  }

  private static void requireConsistentActions(LifecycleRule rule) {
    if (Booleans.countTrue(rule.days() > 0, rule.date().isPresent(), rule.expiredMarkers()) > 1) {
      throw new S3Error(
          400, "MalformedXML", "An Expiration has one of Days, Date and " + EXPIRED_MARKER + ".");
    }
    if (rule.allVersions() && rule.days() == 0) {
      throw S3Error.invalid(ALL_VERSIONS + " needs Days.");
    }
    if (rule.filtersByTagsOrSize()
        && (rule.expiredMarkers() || rule.deletedDays() > 0 || rule.abortUploadsAfterDays() > 0)) {
      throw S3Error.invalid(
          "A rule for delete markers or unfinished uploads cannot select by tags or size, since those have none.");
    }
    if (!rule.hasAction()) {
      throw new S3Error(400, "MalformedXML", "A rule needs an action, such as an Expiration.");
    }
  }

  /** The element of an action; it has no children if the rule lacks the action. */
  private static Element action(Element rule, String name, String... childNames) {
    // Some clients send an empty DelMarkerExpiration for a rule without one.
    Optional<Element> action = rule.child(name).filter(it -> !(name.equals(DELETED) && it.isOff()));
    action.ifPresent(it -> requireOnly(it, childNames));
    if (action.filter(it -> it.children().isEmpty()).isPresent()) {
      throw S3Error.invalid("The element " + name + " needs " + childNames[0] + ".");
    }
    return action.orElse(new Element(name, "", List.of()));
  }

  /** A number of an action; 0 if it is missing. */
  private static int number(Element action, String name, int least) {
    Optional<String> text = action.text(name).map(String::strip);
    if (text.filter(it -> !it.matches("[0-9]{1,6}") || Integer.parseInt(it) < least).isPresent()) {
      throw S3Error.invalid(
          "The %s of %s must be a number from %d to 999999.".formatted(name, action.name(), least));
    }
    return text.map(Integer::parseInt).orElse(0);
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
