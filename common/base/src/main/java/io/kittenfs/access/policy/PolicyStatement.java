package io.kittenfs.access.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import io.kittenfs.access.Action;
import io.kittenfs.access.Grant;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.text.Wildcards;
import io.kittenfs.wire.WireJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * One statement of a policy of AWS, for a user or a bucket. Reading refuses a malformed one with
 * INVALID_REQUEST, and one that KittenFS cannot obey with NOT_IMPLEMENTED.
 *
 * @param name its Sid, or its number
 */
public record PolicyStatement(String name, JsonNode json) {
  /** The prefix of each resource. */
  public static final String ARN = "arn:aws:s3:::";

  /** The version of AWS's policy language. */
  public static final String VERSION = "2012-10-17";

  /** The only condition key that is supported. */
  public static final String PREFIX = "s3:prefix";

  /** The maximum size of a policy document. */
  public static final int MAX_BYTES = 20 << 10;

  /** An escape sequence that stands for a literal star, question mark or dollar sign. */
  private static final Pattern ESCAPE = Pattern.compile("\\$\\{([*?$])}");

  /** The statements of a document. */
  public static List<PolicyStatement> allOf(byte[] document) {
    PolicyStatement whole = new PolicyStatement("", read(document));
    JsonNode root = whole.json;
    whole.requireOnly(root, "Version", "Id", "ID", "Statement");
    if (!Set.of(VERSION, "2008-10-17").contains(root.path("Version").asText(VERSION))
        || !root.has("Statement")) {
      throw whole.malformed("A policy has the Version " + VERSION + " and a Statement");
    }
    List<PolicyStatement> statements = new ArrayList<>();
    for (JsonNode json : all(root.get("Statement"))) {
      String sid = json.path("Sid").asText();
      PolicyStatement next =
          new PolicyStatement(sid.isEmpty() ? Integer.toString(statements.size() + 1) : sid, json);
      next.requireOnly(json, "Sid", "Effect", "Principal", "Action", "Resource", "Condition");
      statements.add(next);
    }
    return statements;
  }

  /** The JSON of a document. */
  public static JsonNode read(byte[] document) {
    return WireJson.parse(document, JsonNode.class, "A policy is a JSON object.");
  }

  /** Whether its Effect is Allow, and not Deny. */
  public boolean allows() {
    String effect = json.path("Effect").asText();
    if (!effect.equals("Allow") && !effect.equals("Deny")) {
      throw unsupported("an Effect other than Allow and Deny");
    }
    return effect.equals("Allow");
  }

  /** Refuses any Principal but everybody. */
  public void requirePublic() {
    JsonNode principal = json.path("Principal");
    if (principal.isObject()) {
      requireOnly(principal, "AWS");
      principal = principal.path("AWS");
    }
    if (!texts(principal).equals(List.of("*"))) {
      throw unsupported("a Principal other than *");
    }
  }

  /** Its actions as they are written. */
  public List<String> actions() {
    return texts(json.path("Action"));
  }

  /** The actions that match an action name in a policy, which may contain stars. */
  public static Set<Action> meaning(String pattern) {
    return Action.all(
        action -> Wildcards.match(Ascii.toLowerCase(pattern), Ascii.toLowerCase(action.text())));
  }

  /** Its resources, without {@link #ARN}. */
  public List<String> resources() {
    return texts(json.path("Resource")).stream()
        .map(
            text -> {
              if (!text.equals("*") && !text.matches("(?s)" + ARN + "[^/].*")) {
                throw malformed("The Resource " + text + " must be " + ARN + "BUCKET, or begin so");
              }
              return text.equals("*") ? text : text.substring(ARN.length());
            })
        .toList();
  }

  /** Whether it has a condition. */
  public boolean isConditional() {
    JsonNode condition = json.path("Condition");
    return !condition.isMissingNode() && !(condition.isObject() && condition.isEmpty());
  }

  /** The grants for listing a bucket that this statement's condition allows. */
  public List<Grant> lists(String bucket, Set<Action> actions) {
    JsonNode condition = json.path("Condition");
    requireOnly(condition, "StringEquals", "StringLike");
    if (condition.size() != 1) {
      throw unsupported("several conditions");
    }
    JsonNode compared = condition.iterator().next();
    requireOnly(compared, PREFIX);
    return texts(compared.path(PREFIX)).stream()
        .map(
            text ->
                grant(
                    bucket
                        + "/"
                        + (condition.has("StringLike")
                            ? text
                            : text.replaceAll("(?<!\\$\\{)[*?]", "\\${$0}")),
                    actions))
        .map(it -> new Grant(it.prefix(), it.isExact(), actions, true))
        .toList();
  }

  /** The grant for a key, or for a prefix with a star after it. */
  public Grant grant(String pattern, Set<Action> actions) {
    String prefix = CharMatcher.is('*').trimTrailingFrom(pattern);
    String rest = ESCAPE.matcher(prefix).replaceAll("_");
    if (CharMatcher.anyOf("*?").matchesAnyOf(rest) || rest.contains("${")) {
      throw unsupported(pattern + ", which is not a prefix with one * at its end");
    }
    return new Grant(ESCAPE.matcher(prefix).replaceAll("$1"), prefix.equals(pattern), actions);
  }

  private void requireOnly(JsonNode object, String... names) {
    if (!object.isObject()) {
      throw malformed("The policy needs an object in place of " + object);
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

  private List<String> texts(JsonNode oneOrMany) {
    List<JsonNode> all = all(oneOrMany);
    if (all.isEmpty() || !all.stream().allMatch(JsonNode::isTextual)) {
      throw malformed(
          "A statement needs an Action, a Resource and for a bucket a Principal, with texts as values");
    }
    return all.stream().map(JsonNode::asText).toList();
  }

  /** The refusal of a malformed statement, with the name of this statement. */
  public Refusal malformed(String message) {
    return new Refusal(ErrorCode.INVALID_REQUEST, message + end());
  }

  /** The refusal of a feature that KittenFS does not support, with the name of this statement. */
  public Refusal unsupported(String what) {
    return new Refusal(
        ErrorCode.NOT_IMPLEMENTED, "KittenFS does not support a policy with " + what + end());
  }

  private String end() {
    return (name.isEmpty() ? "" : " (statement " + name + ")") + ". Nothing was changed.";
  }
}
