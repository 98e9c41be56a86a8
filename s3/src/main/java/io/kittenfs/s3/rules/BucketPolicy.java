package io.kittenfs.s3.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.kittenfs.model.PublicPrefixes;
import io.kittenfs.model.Stars;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Translates between a bucket policy and public prefixes. Refuses a policy that says anything else.
 */
final class BucketPolicy {
  private static final String ARN = "arn:aws:s3:::";
  private static final String READ = "s3:GetObject";
  private static final String LIST = "s3:ListBucket";
  private static final String LOCATE = "s3:GetBucketLocation";

  /** Policies for public reading often name these, too. Versions and uploads stay private. */
  private static final List<String> WITHOUT_EFFECT =
      List.of(
          "s3:GetObjectVersion",
          "s3:ListBucketVersions",
          "s3:ListBucketMultipartUploads",
          "s3:ListMultipartUploadParts");

  private static final String PREFIX = "s3:prefix";
  private static final String VERSION = "2012-10-17";
  private static final int MAX_BYTES = 20 << 10;

  private final String bucket;
  private final boolean likeMinio;
  private final List<String> read = new ArrayList<>();
  private final List<String> list = new ArrayList<>();

  private BucketPolicy(String bucket, boolean likeMinio) {
    this.likeMinio = likeMinio;
    this.bucket = bucket;
  }

  /** The policy that opens these prefixes of a bucket, as {@code mc anonymous} writes it. */
  static Map<String, Object> of(String bucket, PublicPrefixes open) {
    List<String> itself = List.of(ARN + bucket);
    List<String> listed =
        open.list().stream().map(prefix -> prefix.substring(bucket.length() + 1)).toList();
    List<Map<String, Object>> statements = new ArrayList<>();
    if (!listed.isEmpty()) {
      statements.add(
          statement(listed.contains("") ? List.of(LOCATE, LIST) : List.of(LOCATE), itself));
    }
    List<String> folders = listed.stream().filter(prefix -> !prefix.isEmpty()).toList();
    if (!folders.isEmpty()) {
      Map<String, Object> limited = statement(List.of(LIST), itself);
      limited.put("Condition", Map.of("StringEquals", Map.of(PREFIX, folders)));
      statements.add(limited);
    }
    if (!open.read().isEmpty()) {
      statements.add(
          statement(
              List.of(READ),
              open.read().stream()
                  .map(prefix -> ARN + prefix + (prefix.contains("*") ? "" : "*"))
                  .toList()));
    }
    return ImmutableMap.of("Version", VERSION, "Statement", statements);
  }

  private static Map<String, Object> statement(List<String> actions, List<String> resources) {
    return new LinkedHashMap<>(
        ImmutableMap.of(
            "Effect",
            "Allow",
            "Principal",
            Map.of("AWS", List.of("*")),
            "Action",
            actions,
            "Resource",
            resources));
  }

  /** The prefixes that a policy opens. */
  static PublicPrefixes parse(String bucket, byte[] document, boolean likeMinio) {
    JsonNode root = json(document);
    requireOnly(root, "Version", "Id", "Statement");
    if (!Set.of(VERSION, "2008-10-17").contains(root.path("Version").asText(VERSION))
        || !root.has("Statement")) {
      throw malformed("A policy has the Version " + VERSION + " and a Statement.");
    }
    BucketPolicy policy = new BucketPolicy(bucket, likeMinio);
    all(root.get("Statement")).forEach(policy::add);
    if (policy.read.isEmpty() && policy.list.isEmpty() && !all(root.get("Statement")).isEmpty()) {
      throw unsupported("neither " + READ + " nor " + LIST);
    }
    return new PublicPrefixes(policy.read, policy.list);
  }

  private static JsonNode json(byte[] document) {
    if (document.length > MAX_BYTES) {
      throw new S3Error(400, "PolicyTooLarge", "A policy has at most 20 KiB.");
    }
    try {
      return WireJson.readStrictly(document, JsonNode.class);
    } catch (IOException e) {
      throw malformed(WireJson.explain(e, "A policy is a JSON object."));
    }
  }

