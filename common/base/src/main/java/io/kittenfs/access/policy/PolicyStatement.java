package io.kittenfs.access.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.ImmutableIntArray;
import io.kittenfs.access.Action;
import io.kittenfs.access.Grant;
import io.kittenfs.access.KeyPattern;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.text.Wildcards;
import io.kittenfs.wire.WireJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * One statement of a policy of AWS, for a user or a bucket. Reading refuses a malformed one with
 * INVALID_REQUEST, and one that KittenFS cannot obey with NOT_IMPLEMENTED.
 *
 * @param name its Sid or its number, for messages
 */
public record PolicyStatement(String name, JsonNode json) {
  /** The prefix of each resource. */
  public static final String ARN = "arn:aws:s3:::";

  /** The version of AWS's policy language. */
  public static final String POLICY_LANGUAGE_VERSION = "2012-10-17";

  /** The condition key for the prefix of a list. */
  public static final String PREFIX_CONDITION_KEY = "s3:prefix";

  /** The only other condition key that is supported. */
  private static final String DELIMITER_CONDITION_KEY = "s3:delimiter";

  /** The maximum size of a policy document. */
  public static final int MAX_BYTES = 20 << 10;

  /** A wildcard, a variable, an escape such as {@code ${*}}, or one character. */
  private static final Pattern WILDCARD_VARIABLE_OR_CHARACTER =
      Pattern.compile("(?s)\\$\\{([^}]*)}|.");

