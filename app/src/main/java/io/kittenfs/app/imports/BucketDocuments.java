package io.kittenfs.app.imports;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import io.kittenfs.commands.foreign.BucketDocument;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.bucket.PublicAccessBlock;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.bucket.Versioning;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Tags;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.s3.protocol.XmlBody;
import io.kittenfs.s3.rules.BucketPolicy;
import io.kittenfs.s3.rules.CorsConfiguration;
import io.kittenfs.s3.rules.Lifecycle;
import io.kittenfs.s3.rules.LockConfiguration;
import io.kittenfs.s3.rules.NotificationConfiguration;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the settings of a bucket from its S3 configuration documents. Each rule or statement
 * that KittenFS cannot enforce is reported, and the others are imported.
 *
 * @param documents with one character for each byte
 */
public record BucketDocuments(
    String name, Map<BucketDocument, String> documents, Findings findings) {
  private static final Pattern RULE_ID = Pattern.compile("<I[Dd]>([^<]+)</I[Dd]>");

  /**
   * The settings that KittenFS can enforce.
   *
   * @param hasLock whether the bucket has object lock even without a document for it
   */
  public BucketSettings settings(boolean hasLock) {
    reportLossIfContains(
        BucketDocument.REPLICATION,
        "<Rule\\b",
        Loss.REPLICATION,
        "it has rules. kittenfs mirror does that job.");
    reportLossIfContains(
        BucketDocument.ENCRYPTION, "<Rule\\b", Loss.ENCRYPTED, "it encrypts new objects.");
    reportLossIfContains(
        BucketDocument.VERSIONING, "<Exclude", Loss.SETTINGS, "it excludes keys from versioning.");
    reportLossIfContains(
        BucketDocument.WEBSITE, "<(Index|Redirect)", Loss.SETTINGS, "it is served as a website.");
    reportLossIfContains(
        BucketDocument.ACL, "/groups/global/", Loss.POLICIES, "its ACL opens it to everybody.");
    LockRule lock =
        read(
                BucketDocument.LOCK,
                Loss.SETTINGS,
                document -> LockConfiguration.parse(document, LockRule.OFF))
            .orElse(hasLock ? LockRule.ON : LockRule.OFF);
    String versioning = text(BucketDocument.VERSIONING);
    return publicAccess()
        .with(
            Setting.CORS,
            supportedRules(
                BucketDocument.CORS,
                "CORSConfiguration",
                "CORSRule",
                Loss.SETTINGS,
                CorsConfiguration::parse))
        .with(
            Setting.VERSIONING,
            lock.enabled() || versioning.contains(">Enabled<")
                ? Versioning.ENABLED
                : versioning.contains(">Suspended<") ? Versioning.SUSPENDED : Versioning.OFF)
        .with(Setting.LOCK, lock)
        .with(
            Setting.EVENTS,
            supportedRules(
                BucketDocument.NOTIFICATIONS,
                "NotificationConfiguration",
                "\\w+(?<!Notification)Configuration",
                Loss.NOTIFICATIONS,
                NotificationConfiguration::parse))
        .with(
            Setting.LIFECYCLE,
            supportedRules(
                BucketDocument.LIFECYCLE,
                "LifecycleConfiguration",
                "Rule",
                Loss.SETTINGS,
                document -> Lifecycle.parse(new Target(name, "", false), document).rules()))
        .with(
            Setting.TAGS,
            read(BucketDocument.TAGS, Loss.SETTINGS, document -> Tags.ofBucket(document).values())
                .orElseGet(TreeMap::new));
  }

  /**
   * Reads those rules of a document that are supported. A server wrote the document, so a pattern
   * is enough to find them.
   *
   * @param ruleElementRegex matches the names of the rules' elements
   */
  private <T> List<T> supportedRules(
      BucketDocument setting,
      String rootElement,
      String ruleElementRegex,
      Loss kind,
      Function<byte[], List<T>> parser) {
    Function<String, List<T>> parse =
        rules ->
            parser.apply(
                "<%s>%s</%1$s>"
                    .formatted(rootElement, rules)
                    .getBytes(StandardCharsets.ISO_8859_1));
    StringBuilder supported = new StringBuilder();
    Matcher rule =
        Pattern.compile("(?s)<(" + ruleElementRegex + ")(?: [^>]*)?>.*?</\\1>")
            .matcher(text(setting));
    for (int number = 1; rule.find(); number++) {
      try {
        var _ = parse.apply(rule.group());
        supported.append(rule.group());
      } catch (S3Error | KittenException e) {
        Matcher id = RULE_ID.matcher(rule.group());
        reportLostSetting("rule " + (id.find() ? id.group(1) : number), kind, e);
      }
    }
    try {
      return supported.isEmpty() ? List.of() : parse.apply(supported.toString());
    } catch (S3Error | KittenException e) {
      reportLostSetting("all rules of its " + rootElement, kind, e);
      return List.of();
    }
  }

  /** A policy that the source blocks must not open anything here. */
  private BucketSettings publicAccess() {
    PublicAccessBlock block =
        read(
                BucketDocument.PUBLIC_ACCESS_BLOCK,
                Loss.SETTINGS,
                document -> XmlBody.tree(document, "PublicAccessBlockConfiguration"))
            .map(it -> new PublicAccessBlock(Maps.toMap(PublicAccessBlock.SWITCH_NAMES, it::flag)))
            .orElse(PublicAccessBlock.NONE);
    BucketSettings open =
        read(BucketDocument.POLICY, Loss.POLICIES, this::publicAccess).orElse(BucketSettings.NONE);
    if (block.keepsPrivate() && open.has(Setting.PUBLIC_FOLDERS)) {
      findings.reportLoss(
          "bucket " + name,
          Loss.POLICIES.because("it has a public policy, but blocks public access."));
      open = BucketSettings.NONE;
    }
    return open.with(Setting.PUBLIC_ACCESS_BLOCK, block);
  }

  /**
   * Reads a bucket policy. An Allow statement is kept only if KittenFS can enforce it together with
   * all Deny statements, so that no object becomes public that was private in the source.
   */
  private BucketSettings publicAccess(byte[] document) {
    try {
      return BucketPolicy.parse(name, document, true);
    } catch (S3Error whole) {
      PolicyDocument policy = PolicyDocument.of(document);
      List<JsonNode> kept = new ArrayList<>(policy.denyStatements());
      BucketSettings open = BucketSettings.NONE;
      Map<JsonNode, S3Error> refused = new LinkedHashMap<>();
      List<JsonNode> allowing = policy.allowStatements();
      for (JsonNode statement : allowing) {
        kept.add(statement);
        try {
          open =
              BucketPolicy.parse(
                  name, new PolicyDocument(kept).text().getBytes(StandardCharsets.UTF_8), true);
        } catch (S3Error e) {
          kept.remove(statement);
          refused.put(statement, e);
        }
      }
      if (refused.isEmpty() || refused.size() == allowing.size()) {
        throw whole;
      }
      refused.forEach(
          (statement, e) -> reportLostSetting("statement " + statement, Loss.POLICIES, e));
      return open;
    }
  }

  private void reportLostSetting(String settingName, Loss kind, RuntimeException refusal) {
    findings.reportLoss("bucket " + name + ", " + settingName, kind.because(refusal));
  }

  private void reportLossIfContains(BucketDocument setting, String regex, Loss kind, String why) {
    if (Pattern.compile(regex).matcher(text(setting)).find()) {
      findings.reportLoss("bucket " + name, kind.because(why));
    }
  }

  private String text(BucketDocument setting) {
    return documents.getOrDefault(setting, "");
  }

  private <T> Optional<T> read(BucketDocument setting, Loss kind, Function<byte[], T> parser) {
    return read(text(setting), kind, parser);
  }

  /** Parses a document, or reports its loss. Empty also for an empty document. */
  public <T> Optional<T> read(String document, Loss kind, Function<byte[], T> parser) {
    try {
      return Optional.of(document)
          .filter(text -> !text.isEmpty())
          .map(text -> parser.apply(text.getBytes(StandardCharsets.ISO_8859_1)));
    } catch (S3Error | KittenException e) {
      findings.reportLoss("bucket " + name, kind.because(e));
      return Optional.empty();
    }
  }
}
