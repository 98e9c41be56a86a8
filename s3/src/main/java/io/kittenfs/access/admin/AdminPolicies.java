package io.kittenfs.access.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Splitter;
import com.google.common.base.Utf8;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.kittenfs.access.Account;
import io.kittenfs.access.AccountChange;
import io.kittenfs.access.Credential;
import io.kittenfs.access.DiagnosticsPolicy;
import io.kittenfs.access.UserGroup;
import io.kittenfs.access.policy.PolicyStatement;
import io.kittenfs.access.policy.UserPolicy;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.s3.protocol.S3Error;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Answers {@code mc admin policy}. */
final class AdminPolicies {
  private AdminPolicies() {}

  /** Returns the policy document if it is valid and small enough, and throws otherwise. */
  static String requireValidDocument(String document, int maxBytes) {
    try {
      if (Utf8.encodedLength(document) > maxBytes) {
        throw KittenException.invalid("This policy has more than " + maxBytes + " bytes.");
      }
      UserPolicy.check(document);
      return document;
    } catch (KittenException e) {
      throw new S3Error(400, "XMinioMalformedIAMPolicy", e.getMessage());
    }
  }

  static String checkedName(String kind, String name) {
    if (!name.matches("(?! )[ -~&&[^,]]{1,128}(?<! )")) {
      throw AdminCall.invalid(
          "The name of a "
              + kind
              + " has 1 to 128 ASCII characters, without commas, and with no space at either end.");
    }
    return name;
  }

  static void add(AdminCall call) throws IOException {
    String name = checkedName("policy", call.parameter("name"));
    call.apply(
        AccountChange.ofPolicy(
            name, requireValidDocument(call.plainBody().toString(), PolicyStatement.MAX_BYTES)));
    call.answerWithStatus(200);
  }

  static void remove(AdminCall call) {
    String name = call.parameter("name");
    if (!usersOf(call, name).isEmpty()
        || !groupsOf(call, name).isEmpty()
        || name.equals(DiagnosticsPolicy.NAME)
        || UserPolicy.documentsByName(ClusterSettings.NONE).containsKey(name)) {
      throw new S3Error(
          400,
          "XMinioIAMPolicyInUse",
          "The policy " + name + " is built in, or in use. Detach it first.");
    }
    call.apply(AccountChange.ofPolicy(name, null));
    call.answerWithStatus(200);
  }

  private static List<String> usersOf(AdminCall call, String policy) {
    return call.tokens()
        .filter(it -> it.account().policies().contains(policy))
        .map(Credential::accessKey)
        .toList();
  }

  private static Set<String> groupsOf(AdminCall call, String policy) {
    return Maps.filterValues(call.groups(), it -> it.policies().contains(policy)).keySet();
  }

  private static JsonNode document(AdminCall call, String name) {
    String text = call.policies().get(name);
    if (text == null) {
      throw new S3Error(404, "XMinioAdminNoSuchPolicy", "The policy " + name + " does not exist.");
    }
    return PolicyStatement.read(text.getBytes(StandardCharsets.UTF_8));
  }

  static void info(AdminCall call) throws IOException {
    String name = call.parameter("name");
    call.answer(
        call.parameter("v").equals("2")
            ? Map.of("PolicyName", name, "Policy", document(call, name))
            : document(call, name));
  }

  static void list(AdminCall call) throws IOException {
    call.answer(
        Maps.transformValues(
            call.policies(), text -> PolicyStatement.read(text.getBytes(StandardCharsets.UTF_8))));
  }

  /** Attaches or detaches policies. */
  static void attachOrDetach(AdminCall call, boolean attaches) throws IOException {
    Optional<String> group = call.sealedBodyField("group");
    if (group.isPresent() == call.sealedBodyField("user").isPresent()) {
      throw AdminCall.invalid("Name either a user or a group.");
    }
    PolicyHolder holder =
        group.isPresent()
            ? group(call, group.get())
            : user(call, call.sealedBodyField("user").orElseThrow());
    Set<String> named =
        call.sealedBody()
            .path("policies")
            .valueStream()
            .map(JsonNode::asText)
            .collect(Collectors.toSet());
    Set<String> before = Set.copyOf(holder.policies());
    Set<String> after = attaches ? Sets.union(before, named) : Sets.difference(before, named);
    store(call, holder, after);
    if (after.equals(before)) {
      // Some scripts look for the words "already in effect".
      throw new S3Error(
          400, "XMinioAdminPolicyChangeAlreadyApplied", "This policy change is already in effect.");
    }
    call.answerSealed(
        Map.of(
            attaches ? "policiesAttached" : "policiesDetached",
            Sets.symmetricDifference(before, after)));
  }