  /** The statements of a document. */
  public static List<PolicyStatement> allOf(byte[] document) {
    PolicyStatement whole = new PolicyStatement("", read(document));
    JsonNode root = whole.json;
    whole.requireOnly(root, "Version", "Id", "ID", "Statement");
    if (!Set.of(POLICY_LANGUAGE_VERSION, "2008-10-17")
            .contains(root.path("Version").asText(POLICY_LANGUAGE_VERSION))
        || !root.has("Statement")) {
      throw whole.malformed(
          "A policy has the Version " + POLICY_LANGUAGE_VERSION + " and a Statement");
    }
    List<PolicyStatement> statements = new ArrayList<>();
    for (JsonNode json : elementsOf(root.get("Statement"))) {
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
      throw malformed(
          "The Effect must be \"Allow\" or \"Deny\", with only the first letter as a capital");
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
  public static Set<Action> actionsMatching(String pattern) {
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

  /** The prefixes that the condition of a bucket policy lets anybody list. */
  public List<String> listedPrefixes(String bucket) {
    JsonNode condition = json.path("Condition");
    requireOnly(condition, "StringEquals", "StringLike");
    if (condition.size() != 1) {
      throw unsupported("several conditions");
    }
    requireOnly(condition.iterator().next(), PREFIX_CONDITION_KEY);
    List<Grant> grants =
        narrowToConditions(
            new Grant(bucket + "/", false, Set.of(Action.LIST_BUCKET)), PolicyVariables.NONE);
    if (condition.toString().matches("(?s).*\\$\\{\\w.*")
        || !grants.stream().allMatch(Grant::isPlain)) {
      throw unsupported(
          "an " + PREFIX_CONDITION_KEY + " that is not a prefix with one * at its end");
    }
    return Lists.transform(grants, Grant::prefix);
  }

  /**
   * Narrows a grant for listing buckets to the list requests that meet this statement's conditions
   * on the prefix and the delimiter.
   */
  List<Grant> narrowToConditions(Grant bucketGrant, PolicyVariables variables) {
    JsonNode condition = json.path("Condition");
    requireOnly(condition, "StringEquals", "StringLike");
    List<Grant> left = List.of(bucketGrant);
    for (Map.Entry<String, JsonNode> operator : condition.properties()) {
      requireOnly(operator.getValue(), PREFIX_CONDITION_KEY, DELIMITER_CONDITION_KEY);
      if (operator.getValue().isEmpty()) {
        throw malformed("A Condition needs a key, such as " + PREFIX_CONDITION_KEY);
      }
      boolean hasWildcards = operator.getKey().equals("StringLike");
      for (Map.Entry<String, JsonNode> key : operator.getValue().properties()) {
        List<String> values = texts(key.getValue());
        List<Grant> meeting =
            key.getKey().equals(PREFIX_CONDITION_KEY)
                ? withPrefix(bucketGrant, values, hasWildcards, variables)
                : List.of(withDelimiter(bucketGrant, values, hasWildcards));
        left =
            left.stream()
                .flatMap(own -> meeting.stream().flatMap(it -> own.intersection(it).stream()))
                .toList();
      }
    }
    return left;
  }

  private List<Grant> withPrefix(
      Grant bucketGrant,
      List<String> conditionValues,
      boolean hasWildcards,
      PolicyVariables variables) {
    boolean isOneBucket = bucketGrant.prefix().endsWith("/");
    return conditionValues.stream()
        .flatMap(text -> toPatternSymbols(text, hasWildcards, variables).stream())
        .map(
            symbols ->
                isOneBucket
                    ? new KeyPattern(
                        KeyPattern.KeyPart.KEY,
                        ImmutableIntArray.builder()
                            .addAll(bytes(bucketGrant.prefix()))
                            .addAll(symbols)
                            .build())
                    : new KeyPattern(KeyPattern.KeyPart.OBJECT, symbols))
        .map(pattern -> Grant.of(pattern, bucketGrant.actions()).withNeedsPrefix(true))
        .toList();
  }

  private Grant withDelimiter(
      Grant bucketGrant, List<String> conditionValues, boolean hasWildcards) {
    for (String text : conditionValues) {
      if (text.contains("${") || (hasWildcards && CharMatcher.anyOf("*?").matchesAnyOf(text))) {
        throw unsupported("the pattern " + text + " for " + DELIMITER_CONDITION_KEY);
      }
    }
    return bucketGrant.withDelimiters(ImmutableSet.copyOf(conditionValues));
  }

  /**
   * Converts a resource, or the value of a condition, to the symbols of a key pattern. Returns
   * empty if the text uses a variable that has no value; such a text matches nothing.
   */
  Optional<ImmutableIntArray> toPatternSymbols(
      String text, boolean hasWildcards, PolicyVariables variables) {
    ImmutableIntArray.Builder symbols = ImmutableIntArray.builder();
    boolean isComplete = true;
    for (Matcher next = WILDCARD_VARIABLE_OR_CHARACTER.matcher(text); next.find(); ) {
      String name = next.group(1);
      if (name == null && hasWildcards && next.group().matches("[*?]")) {
        symbols.add(
            next.group().equals("*") ? KeyPattern.STAR_SYMBOL : KeyPattern.QUESTION_MARK_SYMBOL);
      } else if (name == null || name.matches("[*?$]")) {
        symbols.addAll(bytes(name == null ? next.group() : name));
      } else if (PolicyVariables.NAMES.contains(name)) {
        isComplete &= variables.values().containsKey(name);
        symbols.addAll(bytes(variables.values().getOrDefault(name, "")));
      } else {
        throw unsupported("the variable " + next.group());
      }
    }
    return isComplete ? Optional.of(symbols.build()) : Optional.empty();
  }

  private static IntStream bytes(String text) {
    return Bytes.asList(text.getBytes(StandardCharsets.UTF_8)).stream()
        .mapToInt(Byte::toUnsignedInt);
  }

  private void requireOnly(JsonNode object, String... allowedMembers) {
    if (!object.isObject()) {
      throw malformed("The policy needs an object in place of " + object);
    }
    for (Map.Entry<String, JsonNode> member : object.properties()) {
      if (!List.of(allowedMembers).contains(member.getKey())) {
        throw unsupported(member.getKey());
      }
    }
  }

  private static List<JsonNode> elementsOf(JsonNode oneOrMany) {
    return oneOrMany.isArray() ? ImmutableList.copyOf(oneOrMany) : List.of(oneOrMany);
  }

  private List<String> texts(JsonNode oneOrMany) {
    List<JsonNode> all = elementsOf(oneOrMany);
    if (all.isEmpty() || !all.stream().allMatch(JsonNode::isTextual)) {
      throw malformed(
          "A statement needs an Action, a Resource and for a bucket a Principal, with texts as values");
    }
    return all.stream().map(JsonNode::asText).toList();
  }

  /** The refusal of a malformed statement, with the name of this statement. */
  public Refusal malformed(String message) {
    return new Refusal(ErrorCode.INVALID_REQUEST, message + messageSuffix());
  }

  /** The refusal of a feature that KittenFS does not support, with the name of this statement. */
  public Refusal unsupported(String feature) {
    return new Refusal(
        ErrorCode.NOT_IMPLEMENTED,
        "KittenFS does not support a policy with " + feature + messageSuffix());
  }

  private String messageSuffix() {
    return (name.isEmpty() ? "" : " (statement " + name + ")") + ". Nothing was changed.";
  }
}
