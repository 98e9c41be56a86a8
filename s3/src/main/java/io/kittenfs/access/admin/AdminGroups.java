package io.kittenfs.access.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.access.AccountChange;
import io.kittenfs.access.AccountChange.GroupChange;
import io.kittenfs.access.Credential;
import io.kittenfs.access.UserGroup;
import io.kittenfs.s3.protocol.S3Error;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Answers {@code mc admin group}. */
final class AdminGroups {
  private AdminGroups() {}

  /**
   * Adds or removes members of a group. Adding creates the group if it is missing. A removal with
   * an empty list of members deletes the group, which must be empty.
   */
  static void changeMembers(AdminCall call) throws IOException {
    JsonNode body = call.plainBody();
    String name = AdminPolicies.checkedName("group", body.path("group").asText());
    boolean removes = body.path("isRemove").asBoolean();
    List<Credential> users =
        body.path("members")
            .valueStream()
            .map(JsonNode::asText)
            .distinct()
            .map(call::user)
            .toList();
    if (users.stream().anyMatch(user -> !user.is(Credential.Kind.USER))) {
      throw AdminCall.invalid("A person who signs on has only the groups of the provider.");
    }
    UserGroup before = removes ? call.group(name) : call.groups().get(name);
    boolean deletes = removes && users.isEmpty();
    if (deletes && !membersOf(call, name).isEmpty()) {
      throw new S3Error(
          400,
          "XMinioAdminGroupNotEmpty",
          "The group " + name + " has members. Remove them first.");
    }
    List<Credential> changed =
        users.stream().map(user -> withMembership(user, name, !removes)).toList();
    UserGroup after = deletes ? null : Objects.requireNonNullElse(before, UserGroup.EMPTY);
    call.apply(
        AccountChange.of().withTokens(changed).withGroup(new GroupChange(name, before, after)));
    call.answerWithStatus(200);
  }

  private static Credential withMembership(Credential user, String group, boolean isMember) {
    List<String> groups = new ArrayList<>(user.account().groups());
    groups.remove(group);
    if (isMember) {
      groups.add(group);
    }
    return user.with(user.account().withGroups(groups));
  }

  static void setStatus(AdminCall call) {
    String name = call.parameter("group");
    String status = call.parameter("status");
    if (!status.matches("enabled|disabled")) {
      throw AdminCall.invalid("The status is enabled or disabled.");
    }
    UserGroup before = call.group(name);
    store(call, name, before, new UserGroup(before.policies(), status.equals("disabled")));
    call.answerWithStatus(200);
  }

  static void store(AdminCall call, String name, UserGroup before, UserGroup after) {
    call.apply(AccountChange.of().withGroup(new GroupChange(name, before, after)));
  }

  static void info(AdminCall call) throws IOException {
    String name = call.parameter("group");
    UserGroup group = call.group(name);
    call.answer(
        Map.of(
            "name",
            name,
            "status",
            group.disabled() ? "disabled" : "enabled",
            "members",
            membersOf(call, name),
            "policy",
            String.join(",", group.policies())));
  }

  static void list(AdminCall call) throws IOException {
    call.answer(call.groups().keySet());
  }

  private static List<String> membersOf(AdminCall call, String group) {
    return call.tokens()
        .filter(it -> it.account().groups().contains(group))
        .map(Credential::accessKey)
        .toList();
  }
}
