package io.kittenfs.access.policy;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.ImmutableIntArray;
import io.kittenfs.access.Account;
import io.kittenfs.access.Action;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Grant;
import io.kittenfs.access.Grants;
import io.kittenfs.access.KeyPattern;
import io.kittenfs.access.UserGroup;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.text.Wildcards;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compiles the policies of a token to grants, which never allow more than the documents. */
public final class UserPolicy {
  private static final String ALL_RESOURCES_TEMPLATE =
      "{\"Version\":\"2012-10-17\",\"Statement\":[%s{\"Effect\":\"Allow\",\"Action\":[%s],\"Resource\":[\"arn:aws:s3:::*\"]}]}";

  /** The policies that every store has, by the names that MinIO's scripts use. */
  private static final ImmutableMap<String, String> BUILT_IN =
      ImmutableMap.of(
          "readwrite",
          ALL_RESOURCES_TEMPLATE.formatted("", "\"s3:*\""),
          "readonly",
          ALL_RESOURCES_TEMPLATE.formatted("", "\"s3:GetBucketLocation\",\"s3:GetObject\""),
          "writeonly",
          ALL_RESOURCES_TEMPLATE.formatted("", "\"s3:PutObject\""),
          "consoleAdmin",
          ALL_RESOURCES_TEMPLATE.formatted(
              "{\"Effect\":\"Allow\",\"Action\":[\"admin:*\"]},", "\"s3:*\""));

  /**
   * Actions that a policy may name, but that grant nothing: KittenFS lacks their operations, or the
   * operations need the admin right.
   */
  private static final Pattern ACTIONS_WITHOUT_EFFECT =
      Pattern.compile(
          "(?i)(admin|kms|sts):.*|s3:(.*\\*.*|.*Replicat.*|ListenNotification|(Get|Put|Delete)ObjectVersion(Tagging|Attributes|Acl)|(Get|Put)(Bucket|Object)Acl|Put(Lifecycle|BucketObjectLock)Configuration|DeleteBucketPolicy|GetBucketPolicyStatus|BypassGovernanceRetention|ForceDeleteBucket|HeadBucket|RestoreObject)");

  /** What everybody may do for their own account. KittenFS cannot take these rights away. */
  private static final ImmutableList<String> SELF_SERVICE_ACTIONS =
      ImmutableList.of(
          "admin:createuser",
          "admin:getuser",
          "admin:createserviceaccount",
          "admin:updateserviceaccount",
          "admin:removeserviceaccount",
          "admin:listserviceaccounts",
          "sts:assumerole",
          "sts:assumerolewithwebidentity");

  private UserPolicy() {}

  /** The documents of all policies, by name. */
  public static Map<String, String> documentsByName(ClusterSettings rules) {
    Map<String, String> all = new TreeMap<>(BUILT_IN);
    all.putAll(rules.policies());
    return all;
  }

  /**
   * All that a token allows by itself, without its parent. Throws if one of its policies or groups
   * is missing, because that may have a Deny.
   */
  public static Grants grantsOf(
      Credential token, ClusterSettings rules, PolicyVariables variables) {
    Account account = token.account();
    Grants own =
        account.is(Account.Flag.INHERITS) && account.parent() != null
            ? Grants.ADMIN
            : token.grants().plus(Grants.ofVerbs(account.grants(), account.is(Account.Flag.HOLDS)));
    Set<String> names = new LinkedHashSet<>(account.policies());
    boolean isDisabled = false;
    for (String name : account.groups()) {
      UserGroup group = required(rules.groups().get(name), "group " + name, token);
      names.addAll(group.policies());
      isDisabled |= group.disabled();
    }
    List<PolicyStatement> statements = new ArrayList<>();
    for (String name : names) {
      String document = rules.policies().getOrDefault(name, BUILT_IN.get(name));
      for (PolicyStatement statement : statementsOf(required(document, "policy " + name, token))) {
        statements.add(
            new PolicyStatement(statement.name() + " of the policy " + name, statement.json()));
      }
    }
    if (account.policy() != null) {
      statements.addAll(statementsOf(account.policy()));
    }
    Grants grants = compile(own, statements, variables);
    if (grants.isAdmin() && grants.holds()) {
      throw new Refusal(
          ErrorCode.CONFLICT, "A token with safe_write cannot be an admin. Nothing was changed.");
    }
    return isDisabled ? Grants.NONE : grants;
  }

