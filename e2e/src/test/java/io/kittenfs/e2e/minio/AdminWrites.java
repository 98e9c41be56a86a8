package io.kittenfs.e2e.minio;

import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.fixture.Choices;
import io.kittenfs.http.Reply;
import io.kittenfs.wire.WireJson;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The steps of an {@link ImportHistory} that call the admin API. The names of policies that
 * KittenFS lacks begin with {@link BucketWrites#UNSUPPORTED}.
 */
final class AdminWrites {
  static final List<String> USERS = List.of("ann", "bob", "cat", "dan", "eve", "fay");
  static final List<String> SECRETS = List.of("first-password", "second-password");

  /** The name of a service account is that of its parent, or {@code root}, with this suffix. */
  static final String ACCOUNT = "-key";

  /** The unsupported policy that allows a request of {@link RightProbes}. */
  static final String BY_ADDRESS = "odd-allow";

  /** The unsupported policy that denies that request here, but not in MinIO. */
  static final String DENY_BY_ADDRESS = "odd-deny";

  /** Objects in this folder are compressed. */
  static final String COMPRESSED = "compressed/";

  private static final List<String> GROUPS = List.of("cats", "dogs");
  private static final List<String> BUILT_IN =
      List.of("readwrite", "readwrite", "readonly", "writeonly", "consoleAdmin", "diagnostics");

  private static final ImmutableMap<String, String> STATEMENTS =
      ImmutableMap.of(
          "reader",
          "'Allow', 'Action': ['s3:GetObject', 's3:ListBucket'], 'Resource': ['ARNkept', 'ARNkept/*']",
          "writer",
          "'Allow', 'Action': ['s3:PutObject', 's3:DeleteObject'], 'Resource': 'ARNplain/*'",
          "folder",
          "'Allow', 'Action': 's3:*', 'Resource': ['ARNplain/in/*', 'ARNkept/in/*']",
          "deny-deletion",
          "'Deny', 'Action': 's3:DeleteObject', 'Resource': 'ARNkept/*'",
          "pattern",
          "'Allow', 'Action': 's3:GetObject', 'Resource': 'ARNkept/*/secret'",
          "metrics",
          "'Allow', 'Action': 'admin:Prometheus'",
          "variable",
          "'Allow', 'Action': 's3:GetObject', 'Resource': 'ARNplain/${aws:username}/*'",
          "deny-secrets",
          "'Deny', 'Action': 's3:GetObject', 'Resource': 'ARN*/secret'",
          BY_ADDRESS,
          "'Allow', 'Action': 's3:GetObject', 'Resource': 'ARNkept/*/secret', 'Condition': {'IpAddress': {'aws:SourceIp': '127.0.0.0/8'}}",
          DENY_BY_ADDRESS,
          "'Deny', 'Action': 's3:GetObject', 'Resource': 'ARN*/secret', 'Condition': {'IpAddress': {'aws:SourceIp': '10.0.0.0/8'}}");

  private final ImportHistory history;
  private final Choices choices;
  private final DrivePlan plan;
  private final Map<String, String> policiesOfAccounts = new TreeMap<>();
  private final Set<String> settings = new TreeSet<>();

  AdminWrites(ImportHistory history, Choices choices, DrivePlan plan) {
    this.history = history;
    this.choices = choices;
    this.plan = plan;
  }

  List<Drawer> drawers() {
    return List.of(
        drawer("PUT add-user", 3, call -> addUser(any(USERS))),
        drawer("PUT set-user-status", 2, call -> send(call + user() + status(), "")),
        drawer("DELETE remove-user", 2, call -> send(call + user(), "")),
        drawer("PUT add-canned-policy", 2, call -> addPolicy(customPolicy())),
        drawer("DELETE remove-canned-policy", 2, call -> send(call + "?name=" + policy(), "")),
        drawer("POST idp/builtin/policy/attach", 6, this::changePolicies),
        drawer("POST idp/builtin/policy/detach", 2, this::changePolicies),
        drawer("PUT set-user-or-group-policy", 2, call -> setAnyPolicies()),
        drawer("PUT add-service-account", 5, this::addAccount),
        drawer("POST update-service-account", 2, this::updateAccount),
        drawer("DELETE delete-service-account", 1, this::deleteAccount),
        drawer("PUT set-bucket-quota", 2, this::setQuota),
        drawer("PUT update-group-members", 4, call -> changeAnyGroup()),
        drawer("PUT set-group-status", 2, call -> send(call + group() + status(), "")),
        drawer("PUT set-config-kv", 2, this::configure));
  }

  private static Drawer drawer(String call, int times, Consumer<String> step) {
    return new Drawer(call, times, () -> step.accept(call));
  }

  /** Creates users, groups and policies for the later steps to change. */
  void begin() {
    STATEMENTS.keySet().stream().filter(it -> choices.nextInt(4) > 0).forEach(this::addPolicy);
    for (String user : USERS) {
      addUser(user);
      setPolicies(user, false, any(BUILT_IN));
    }
    for (String group : GROUPS) {
      changeGroup(group, List.of(any(USERS)), false);
      setPolicies(group, true, policy());
    }
  }

  /** The name of the document that limits each service account, if there is one. */
  Map<String, String> policiesOfAccounts() {
    return Map.copyOf(policiesOfAccounts);
  }

  /** The keys of the server's configuration that were set. */
  Set<String> settings() {
    return Set.copyOf(settings);
  }

  private <T> T any(List<T> all) {
    return all.get(choices.nextInt(all.size()));
  }

  private String user() {
    return "?accessKey=" + any(USERS);
  }

  private String group() {
    return "?group=" + any(GROUPS);
  }

  private String status() {
    return "&status=" + choices.of("enabled", "disabled", "disabled");
  }

  private String customPolicy() {
    return any(STATEMENTS.keySet().asList());
  }

  private String policy() {
    return choices.nextInt(4) == 0 ? any(BUILT_IN) : customPolicy();
  }

  private static String document(String policy) {
    return "{'Version': '2012-10-17', 'Statement': [{'Effect': %s}]}"
        .formatted(STATEMENTS.get(policy))
        .replace("ARN", "arn:aws:s3:::")
        .replace('\'', '"');
  }

  private void send(String call, String body) {
    String[] parts = call.split(" ", 2);
    history.record(
        call + " " + body, new AdminClient(history.server().root()).send(parts[0], parts[1], body));
  }

  /** Returns whether MinIO has accepted the call. */
  @CanIgnoreReturnValue
  private boolean sendEncrypted(String call, String body) {
    String[] parts = call.split(" ", 2);
    Reply reply = new AdminClient(history.server().root()).sendEncrypted(parts[0], parts[1], body);
    history.record(call + " " + body, reply);
    return reply.status() < 300;
  }

  private void addUser(String user) {
    sendEncrypted(
        "PUT add-user?accessKey=" + user,
        WireJson.text(Map.of("secretKey", any(SECRETS), "status", "enabled")));
  }

  private void addPolicy(String name) {
    send("PUT add-canned-policy?name=" + name, document(name));
  }

  private void changePolicies(String call) {
    boolean isGroup = choices.nextInt(4) == 0;
    sendEncrypted(
        call,
        WireJson.text(
            Map.of(
                "policies",
                List.of(call.endsWith("detach") ? any(BUILT_IN) : policy()),
                isGroup ? "group" : "user",
                any(isGroup ? GROUPS : USERS))));
  }

  private void setAnyPolicies() {
    boolean isGroup = choices.nextBoolean();
    setPolicies(
        any(isGroup ? GROUPS : USERS),
        isGroup,
        String.join("%2C", choices.list(0, 3, this::policy)));
  }

  private void setPolicies(String owner, boolean isGroup, String names) {
    send(
        "PUT set-user-or-group-policy?policyName=%s&userOrGroup=%s&isGroup=%b"
            .formatted(names, owner, isGroup),
        "");
  }

  private void changeAnyGroup() {
    boolean isRemoval = choices.nextInt(3) == 0;
    // A removal without members deletes an empty group.
    changeGroup(any(GROUPS), choices.list(isRemoval ? 0 : 1, 2, () -> any(USERS)), isRemoval);
  }

  private void changeGroup(String group, List<String> members, boolean isRemoval) {
    send(
        "PUT update-group-members",
        WireJson.text(Map.of("group", group, "members", members, "isRemove", isRemoval)));
  }

  private void addAccount(String call) {
    String parent = choices.nextInt(6) == 0 ? "root" : any(USERS);
    String policy = choices.nextBoolean() ? "" : customPolicy();
    String body =
        "{\"targetUser\": \"%s\", \"accessKey\": \"%s\", \"secretKey\": \"%s\"%s%s%s}"
            .formatted(
                parent.equals("root") ? ServerProcess.USER : parent,
                parent + ACCOUNT,
                any(SECRETS),
                policy.isEmpty() ? "" : ", \"policy\": " + document(policy),
                choices.of("", ", \"name\": \"backup\", \"description\": \"Runs at night.\""),
                choices.of("", ", \"expiration\": \"" + inAMonth() + "\""));
    if (sendEncrypted(call, body)) {
      policiesOfAccounts.put(parent + ACCOUNT, policy);
    }
  }

  private static Instant inAMonth() {
    return Instant.now().plus(Duration.ofDays(30));
  }

  private String account() {
    return policiesOfAccounts.isEmpty()
        ? any(USERS) + ACCOUNT
        : any(List.copyOf(policiesOfAccounts.keySet()));
  }

  private void updateAccount(String call) {
    String account = account();
    String policy = customPolicy();
    String change =
        choices.of(
            "\"newPolicy\": " + document(policy),
            "\"newSecretKey\": \"" + any(SECRETS) + "\"",
            "\"newStatus\": \"" + choices.of("on", "off", "off") + "\"",
            "\"newName\": \"later\", \"newExpiration\": \"" + inAMonth() + "\"");
    if (sendEncrypted(call + "?accessKey=" + account, "{" + change + "}")
        && change.contains("newPolicy")) {
      policiesOfAccounts.put(account, policy);
    }
  }

  private void deleteAccount(String call) {
    send(call + "?accessKey=" + account(), "");
  }

  private void setQuota(String call) {
    long bytes = choices.of(0L, 1L << 30, 5_000_000_000L);
    send(
        call + "?bucket=" + any(BucketWrites.BUCKETS),
        WireJson.text(Map.of("quota", bytes, "size", bytes, "quotatype", "hard")));
  }

  private void configure(String call) {
    List<String> all =
        new ArrayList<>(
            List.of(
                "api cors_allow_origin=https://example.org",
                "scanner speed=slow",
                "compression enable=on extensions=.log mime_types=text/log"));
    if (plan.count() > 2 && plan.allowsOneParityShard()) {
      all.add("storage_class standard=EC:1");
    }
    String setting = any(all);
    if (sendEncrypted(call, setting)) {
      settings.add(setting.substring(setting.indexOf(' ') + 1, setting.indexOf('=')));
    }
    if (setting.startsWith("compression")) {
      history.send(
          "plain",
          new S3Request("PUT_OBJECT", "PUT", COMPRESSED + "a.log").body("meow ".repeat(4000)));
    }
  }
}