  private void add(JsonNode statement) {
    requireOnly(statement, "Sid", "Effect", "Principal", "Action", "Resource", "Condition");
    // MinIO denies only to the public, who never write here. AWS would deny to everybody.
    boolean deniesWrites =
        likeMinio
            && statement.path("Effect").asText().equals("Deny")
            && texts(statement.path("Action")).stream()
                .allMatch(action -> action.matches("(?i)s3:(Put|Delete|Abort).*"));
    if (!deniesWrites && !statement.path("Effect").asText().equals("Allow")) {
      throw unsupported("an Effect other than Allow");
    }
    JsonNode principal = statement.path("Principal");
    if (principal.isObject()) {
      requireOnly(principal, "AWS");
      principal = principal.path("AWS");
    }
    if (!texts(principal).equals(List.of("*"))) {
      throw unsupported("a Principal other than *");
    }
    List<String> resources = texts(statement.path("Resource"));
    for (String resource : resources) {
      if (!(resource + "/").startsWith(ARN + bucket + "/")) {
        throw malformed("The Resource " + resource + " is not of the bucket " + bucket + ".");
      }
    }
    if (!deniesWrites) {
      texts(statement.path("Action")).stream()
          .flatMap(action -> expand(action, resources))
          .forEach(action -> add(action, resources, statement.path("Condition")));
    }
  }

  /** A star in an action that can only read stands for those that can be public here. */
  private static Stream<String> expand(String action, List<String> resources) {
    if (WITHOUT_EFFECT.stream().anyMatch(action::equalsIgnoreCase)) {
      return Stream.empty();
    }
    List<String> meant =
        Stream.of(READ, LIST, LOCATE)
            .filter(
                known ->
                    action.matches("(?i)s3:(Get|List).*")
                        && Stars.match(Ascii.toLowerCase(action), Ascii.toLowerCase(known)))
            .filter(
                known ->
                    resources.stream()
                        .anyMatch(resource -> resource.contains("/") == known.equals(READ)))
            .toList();
    return meant.isEmpty() ? Stream.of(action) : meant.stream();
  }

  private void add(String action, List<String> resources, JsonNode condition) {
    if (Stream.of(READ, LIST, LOCATE).noneMatch(action::equalsIgnoreCase)) {
      throw unsupported("the Action " + action);
    }
    boolean isRead = action.equalsIgnoreCase(READ);
    List<String> fitting =
        resources.stream().filter(resource -> resource.contains("/") == isRead).toList();
    if (fitting.isEmpty()) {
      throw malformed(
          action + " needs a Resource such as " + ARN + bucket + (isRead ? "/*." : "."));
    }
    boolean isAlways = condition.isMissingNode() || (condition.isObject() && condition.isEmpty());
    if (action.equalsIgnoreCase(LIST)) {
      (isAlways ? List.of("") : listed(condition))
          .forEach(prefix -> list.add(bucket + "/" + prefix));
    } else if (!isAlways) {
      throw unsupported("a Condition for " + action);
    } else if (isRead) {
      fitting.stream()
          .map(resource -> resource.substring(ARN.length()))
          .forEach(
              pattern ->
                  read.add(pattern.matches("(?s)[^*]*\\**") ? beforeStar(pattern) : pattern));
    }
  }

  /** The list of a prefix shows all that a longer one would, so both operators mean the same. */
  private static List<String> listed(JsonNode condition) {
    requireOnly(condition, "StringEquals", "StringLike");
    if (condition.size() != 1) {
      throw unsupported("several conditions");
    }
    JsonNode compared = condition.iterator().next();
    requireOnly(compared, PREFIX);
    return texts(compared.path(PREFIX)).stream()
        .map(text -> condition.has("StringLike") && text.endsWith("*") ? beforeStar(text) : text)
        .toList();
  }

  private static String beforeStar(String pattern) {
    String prefix = CharMatcher.is('*').trimTrailingFrom(pattern);
    if (prefix.equals(pattern) || prefix.contains("*")) {
      throw unsupported(pattern + ", which is not a prefix with one * at its end");
    }
    return prefix;
  }

  private static void requireOnly(JsonNode object, String... names) {
    if (!object.isObject()) {
      throw malformed("The policy needs an object in place of " + object + ".");
    }
    for (Map.Entry<String, JsonNode> member : object.properties()) {
      if (!List.of(names).contains(member.getKey())) {
        throw unsupported(member.getKey());
      }
    }
  }

  private static List<JsonNode> all(JsonNode oneOrMany) {
    return oneOrMany.isArray() ? ImmutableList.copyOf(oneOrMany) : List.of(oneOrMany);
  }

  private static List<String> texts(JsonNode oneOrMany) {
    List<JsonNode> all = all(oneOrMany);
    if (all.isEmpty() || !all.stream().allMatch(JsonNode::isTextual)) {
      throw malformed(
          "A statement needs a Principal, an Action and a Resource, and texts as values.");
    }
    return all.stream().map(JsonNode::asText).toList();
  }

  private static S3Error malformed(String message) {
    return new S3Error(400, "MalformedPolicy", message);
  }

  private static S3Error unsupported(String what) {
    return S3Error.notImplemented(
        "a policy with "
            + what
            + ". A policy can let anybody read and list prefixes, as that of mc anonymous set download"
            + " does. Nothing was changed");
  }
}