  private static <T> T required(T policyOrGroup, String description, Credential token) {
    if (policyOrGroup == null) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "The %s of %s would be missing. Nothing was changed."
              .formatted(description, token.name()));
    }
    return policyOrGroup;
  }

  /**
   * Validates a policy document. Throws the errors that {@link PolicyStatement} describes if it is
   * malformed or unsupported.
   */
  public static void check(String document) {
    Grants unused = compile(document, PolicyVariables.NONE);
  }

  /** What a document allows and denies. Throws as {@link PolicyStatement} says. */
  public static Grants compile(String document, PolicyVariables variables) {
    return compile(Grants.NONE, statementsOf(document), variables);
  }

  private static List<PolicyStatement> statementsOf(String document) {
    return PolicyStatement.allOf(document.getBytes(StandardCharsets.UTF_8));
  }

  private static Grants compile(
      Grants ownGrants, List<PolicyStatement> statements, PolicyVariables variables) {
    List<Grant> allowed = new ArrayList<>();
    boolean namesAdmin = false;
    for (PolicyStatement statement : statements) {
      if (statement.json().has("Principal") && !statement.json().get("Principal").isNull()) {
        statement.requirePublic();
      }
      if (statement.allows()) {
        allowed.addAll(grantsOf(statement, statement.isConditional(), variables));
        namesAdmin |=
            statement.actions().contains("admin:*")
                && !statement.isConditional()
                && (!statement.json().has("Resource") || statement.resources().contains("*"));
      }
    }
    Grants named = new Grants(allowed, false, false);
    boolean isAdmin = namesAdmin && Action.all(action -> !named.allow(action, "", false)).isEmpty();
    Grants all = ownGrants.plus(new Grants(allowed, isAdmin, false));
    List<Grant> denied =
        statements.stream()
            .filter(it -> !it.allows())
            .flatMap(it -> deniedBy(it, all, variables))
            .toList();
    return all.plus(new Grants(List.of(), false, false, denied));
  }

  /**
   * The grants that a Deny statement forbids. A Deny with an unsupported condition is accepted only
   * if, even without the condition, it forbids nothing that is allowed.
   */
  private static Stream<Grant> deniedBy(
      PolicyStatement statement, Grants allowedGrants, PolicyVariables variables) {
    List<Grant> denied;
    try {
      denied = grantsOf(statement, statement.isConditional(), variables);
    } catch (Refusal e) {
      denied = grantsOf(statement, false, variables);
      if (!allowedGrants.intersection(new Grants(denied, false, false)).all().isEmpty()) {
        throw e;
      }
    }
    // Even a Deny that forbids nothing here takes the admin right away.
    return Stream.concat(Stream.of(new Grant("", false, Set.of())), denied.stream());
  }

  /** Refuses a statement whose condition KittenFS cannot enforce. */
  public static void checkCondition(PolicyStatement statement) {
    List<Grant> unused = grantsOf(statement, statement.isConditional(), PolicyVariables.NONE);
  }

  private static Set<Action> actionsOf(PolicyStatement statement) {
    Set<Action> actions = EnumSet.noneOf(Action.class);
    for (String text : statement.actions()) {
      Set<Action> meant = PolicyStatement.actionsMatching(text);
      if (text.contains("?")
          || (meant.isEmpty() && !ACTIONS_WITHOUT_EFFECT.matcher(text).matches())) {
        throw statement.unsupported("the Action " + text);
      }
      actions.addAll(meant);
      if (!statement.allows()) {
        if (text.contains(":")
            && SELF_SERVICE_ACTIONS.stream()
                .anyMatch(own -> Wildcards.match(Ascii.toLowerCase(text), own))) {
          throw statement.unsupported(
              "a Deny of " + text + ", since all users may manage their own keys");
        }
        if (meant.contains(Action.GET_OBJECT_VERSION)) {
          // As in MinIO.
          actions.add(Action.GET_OBJECT);
        }
        // KittenFS checks these actions as part of another one, so the Deny must cover that one,
        // too.
        actions.addAll(
            PolicyStatement.actionsMatching(
                text.replaceAll("(?i)Version(?=Tagging|Attributes)", "")
                    .replaceAll("(?i)(Bucket|Object|ObjectVersion)Acl", "BucketPolicy")));
      }
    }
    return actions;
  }

  private static List<Grant> grantsOf(
      PolicyStatement statement, boolean isConditional, PolicyVariables variables) {
    Set<Action> actions = actionsOf(statement);
    if (actions.isEmpty()) {
      return List.of();
    }
    Set<Action> ofLists = Action.all(it -> it.isList() && actions.contains(it));
    if (isConditional) {
      // This call only validates: it refuses an unsupported condition even if every resource is
      // skipped for a variable without a value.
      List<Grant> unused = statement.narrowToConditions(new Grant("", false, ofLists), variables);
      if (ofLists.isEmpty()) {
        throw statement.unsupported("a Condition, except for lists");
      }
    }
    return statement.resources().stream()
        .flatMap(resource -> statement.toPatternSymbols(resource, true, variables).stream())
        .flatMap(
            resource ->
                isConditional
                    ? bucketGrants(resource, ofLists)
                        .flatMap(it -> statement.narrowToConditions(it, variables).stream())
                    : Stream.concat(
                        objectGrants(resource, actions), bucketGrants(resource, actions)))
        .filter(grant -> !grant.actions().isEmpty())
        .toList();
  }

  private static Stream<Grant> objectGrants(ImmutableIntArray resource, Set<Action> actions) {
    Grant grant =
        Grant.of(
            new KeyPattern(KeyPattern.KeyPart.KEY, resource),
            Action.all(it -> it.appliesToObject() && actions.contains(it)));
    return Stream.of(grant).filter(it -> !it.isExact() || it.prefix().contains("/"));
  }

  /**
   * The grants for the bucket actions on a resource. As in MinIO, a resource applies to a bucket if
   * it is the bucket's name, or matches that name followed by a slash.
   */
  private static Stream<Grant> bucketGrants(ImmutableIntArray resource, Set<Action> actions) {
    KeyPattern pattern = new KeyPattern(KeyPattern.KeyPart.BUCKET, resource);
    Set<Action> ofBucket = Action.all(it -> !it.appliesToObject() && actions.contains(it));
    String start = pattern.literalPrefix();
    if (start.contains("/")) {
      return Stream.of(new Grant(start, false, ofBucket))
          .filter(any -> start.indexOf('/') == start.length() - 1 && pattern.covers(start, true));
    }
    return Stream.of(
        pattern.isExact() ? new Grant(start + "/", false, ofBucket) : Grant.of(pattern, ofBucket));
  }
}
