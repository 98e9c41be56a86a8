package io.kittenfs.access.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.primitives.ImmutableIntArray;
import io.kittenfs.access.Action;
import io.kittenfs.access.AdminAction;
import io.kittenfs.access.Grant;
import io.kittenfs.access.Grants;
import io.kittenfs.access.Patterns;
import io.kittenfs.access.Policy;
import io.kittenfs.access.Statement;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.text.Wildcards;
import io.kittenfs.wire.WireJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One statement of a policy of AWS, for a user or a bucket. Reading refuses a malformed one with
 * INVALID_REQUEST, and one that KittenFS cannot obey with NOT_IMPLEMENTED.
 *
 * @param name its Sid or its number, for messages
 */
public record PolicyStatement(String name, JsonNode json) {
  /** The prefix of each resource. */
  public static final String ARN = "arn:aws:s3:::";

  private static final Pattern VARIABLE = Pattern.compile("\\$\\{\\w");
  private static final Pattern RESOURCE = Pattern.compile(ARN + "[^/]");

  /** The version of AWS's policy language. */
  public static final String POLICY_LANGUAGE_VERSION = "2012-10-17";

  /** The condition key for the prefix of a list. */
  public static final String PREFIX_CONDITION_KEY = "s3:prefix";

  /** The only other condition key that is supported. */
  private static final String DELIMITER_CONDITION_KEY = "s3:delimiter";

  /** The maximum size of a policy document. */
  public static final int MAX_BYTES = 20 << 10;

  /** The version of the language that has no variables. */
  private static final String OLD_VERSION = "2008-10-17";

  /** The name of each action in policies, in lower case. */
  private static final ImmutableMap<Action, String> ACTION_NAMES =
      Maps.toMap(Action.all(any -> true), action -> Ascii.toLowerCase(action.text()));

  /** The statements of a document. As in MinIO, its Version may be missing or empty. */
  public static List<PolicyStatement> allOf(byte[] document) {
    PolicyStatement whole = new PolicyStatement("", read(document));
    JsonNode root = whole.json;
    whole.requireOnly(root, "Version", "Id", "ID", "Statement");
    if (!Set.of(POLICY_LANGUAGE_VERSION, OLD_VERSION, "").contains(root.path("Version").asText(""))
        || !root.has("Statement")
        || isBlank(root)) {
      throw whole.malformed(
          "A policy has the Version " + POLICY_LANGUAGE_VERSION + " and a Statement");
    }
    List<PolicyStatement> statements = new ArrayList<>();
    if (root.get("Statement").isNull()) {
      return statements;
    }
    for (JsonNode json : elementsOf(root.get("Statement"))) {
      String sid = json.path("Sid").asText();
      PolicyStatement next =
          new PolicyStatement(sid.isEmpty() ? Integer.toString(statements.size() + 1) : sid, json);
      next.requireOnly(json, "Sid", "Effect", "Principal", "Action", "Resource", "Condition");
      statements.add(next);
    }
    return statements;
  }

  /**
   * The statements of a document that is not stored yet. Refuses variables in the old version of
   * the language, where AWS takes them for text. Stored policies keep their variables.
   */
  public static List<PolicyStatement> allOfNew(byte[] document) {
    List<PolicyStatement> statements = allOf(document);
    if (read(document).path("Version").asText().equals(OLD_VERSION)) {
      for (PolicyStatement statement : statements) {
        if (statement.patternsAsJson().contains("${")) {
          throw statement.malformed(
              "The Version %s has no variables. Write the Version %s"
                  .formatted(OLD_VERSION, POLICY_LANGUAGE_VERSION));
        }
      }
    }
    return statements;
  }

  /**
   * Whether a document has neither a version nor statements. MinIO's clients send such a document
   * for a key without a policy. An empty list of statements is not blank, and allows nothing,
   * unless the version is written as an empty text.
   */
  public static boolean isBlank(JsonNode document) {
    JsonNode statements = document.path("Statement");
    return document.isObject()
        && document.path("Version").asText("").isEmpty()
        && document.properties().stream()
            .allMatch(it -> Set.of("Version", "Id", "ID", "Statement").contains(it.getKey()))
        && (!document.hasNonNull("Statement")
            || (statements.isArray() && statements.isEmpty() && document.hasNonNull("Version")));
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
    String lower = Ascii.toLowerCase(pattern);
    return Action.all(action ->
        lower.contains("*")
            ? Wildcards.match(lower, ACTION_NAMES.get(action))
            : lower.equals(ACTION_NAMES.get(action)));
  }

