package io.kittenfs.access.policy;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import io.kittenfs.access.Account;
import io.kittenfs.access.Action;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Grant;
import io.kittenfs.access.Grants;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.bucket.ClusterSettings;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The policies of a token, compiled to grants. The grants never allow more than the documents.
 * Immutable.
 *
 * @param denied at least what each Deny forbids. Grants cannot subtract, so none of it may be
 *     allowed
 */
public record UserPolicy(Grants allowed, Map<PolicyStatement, Grants> denied) {
  private static final String FOR_ALL =
      "{\"Version\":\"2012-10-17\",\"Statement\":[%s{\"Effect\":\"Allow\",\"Action\":[%s],\"Resource\":[\"arn:aws:s3:::*\"]}]}";

  /** The policies that every store has, by the names that MinIO's scripts use. */
  private static final ImmutableMap<String, String> BUILT_IN =
      ImmutableMap.of(
          "readwrite",
          FOR_ALL.formatted("", "\"s3:*\""),
          "readonly",
          FOR_ALL.formatted("", "\"s3:GetBucketLocation\",\"s3:GetObject\""),
          "writeonly",
          FOR_ALL.formatted("", "\"s3:PutObject\""),
          "consoleAdmin",
          FOR_ALL.formatted("{\"Effect\":\"Allow\",\"Action\":[\"admin:*\"]},", "\"s3:*\""));

  /**
   * Actions that a policy may name, but that grant nothing: KittenFS lacks their operations, or the
   * operations need the admin right.
   */
  private static final Pattern WITHOUT_EFFECT =
      Pattern.compile(
          "(?i)kms:.*|s3:(.*\\*.*|.*Replicat.*|ListenNotification|(Get|Put|Delete)ObjectVersion(Tagging|Attributes|Acl)|(Get|Put)(Bucket|Object)Acl|Put(Lifecycle|BucketObjectLock)Configuration|DeleteBucketPolicy|GetBucketPolicyStatus|BypassGovernanceRetention|ForceDeleteBucket|HeadBucket|RestoreObject)");

  /** The documents of all policies, by name. */
  public static Map<String, String> all(ClusterSettings rules) {
    Map<String, String> all = new TreeMap<>(BUILT_IN);
    all.putAll(rules.policies());
    return all;
  }

  /**
   * All that a token allows by itself, without its parent. Throws if a policy is missing, or a Deny
   * would take something away.
   */
  public static Grants grantsOf(Credential token, ClusterSettings rules) {
    Account account = token.account();
    UserPolicy sum =
        new UserPolicy(
            account.is(Account.Flag.INHERITS) && account.parent() != null
                ? Grants.ADMIN
                : token
                    .grants()
                    .plus(
                        new Grants(
                            account.grants().stream().map(Grant.Given::grant).toList(),
                            false,
                            account.is(Account.Flag.HOLDS))),
            Map.of());
    for (String name : account.policies()) {
      String document = rules.policies().getOrDefault(name, BUILT_IN.get(name));
      if (document == null) {
        throw new Refusal(
            ErrorCode.CONFLICT,
            "The policy "
                + name
                + " of "
                + token.name()
                + " would be missing. Nothing was changed.");
      }
      sum = sum.plus(of(document));
    }
    Grants grants = (account.policy() == null ? sum : sum.plus(of(account.policy()))).allowed;
    if (grants.isAdmin() && grants.holds()) {
      throw new Refusal(
          ErrorCode.CONFLICT, "A token with safe_write cannot be an admin. Nothing was changed.");
    }
    return grants;
  }

  /** Compiles a document; throws as {@link PolicyStatement} says. */
  public static UserPolicy of(String document) {
    UserPolicy sum = new UserPolicy(Grants.NONE, Map.of());
    Optional<PolicyStatement> admin = Optional.empty();
    for (PolicyStatement statement :
        PolicyStatement.allOf(document.getBytes(StandardCharsets.UTF_8))) {
      if (statement.json().has("Principal") && !statement.json().get("Principal").isNull()) {
        statement.requirePublic();
      }
      if (statement.actions().equals(List.of("admin:*"))
          && statement.allows()
          && !statement.isConditional()
          && (!statement.json().has("Resource") || statement.resources().contains("*"))) {
        admin = Optional.of(statement);
        continue;
      }
      Grants grants = new Grants(compile(statement), false, false);
      sum =
          sum.plus(
              statement.allows()
                  ? new UserPolicy(grants, Map.of())
                  : new UserPolicy(
                      new Grants(List.of(), false, false, grants.all()),
                      Map.of(statement, grants)));
    }
    Grants allowed = sum.allowed;
    if (admin.isPresent() && !Action.all(action -> !allowed.allow(action, "", false)).isEmpty()) {
      throw admin.get().unsupported("admin:* but without s3:* for all buckets");
    }
    return admin.isPresent() ? sum.plus(new UserPolicy(Grants.ADMIN, Map.of())) : sum;
  }

  private UserPolicy plus(UserPolicy other) {
    Grants both = allowed.plus(other.allowed);
    Map<PolicyStatement, Grants> denials = new LinkedHashMap<>(denied);
    denials.putAll(other.denied);
    denials.forEach(
        (statement, forbidden) -> {
          if (both.isAdmin() || !both.within(forbidden).all().isEmpty()) {
            throw statement.unsupported("a Deny of something that is allowed; allow less instead");
          }
        });
    return new UserPolicy(both, denials);
  }

  private static List<Grant> compile(PolicyStatement statement) {
    Set<Action> actions = EnumSet.noneOf(Action.class);
    for (String text : statement.actions()) {
      Set<Action> meant = PolicyStatement.meaning(text);
      if (text.contains("?") || (meant.isEmpty() && !WITHOUT_EFFECT.matcher(text).matches())) {
        throw statement.unsupported("the Action " + text);
      }
      actions.addAll(meant);
      if (!statement
          .allows()) { // KittenFS checks these actions as part of another one, so the Deny must
        // cover that one, too.
        actions.addAll(
            PolicyStatement.meaning(
                text.replaceAll("(?i)Version(?=Tagging|Attributes)", "")
                    .replaceAll("(?i)(Bucket|Object|ObjectVersion)Acl", "BucketPolicy")));
      }
    }
    return actions.isEmpty()
        ? List.of()
        : statement.resources().stream()
            .flatMap(resource -> compile(statement, resource, actions))
            .filter(grant -> !grant.actions().isEmpty())
            .toList();
  }

  private static Stream<Grant> compile(
      PolicyStatement statement, String resource, Set<Action> actions) {
    Grant objects =
        statement.grant(resource, Action.all(it -> it.isOfObject() && actions.contains(it)));
    Set<Action> ofBucket = Sets.immutableEnumSet(Sets.difference(actions, objects.actions()));
    boolean isBucket = objects.isExact() && !resource.contains("/");
    String prefix = isBucket ? resource + "/" : objects.prefix();
    // As in MinIO, BUCKET/* includes the bucket itself.
    boolean hasBuckets = !prefix.matches("(?s).*/.+");
    if (statement.allows() && statement.isConditional()) {
      if (!actions.stream().allMatch(Action::isList) || !hasBuckets || !prefix.endsWith("/")) {
        throw statement.unsupported("a Condition, except for the lists of one bucket");
      }
      return statement.lists(prefix.substring(0, prefix.length() - 1), ofBucket).stream();
    }
    return Stream.concat(
        Stream.of(objects).filter(any -> !isBucket),
        Stream.of(new Grant(prefix, false, ofBucket))
            .filter(any -> hasBuckets || !statement.allows()));
  }
}
