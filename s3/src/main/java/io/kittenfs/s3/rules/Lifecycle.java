package io.kittenfs.s3.rules;

import io.kittenfs.model.Key;
import io.kittenfs.model.PrefixRules;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.s3.protocol.XmlBody;
import io.kittenfs.s3.protocol.XmlBody.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The lifecycle configuration of a bucket. Reading one refuses what cannot be obeyed. Immutable.
 */
record Lifecycle(List<Rule> rules) {
  private static final String ROOT = "LifecycleConfiguration";
  private static final int MAX_ID_LENGTH = 255;

  /** Unfinished uploads expire after these days, whatever the rules say. */
  private static final int MAX_UPLOAD_DAYS = 7;

  /** What a rule can do, with the elements for it and for its days. */
  private enum Action {
    EXPIRE("Expiration", "Days"),
    EXPIRE_NONCURRENT("NoncurrentVersionExpiration", "NoncurrentDays"),
    ABORT("AbortIncompleteMultipartUpload", "DaysAfterInitiation");

    private final String element;
    private final String days;

    Action(String element, String days) {
      this.element = element;
      this.days = days;
    }

    /** Its days in a rule; 0 if the rule does not have it. */
    int in(Element rule) {
      return rule.child(element).map(this::parse).orElse(0);
    }

    private int parse(Element action) {
      if (action.text("ExpiredObjectDeleteMarker").filter("false"::equals).isPresent()) {
        requireOnly(action, days, "ExpiredObjectDeleteMarker");
      } else {
        requireOnly(action, days);
      }
      String text = action.text(days).orElse("").strip();
      if (!text.matches("[1-9][0-9]{0,5}")) {
        throw S3Error.invalid(
            "The " + days + " of " + element + " must be a number from 1 to 999999.");
      }
      return Integer.parseInt(text);
    }

    void addTo(Xml rule, int count) {
      if (count > 0) {
        rule.begin(element).add(days, count).end(element);
      }
    }
  }

  /**
   * A rule as it was sent, since clients compare what they read back. A number of days is 0 for an
   * action that it does not have.
   *
   * @param prefix begins with the bucket and a slash
   * @param inFilter whether the prefix was sent in a {@code Filter}
   */
  record Rule(
      String id,
      String prefix,
      boolean enabled,
      boolean inFilter,
      int days,
      int noncurrentDays,
      int abortUploadsAfterDays) {
    private boolean isForWholeBucket() {
      return prefix.indexOf('/') == prefix.length() - 1;
    }
  }

  Lifecycle {
    rules = List.copyOf(rules);
  }

  /** One whose rules only delete objects. */
  static Lifecycle of(List<PrefixRules.Expiry> expirations) {
    return new Lifecycle(
        expirations.stream()
            .map(it -> new Rule(it.id(), it.prefix(), it.enabled(), it.inFilter(), it.days(), 0, 0))
            .toList());
  }

  /** The rules that delete objects. */
  List<PrefixRules.Expiry> expirations() {
    return rules.stream()
        .filter(rule -> rule.days > 0)
        .map(it -> new PrefixRules.Expiry(it.id, it.prefix, it.days, it.enabled, it.inFilter))
        .toList();
  }

  /** The days after which all unfinished uploads of the bucket end; 0 if no rule says so. */
  int abortUploadsAfterDays() {
    return ofWholeBucket(Rule::abortUploadsAfterDays);
  }

  /** The same for old versions, of which there are none. */
  int noncurrentDays() {
    return ofWholeBucket(Rule::noncurrentDays);
  }

  private int ofWholeBucket(ToIntFunction<Rule> days) {
    return rules.stream()
        .filter(rule -> rule.enabled && rule.isForWholeBucket())
        .mapToInt(days)
        .filter(count -> count > 0)
        .min()
        .orElse(0);
  }

  /** The expirations, for a caller that stores nothing else. Refuses rules that say more. */
  List<PrefixRules.Expiry> onlyExpirations() {
    for (Rule rule : rules) {
      if (rule.days == 0 || rule.noncurrentDays > 0) {
        throw unsupported(Action.EXPIRE_NONCURRENT.element + ", or without an Expiration");
      }
      if (rule.abortUploadsAfterDays > 0 && rule.abortUploadsAfterDays != MAX_UPLOAD_DAYS) {
        throw unsupported(Action.ABORT.element + " after other than " + MAX_UPLOAD_DAYS + " days");
      }
    }
    return expirations();
  }

