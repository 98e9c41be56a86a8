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

/** Translates between a lifecycle configuration and rules of expiry. Refuses all other rules. */
final class Lifecycle {
  private static final String ROOT = "LifecycleConfiguration";
  private static final String ABORT = "AbortIncompleteMultipartUpload";
  private static final int MAX_ID_LENGTH = 255;

  private Lifecycle() {}

  static Xml of(Target bucket, List<PrefixRules.Expiry> rules) {
    Xml answer = Xml.of(ROOT);
    for (PrefixRules.Expiry rule : rules) {
      String prefix = rule.prefix().substring(bucket.text().length());
      answer
          .begin("Rule")
          .add("ID", rule.id())
          .add("Status", rule.enabled() ? "Enabled" : "Disabled");
      if (rule.inFilter()) {
        answer.begin("Filter").add("Prefix", prefix).end("Filter");
      } else {
        answer.add("Prefix", prefix);
      }
      answer.begin("Expiration").add("Days", rule.days()).end("Expiration").end("Rule");
    }
    return answer;
  }

  static List<PrefixRules.Expiry> parse(Target bucket, byte[] document) {
    Element root = XmlBody.tree(document, ROOT);
    requireOnly(root, "Rule");
    Map<String, PrefixRules.Expiry> rules = new LinkedHashMap<>();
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
    return List.copyOf(rules.values());
  }

  private static PrefixRules.Expiry parse(Target bucket, String id, Element rule) {
    requireOnly(rule, "ID", "Status", "Prefix", "Filter", "Expiration", ABORT);
    if (rule.child(ABORT)
        .filter(it -> !it.text("DaysAfterInitiation").orElse("").strip().equals("7"))
        .isPresent()) {
      throw S3Error.notImplemented(
          ABORT
              + " with other than 7 days, after which all unfinished uploads expire. Nothing was changed");
    }
    Optional<Element> filter = rule.child("Filter");
    filter.ifPresent(it -> requireOnly(it, "Prefix"));
    String outer = rule.text("Prefix").orElse("");
    String inner = filter.flatMap(it -> it.text("Prefix")).orElse("");
    String status = rule.text("Status").orElse("").strip();
    if (!Set.of("Enabled", "Disabled").contains(status) || (!outer.isEmpty() && !inner.isEmpty())) {
      throw new S3Error(
          400, "MalformedXML", "A rule has one Prefix, and the Status Enabled or Disabled.");
    }
    Element expiration = rule.child("Expiration").orElseThrow(XmlBody::malformed);
    if (expiration.text("ExpiredObjectDeleteMarker").filter("false"::equals).isPresent()) {
      requireOnly(expiration, "Days", "ExpiredObjectDeleteMarker");
    } else {
      requireOnly(expiration, "Days");
    }
    String days = expiration.text("Days").orElse("").strip();
    if (!days.matches("[1-9][0-9]{0,5}")) {
      throw S3Error.invalid("The Days of an Expiration must be a number from 1 to 999999.");
    }
    return new PrefixRules.Expiry(
        id,
        Key.of(bucket.text() + outer + inner).text(),
        Integer.parseInt(days),
        status.equals("Enabled"),
        filter.isPresent());
  }

  /** A filter that is not understood must not become one for all objects. */
  private static void requireOnly(Element element, String... names) {
    if (!element.text().isBlank()) {
      throw XmlBody.malformed();
    }
    for (Element child : element.children()) {
      if (!List.of(names).contains(child.name())) {
        throw S3Error.notImplemented(
            "lifecycle rules with "
                + child.name()
                + ". A rule can have a Prefix, and an Expiration after some Days. Nothing was changed");
      }
      if (child.name().equals("Prefix") && !child.children().isEmpty()) {
        throw XmlBody.malformed();
      }
    }
  }
}
