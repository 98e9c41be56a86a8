package io.kittenfs.s3.rules;

import com.google.common.base.Enums;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.s3.protocol.XmlBody;
import io.kittenfs.s3.protocol.XmlBody.Element;
import java.util.Optional;

/** The document with the {@link LockRule} of a bucket. */
public final class LockConfiguration {
  private static final String ROOT = "ObjectLockConfiguration";
  private static final String ENABLED_ELEMENT = "ObjectLockEnabled";
  private static final String DEFAULT_RETENTION_ELEMENT = "DefaultRetention";

  private LockConfiguration() {}

  static Xml xml(LockRule rule) {
    Xml answer = Xml.of(ROOT).add(ENABLED_ELEMENT, "Enabled");
    if (rule.mode() != null) {
      answer
          .begin("Rule")
          .begin(DEFAULT_RETENTION_ELEMENT)
          .add("Mode", rule.mode().name())
          .add(rule.days() > 0 ? "Days" : "Years", rule.days() + rule.years())
          .end(DEFAULT_RETENTION_ELEMENT)
          .end("Rule");
    }
    return answer;
  }

  /**
   * Reads the document.
   *
   * @param currentRule the bucket's current rule. S3 cannot express that a rule renews, so the new
   *     rule keeps renewing if it is in compliance mode and given in days
   */
  public static LockRule parse(byte[] document, LockRule currentRule) {
    Element root = XmlBody.tree(document, ROOT);
    if (!root.text(ENABLED_ELEMENT).orElse("").strip().equals("Enabled")) {
      throw XmlBody.malformed();
    }
    Optional<Element> retention =
        root.child("Rule")
            .map(rule -> rule.child(DEFAULT_RETENTION_ELEMENT).orElseThrow(XmlBody::malformed));
    if (retention.isEmpty()) {
      return LockRule.ON;
    }
    retention.get().refuseUnknownChildren("a default retention", "Mode", "Days", "Years");
    ObjectLock.Mode mode =
        Enums.getIfPresent(ObjectLock.Mode.class, retention.get().text("Mode").orElse("").strip())
            .toJavaUtil()
            .orElseThrow(XmlBody::malformed);
    Optional<String> days = retention.get().text("Days");
    Optional<String> years = retention.get().text("Years");
    if (days.isPresent() == years.isPresent()) {
      throw XmlBody.malformed();
    }
    return new LockRule(
        true,
        mode,
        days.map(LockConfiguration::number).orElse(0),
        years.map(LockConfiguration::number).orElse(0),
        currentRule.renews() && mode == ObjectLock.Mode.COMPLIANCE && days.isPresent());
  }

  private static int number(String text) {
    if (!text.strip().matches("[1-9][0-9]{0,5}")) {
      throw new S3Error(
          400, "InvalidRetentionPeriod", "The Days or Years of a retention are a positive number.");
    }
    return Integer.parseInt(text.strip());
  }
}
