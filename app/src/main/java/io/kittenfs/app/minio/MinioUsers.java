package io.kittenfs.app.minio;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.kittenfs.access.Account;
import io.kittenfs.access.ChosenKeys;
import io.kittenfs.access.Credential;
import io.kittenfs.access.UserGroup;
import io.kittenfs.access.policy.PolicyOfKey;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.error.KittenException;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.backup.SavedSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Translates users, groups and service accounts. Nobody gets more than in MinIO, so a user whose
 * limits are unknown gets no rights.
 */
final class MinioUsers {
  /**
   * The JWT claims of a service account that MinIO manages itself. Any other claim shows that the
   * account comes from an external identity provider.
   */
  private static final Set<String> MINIO_JWT_CLAIMS =
      Set.of("accessKey", "parent", "sa-policy", "sessionPolicy", "exp");

  private final String deploymentId;
  private final Findings findings;
  private final Instant now;
  private final RandomGenerator random;
  private final IamFiles files;
  private final MinioPolicies policies;
  private final MinioGroups groups;
  private final Map<String, Credential> users = new TreeMap<>();

  MinioUsers(MinioDrives drives, Findings findings, Instant now, RandomGenerator random)
      throws IOException {
    this.deploymentId = drives.deploymentId();
    this.findings = findings;
    this.now = now;
    this.random = random;
    this.files = new IamFiles(drives, findings);
    this.policies = new MinioPolicies(files, findings);
    this.groups = new MinioGroups(files);
  }

  /**
   * Reads all users and service accounts; call it once. The name of the root user, who may have
   * service accounts, must be given, because the drives do not have it.
   */
  SavedSettings.Users read(Optional<String> rootUserName) {
    files.reportForeignMappings();
    Map<String, UserGroup> imported = Maps.toMap(groups.names(), this::group);
    forEach("users", (name, stored) -> users.put(name, withPolicies(token(stored), imported)));
    List<Credential> all = new ArrayList<>(users.values());
    forEach("service-accounts", (name, stored) -> all.add(serviceAccount(stored, rootUserName)));
    policies.reportLostRights();
    all.removeIf(token -> token.isExpired(now));
    return new SavedSettings.Users(all, policies.supportedDocumentsByName(), imported);
  }

  private void forEach(String folder, BiConsumer<String, JsonNode> action) {
    files
        .documentsBelow(folder)
        .forEach((name, document) -> {
          try {
            action.accept(name, document.path("credentials"));
          } catch (KittenException | IllegalArgumentException | DateTimeException e) {
            findings.reportLoss(name, Loss.USERS.because(e));
          }
        });
  }

  /**
   * The token for some credentials. Its id is the same in each run, so that a second import adds
   * nothing.
   */
  private Credential token(JsonNode credentials) {
    Credential made =
        Credential.ofUser(
            ChosenKeys.forToken(
                credentials.path("accessKey").asText(), credentials.path("secretKey").asText()),
            now,
            random);
    Instant end = Instant.parse(credentials.path("expiration").asText(Instant.EPOCH.toString()));
    return new Credential(
            made.kind(),
            Credential.hashOf(deploymentId + made.accessKey())
                .toString()
                .substring(0, made.id().length()),
            made.name(),
            made.sha256(),
            List.of(),
            List.of(),
            now,
            end.isAfter(Instant.EPOCH) ? end : null,
            made.keys())
        .with(
            Account.NONE.with(
                Account.Flag.DISABLED,
                credentials.path("status").asText().matches("off|disabled")));
  }

  /**
   * Translates a group. A group whose policies cannot be read is imported as disabled, since those
   * policies may deny anything.
   */
  private UserGroup group(String name) {
    Optional<List<String>> attached = policies.attachedTo("groups/" + name);
    if (attached.isEmpty()) {
      findings.reportLoss(
          "all rights of the members of " + name,
          Loss.USERS.because("a file that cannot be read may limit this group."));
    } else if (groups.isDisabled(name)) {
      findings.note("group " + name, "is disabled, so its members have no rights.");
    }
    return new UserGroup(attached.orElse(List.of()), attached.isEmpty() || groups.isDisabled(name));
  }

  private Credential withPolicies(Credential user, Map<String, UserGroup> importedGroups) {
    String name = user.accessKey();
    Optional<List<String>> attached = policies.attachedTo("users/" + name);
    if (groups.isAnyUnreadable() || attached.isEmpty()) {
      findings.reportLoss(
          "all rights of " + name,
          Loss.USERS.because("a file that cannot be read may limit this user."));
      return user;
    }
    Set<String> all = new HashSet<>(attached.get());
    groups.groupsOf(name).forEach(group -> all.addAll(importedGroups.get(group).policies()));
    policies.reportIfNoLongerAdmin(name, all);
    return user.with(user.account().withPolicies(attached.get()).withGroups(groups.groupsOf(name)));
  }

  private Credential serviceAccount(JsonNode credentials, Optional<String> rootUserName) {
    String parent = credentials.path("parentUser").asText();
    JsonNode claims =
        WireJson.parse(
            Base64.getUrlDecoder()
                .decode(
                    Iterables.get(
                        Splitter.on('.').split(credentials.path("sessionToken").asText()), 1, "")),
            JsonNode.class,
            "The claims of an access key are a JSON object.");
    if ((!users.containsKey(parent) && !rootUserName.equals(Optional.of(parent)))
        || !claims.propertyStream().map(Map.Entry::getKey).allMatch(MINIO_JWT_CLAIMS::contains)) {
      throw KittenException.invalid(
          "Its parent "
              + parent
              + " is no user here. If that is the root user, name it in MINIO_ROOT_USER.");
    }
    String policy = null;
    if (!claims.path("sa-policy").asText().equals("inherited-policy")) {
      policy =
          PolicyOfKey.of(
                  new String(
                      Base64.getDecoder().decode(claims.path("sessionPolicy").asText()),
                      StandardCharsets.UTF_8))
              .orElse(null);
    }
    if (policy != null) {
      policies.requireSupported(credentials.path("accessKey").asText(), policy);
    }
    Credential token =
        token(credentials)
            .asKeyOf(users.containsKey(parent) ? users.get(parent).id() : Credential.ROOT_ID);
    return token.with(
        token
            .account()
            .withPolicy(policy)
            .withNotes(
                Maps.toMap(
                    Stream.of("name", "description").filter(credentials::has).toList(),
                    note -> credentials.path(note).asText())));
  }
}