  Xml xml(Target bucket) {
    Xml answer = Xml.of(ROOT);
    for (Rule rule : rules) {
      String prefix = rule.prefix.substring(bucket.text().length());
      answer.begin("Rule").add("ID", rule.id).add("Status", rule.enabled ? "Enabled" : "Disabled");
      if (rule.inFilter) {
        answer.begin("Filter").add("Prefix", prefix).end("Filter");
      } else {
        answer.add("Prefix", prefix);
      }
      Action.EXPIRE.addTo(answer, rule.days);
      Action.EXPIRE_NONCURRENT.addTo(answer, rule.noncurrentDays);
      Action.ABORT.addTo(answer, rule.abortUploadsAfterDays);
      answer.end("Rule");
    }
    return answer;
  }

  static Lifecycle parse(Target bucket, byte[] document) {
    Element root = XmlBody.tree(document, ROOT);
    requireOnly(root, "Rule");
    Map<String, Rule> rules = new LinkedHashMap<>();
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
    Lifecycle lifecycle = new Lifecycle(List.copyOf(rules.values()));
    lifecycle.requireOneTimeForUploads();
    return lifecycle;
  }

  private static Rule parse(Target bucket, String id, Element rule) {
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
    filter.ifPresent(it -> requireOnly(it, "Prefix"));
    String outer = rule.text("Prefix").orElse("");
    String inner = filter.flatMap(it -> it.text("Prefix")).orElse("");
    String status = rule.text("Status").orElse("").strip();
    if (!Set.of("Enabled", "Disabled").contains(status) || (!outer.isEmpty() && !inner.isEmpty())) {
      throw new S3Error(
          400, "MalformedXML", "A rule has one Prefix, and the Status Enabled or Disabled.");
    }
    if (Stream.of(Action.values()).allMatch(action -> action.in(rule) == 0)) {
      throw new S3Error(400, "MalformedXML", "A rule needs an action, such as an Expiration.");
    }
    return new Rule(
        id,
        Key.of(bucket.text() + outer + inner).text(),
        status.equals("Enabled"),
        filter.isPresent(),
        Action.EXPIRE.in(rule),
        Action.EXPIRE_NONCURRENT.in(rule),
        Action.ABORT.in(rule));
  }

  /** All uploads of a bucket end after the same time, and no rule may promise another. */
  private void requireOneTimeForUploads() {
    int ofAll = abortUploadsAfterDays() == 0 ? MAX_UPLOAD_DAYS : abortUploadsAfterDays();
    if (ofAll > MAX_UPLOAD_DAYS) {
      throw unsupported(Action.ABORT.element + " after more than " + MAX_UPLOAD_DAYS + " days");
    }
    for (Rule rule : rules) {
      // Of two rules for an upload, the earlier one acts.
      boolean isOverruled = abortUploadsAfterDays() > 0 && rule.abortUploadsAfterDays > ofAll;
      if (rule.enabled
          && rule.abortUploadsAfterDays > 0
          && rule.abortUploadsAfterDays != ofAll
          && !isOverruled) {
        throw unsupported(
            Action.ABORT.element + " for a Prefix. Give it a rule of its own, without one");
      }
    }
  }

  private static S3Error unsupported(String what) {
    return S3Error.notImplemented("lifecycle rules with " + what + ". Nothing was changed");
  }

  /** A filter that is not understood must not become one for all objects. */
  private static void requireOnly(Element element, String... names) {
    if (!element.text().isBlank()) {
      throw XmlBody.malformed();
    }
    for (Element child : element.children()) {
      if (!List.of(names).contains(child.name())) {
        throw unsupported(child.name() + ". A rule selects by Prefix, and acts after some days");
      }
      if (child.name().equals("Prefix") && !child.children().isEmpty()) {
        throw XmlBody.malformed();
      }
    }
  }
}