  /** Its resources, without {@link #ARN}. */
  public List<String> resources() {
    return texts(json.path("Resource")).stream()
        .map(text -> {
          if (!text.equals("*") && !RESOURCE.matcher(text).lookingAt()) {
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

  /** The outline of the lists of a bucket that this statement covers. */
  public List<Grant> listsOf(String bucket) {
    Statement list = toStatement(Set.of(Action.LIST_BUCKET), true);
    return Grants.NONE
        .withPolicies(List.of(new Policy(List.of(list), List.of())), Map.of(), false)
        .allowedUnder(bucket + "/");
  }

  /** Whether it uses a variable, and not just an escape such as {@code ${*}}. */
  public boolean hasVariables() {
    return VARIABLE.matcher(patternsAsJson()).find();
  }

  /** The elements that can have wildcards and variables. */
  private String patternsAsJson() {
    return json.path("Resource").toString() + json.path("Condition");
  }

  /**
   * Prepares this statement for evaluation.
   *
   * @param obeysCondition false to leave out its condition
   */
  Statement toStatement(Set<Action> actions, boolean obeysCondition) {
    List<Patterns> prefixes = new ArrayList<>();
    List<Patterns> delimiters = new ArrayList<>();
    Set<Action> covered = actions;
    if (obeysCondition && isConditional() && !actions.isEmpty()) {
      readConditions(prefixes, delimiters);
      covered = Action.all(it -> it.isList() && actions.contains(it));
      if (covered.isEmpty()) {
        throw unsupported("a Condition, except for lists");
      }
    }
    // A condition that is supported covers only lists.
    Set<AdminAction> adminActions =
        isConditional() && !actions.isEmpty() ? Set.of() : deniedAdminActions();
    List<ImmutableIntArray> resources =
        actions.isEmpty() && adminActions.isEmpty()
            ? List.of()
            : resources().stream().map(it -> symbolsOf(it, true)).toList();
    return new Statement(
        Sets.immutableEnumSet(covered),
        adminActions,
        patterns(resources.stream().filter(PolicyStatement::canMatchObject)),
        patterns(resources.stream().flatMap(it -> bucketPatternOf(it).stream())),
        List.copyOf(prefixes),
        List.copyOf(delimiters));
  }

  private Set<AdminAction> deniedAdminActions() {
    if (!json.hasNonNull("Principal") || !json.has("Resource") || allows()) {
      return Set.of();
    }
    List<String> patterns = actions().stream().map(Ascii::toLowerCase).toList();
    return Stream.of(AdminAction.values())
        .filter(action ->
            patterns.stream().anyMatch(it -> Wildcards.match(it, Ascii.toLowerCase(action.text()))))
        .collect(Sets.toImmutableEnumSet());
  }

  private static Patterns patterns(Stream<ImmutableIntArray> symbols) {
    return new Patterns(symbols.toList(), PolicyVariables.NAMES);
  }

  private static boolean canMatchObject(ImmutableIntArray resource) {
    return resource.contains('/')
        || resource.contains(Patterns.STAR)
        || resource.contains(Patterns.ONE_CHARACTER);
  }

  /** As in MinIO, a resource such as {@code photos/*} also applies to the bucket itself. */
  private static Optional<ImmutableIntArray> bucketPatternOf(ImmutableIntArray resource) {
    int slash = resource.indexOf('/');
    if (slash < 0) {
      return Optional.of(resource);
    }
    return resource.subArray(slash + 1, resource.length()).stream()
            .allMatch(symbol -> symbol == Patterns.STAR)
        ? Optional.of(resource.subArray(0, slash))
        : Optional.empty();
  }

  private void readConditions(List<Patterns> prefixes, List<Patterns> delimiters) {
    JsonNode condition = json.path("Condition");
    requireOnly(condition, "StringEquals", "StringLike");
    for (Map.Entry<String, JsonNode> operator : condition.properties()) {
      requireOnly(operator.getValue(), PREFIX_CONDITION_KEY, DELIMITER_CONDITION_KEY);
      if (operator.getValue().isEmpty()) {
        throw malformed("A Condition needs a key, such as " + PREFIX_CONDITION_KEY);
      }
      boolean hasWildcards = operator.getKey().equals("StringLike");
      for (Map.Entry<String, JsonNode> key : operator.getValue().properties()) {
        boolean isPrefix = key.getKey().equals(PREFIX_CONDITION_KEY);
        List<String> values = texts(key.getValue());
        for (String text : isPrefix ? List.<String>of() : values) {
          if (text.contains("${") || (hasWildcards && CharMatcher.anyOf("*?").matchesAnyOf(text))) {
            throw unsupported("the pattern " + text + " for " + DELIMITER_CONDITION_KEY);
          }
        }
        (isPrefix ? prefixes : delimiters)
            .add(patterns(values.stream().map(text -> symbolsOf(text, hasWildcards))));
      }
    }
  }

  /** Converts a resource, or the value of a condition, to the symbols of a pattern. */
  private ImmutableIntArray symbolsOf(String text, boolean hasWildcards) {
    ImmutableIntArray.Builder symbols = ImmutableIntArray.builder(text.length());
    int lastBrace = text.lastIndexOf('}');
    int index = 0;
    while (index < text.length()) {
      char next = text.charAt(index);
      if (index < lastBrace && text.startsWith("${", index)) {
        int end = text.indexOf('}', index);
        symbols.add(symbolOfVariable(text.substring(index + 2, end)));
        index = end;
      } else if (hasWildcards && (next == '*' || next == '?')) {
        symbols.add(next == '*' ? Patterns.STAR : Patterns.ONE_CHARACTER);
      } else {
        symbols.add(next);
      }
      index++;
    }
    return symbols.build();
  }

  /** The symbol of a variable, or of an escape such as {@code ${*}}. */
  private int symbolOfVariable(String variable) {
    if (Set.of("*", "?", "$").contains(variable)) {
      return variable.charAt(0);
    }
    if (!PolicyVariables.NAMES.contains(variable)) {
      throw unsupported("the variable ${" + variable + "}");
    }
    return Patterns.variable(PolicyVariables.NAMES.indexOf(variable));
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
