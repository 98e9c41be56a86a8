package io.kittenfs.access.policy;

import com.google.common.collect.ImmutableMap;
import io.kittenfs.access.Account;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Grants;
import io.kittenfs.access.UserGroup;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.bucket.ClusterSettings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Combines the rights, groups and policies of a token to its grants. */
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
    return grantsOf(token, rules, variables, new HashMap<>());
  }

  /**
   * Does the same for one of many tokens, which then share their policies.
   *
   * @param parsedByName the policies of these rules that have been read so far
   */
  public static Grants grantsOf(
      Credential token,
      ClusterSettings rules,
      PolicyVariables variables,
      Map<String, ParsedPolicy> parsedByName) {
    Account account = token.account();
    Grants own =
        account.is(Account.Flag.INHERITS) && account.parent() != null
            ? Grants.ADMIN
            : token.with(account).grants().plus(account.grants(), account.is(Account.Flag.HOLDS));
    Set<String> names = new LinkedHashSet<>(account.policies());
    boolean isDisabled = false;
    for (String name : account.groups()) {
      UserGroup group = required(rules.groups().get(name), "group " + name, token);
      names.addAll(group.policies());
      isDisabled |= group.disabled();
    }
    List<ParsedPolicy> policies = new ArrayList<>();
    for (String name : names) {
      String document =
          required(
              rules.policies().getOrDefault(name, BUILT_IN.get(name)), "policy " + name, token);
      policies.add(parsedByName.computeIfAbsent(name, any -> parseNamed(name, document)));
    }
    if (account.policy() != null) {
      policies.add(ParsedPolicy.of(statementsOf(account.policy())));
    }
    Grants grants = ParsedPolicy.combine(own, policies, variables);
    if (grants.isAdmin() && grants.holds()) {
      throw new Refusal(
          ErrorCode.CONFLICT, "A token with safe_write cannot be an admin. Nothing was changed.");
    }
    return isDisabled ? Grants.NONE : grants;
  }

  private static ParsedPolicy parseNamed(String name, String document) {
    return ParsedPolicy.of(
        statementsOf(document).stream()
            .map(it -> new PolicyStatement(it.name() + " of the policy " + name, it.json()))
            .toList());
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
    var _ =
        compile(
            PolicyStatement.allOfNew(document.getBytes(StandardCharsets.UTF_8)),
            PolicyVariables.NONE);
  }

  /** What a document allows and denies. Throws as {@link PolicyStatement} says. */
  public static Grants compile(String document, PolicyVariables variables) {
    return compile(statementsOf(document), variables);
  }

  private static Grants compile(List<PolicyStatement> statements, PolicyVariables variables) {
    return ParsedPolicy.combine(Grants.NONE, List.of(ParsedPolicy.of(statements)), variables);
  }

  private static List<PolicyStatement> statementsOf(String document) {
    return PolicyStatement.allOf(document.getBytes(StandardCharsets.UTF_8));
  }

  /** Refuses a statement whose condition KittenFS cannot enforce. */
  public static void checkCondition(PolicyStatement statement) {
    var _ = statement.toStatement(ParsedPolicy.actionsOf(statement), true);
  }
}
