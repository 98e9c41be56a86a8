package io.kittenfs.access.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Splitter;
import com.google.common.base.Utf8;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.kittenfs.access.AccountChange;
import io.kittenfs.access.Credential;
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
import java.util.Set;
import java.util.stream.Collectors;

/** Answers {@code mc admin policy}. */
final class AdminPolicies {
  private AdminPolicies() {}

  /** Returns the policy document if it is valid and small enough, and throws otherwise. */
  static String checked(String document, int maxBytes) {
    try {
      if (Utf8.encodedLength(document) > maxBytes) {
        throw KittenException.invalid("This policy has more than " + maxBytes + " bytes.");
      }
      UserPolicy unused = UserPolicy.of(document);
      return document;
    } catch (KittenException e) {
      throw new S3Error(400, "XMinioMalformedIAMPolicy", e.getMessage());
    }
  }

  static void add(AdminCall call) throws IOException {
    String name = call.parameter("name");
    if (!name.matches("(?! )[ -~&&[^,]]{1,128}(?<! )")) {
      throw AdminCall.invalid(
          "The name of a policy has 1 to 128 ASCII characters, without commas, and with no space at either end.");
    }
    call.apply(
        AccountChange.ofPolicy(
            name, checked(call.plainBody().toString(), PolicyStatement.MAX_BYTES)));
    call.done(200);
  }

  static void remove(AdminCall call) {
    String name = call.parameter("name");
    if (!usersOf(call, name).isEmpty() || UserPolicy.all(ClusterSettings.NONE).containsKey(name)) {
      throw new S3Error(
          400,
          "XMinioIAMPolicyInUse",
          "The policy " + name + " is built in, or in use. Detach it first.");
    }
    call.apply(AccountChange.ofPolicy(name, null));
    call.done(200);
  }

  private static List<String> usersOf(AdminCall call, String policy) {
    return call.tokens()
        .filter(it -> it.account().policies().contains(policy))
        .map(Credential::accessKey)
        .toList();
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
  static void change(AdminCall call, boolean attaches) throws IOException {
    refuseGroup(call.field("group").isPresent());
    Credential user = call.user(call.field("user").orElse(""));
    Set<String> named =
        call.sealedBody()
            .path("policies")
            .valueStream()
            .map(JsonNode::asText)
            .collect(Collectors.toSet());
    Set<String> before = Set.copyOf(user.account().policies());
    Set<String> after = attaches ? Sets.union(before, named) : Sets.difference(before, named);
    store(call, user, after);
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

  /** Replaces the policies of a user, as {@code mc} did before 2023. */
  static void set(AdminCall call) {
    refuseGroup(call.parameter("isGroup").equals("true"));
    store(
        call,
        call.user(call.parameter("userOrGroup")),
        Splitter.on(',')
            .trimResults()
            .omitEmptyStrings()
            .splitToList(call.parameter("policyName")));
    call.done(200);
  }

  private static void refuseGroup(boolean isGroup) {
    if (isGroup) {
      throw S3Error.notImplemented("groups. Attach the policy to each user");
    }
  }

  private static void store(AdminCall call, Credential user, Collection<String> policies) {
    for (String name : policies) {
      JsonNode unused = document(call, name);
    }
    if (user.account().person().isPresent() && !user.account().policies().containsAll(policies)) {
      throw AdminCall.invalid(
          "A person who signs on gets policies only from the provider's groups or claim.");
    }
    call.apply(AccountChange.of(user.with(user.account().withPolicies(policies))));
  }

  static void entities(AdminCall call) throws IOException {
    refuseGroup(!call.parameters("group").isEmpty());
    List<String> users = call.parameters("user");
    List<String> named = call.parameters("policy");
    call.answerSealed(
        Map.of(
            "userMappings",
            users.stream()
                .flatMap(name -> call.token(name).stream())
                .filter(user -> !user.account().policies().isEmpty())
                .map(
                    user -> Map.of("user", user.accessKey(), "policies", user.account().policies()))
                .toList(),
            "policyMappings",
            (users.isEmpty() && named.isEmpty() ? call.policies().keySet() : named)
                .stream()
                    .filter(name -> !usersOf(call, name).isEmpty())
                    .map(name -> Map.of("policy", name, "users", usersOf(call, name)))
                    .toList()));
  }
}