  /** Replaces the policies of a user or a group, as {@code mc} did before 2023. */
  static void replacePolicies(AdminCall call) {
    String name = call.parameter("userOrGroup");
    store(
        call,
        call.parameter("isGroup").equals("true") ? group(call, name) : user(call, name),
        Splitter.on(',')
            .trimResults()
            .omitEmptyStrings()
            .splitToList(call.parameter("policyName")));
    call.answerWithStatus(200);
  }

  /** The policies of a user or a group, and a function that replaces them. */
  private record PolicyHolder(List<String> policies, Consumer<List<String>> replace) {}

  private static PolicyHolder group(AdminCall call, String name) {
    UserGroup group = call.group(name);
    return new PolicyHolder(
        group.policies(),
        next -> AdminGroups.store(call, name, group, new UserGroup(next, group.disabled())));
  }

  private static PolicyHolder user(AdminCall call, String name) {
    Credential user = call.user(name);
    Account account = user.account();
    return new PolicyHolder(
        account.policies(),
        next -> {
          if (account.person() != null && !account.policies().containsAll(next)) {
            throw AdminCall.invalid(
                "A person who signs on gets policies only from the provider's groups or claim.");
          }
          call.apply(AccountChange.of(user.with(account.withPolicies(next))));
        });
  }

  private static void store(AdminCall call, PolicyHolder holder, Collection<String> policies) {
    for (String name : policies) {
      var _ = document(call, name);
    }
    if (policies.contains(DiagnosticsPolicy.NAME)
        && !call.hasStoredPolicy(DiagnosticsPolicy.NAME)) {
      call.apply(AccountChange.ofPolicy(DiagnosticsPolicy.NAME, DiagnosticsPolicy.DOCUMENT));
    }
    holder.replace().accept(List.copyOf(policies));
  }

  /** The policies of a user and of the user's groups; empty if there are none. */
  private static Optional<Map<String, Object>> mappingOf(AdminCall call, Credential user) {
    List<String> own = user.account().policies();
    List<Map<String, Object>> ofGroups = mappingsOfGroups(call, user.account().groups());
    return own.isEmpty() && ofGroups.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Map.of("user", user.accessKey(), "policies", own, "memberOfMappings", ofGroups));
  }

  private static List<Map<String, Object>> mappingsOfGroups(AdminCall call, List<String> names) {
    return names.stream()
        .distinct()
        .sorted()
        .filter(name -> !call.groups().getOrDefault(name, UserGroup.EMPTY).policies().isEmpty())
        .map(name -> Map.<String, Object>of("group", name, "policies", call.group(name).policies()))
        .toList();
  }

  static void listPolicyEntities(AdminCall call) throws IOException {
    List<String> groups = call.parameters("group");
    List<String> users = call.parameters("user");
    List<String> named = call.parameters("policy");
    call.answerSealed(
        Map.of(
            "userMappings",
            users.stream()
                .distinct()
                .sorted()
                .flatMap(name -> call.token(name).stream())
                .flatMap(user -> mappingOf(call, user).stream())
                .toList(),
            "groupMappings",
            mappingsOfGroups(call, groups),
            "policyMappings",
            (users.isEmpty() && groups.isEmpty() && named.isEmpty()
                    ? call.policies().keySet()
                    : named)
                .stream()
                    .distinct()
                    .sorted()
                    .filter(
                        name -> !usersOf(call, name).isEmpty() || !groupsOf(call, name).isEmpty())
                    .map(name ->
                        Map.of(
                            "policy",
                            name,
                            "users",
                            usersOf(call, name),
                            "groups",
                            groupsOf(call, name)))
                    .toList()));
  }
}
