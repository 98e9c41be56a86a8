package io.kittenfs.app.minio;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.AccessToken;
import io.kittenfs.model.Account;
import io.kittenfs.model.ChosenKeys;
import io.kittenfs.model.Grants;
import io.kittenfs.model.PrefixRules;
import io.kittenfs.wire.SavedSettings;
import io.kittenfs.wire.UserPolicy;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Translates users, service accounts and policies. A group's policies go to its members. Nobody
 * gets more than in MinIO.
 */
final class MinioUsers {
  private static final String FOLDER = MinioDrives.SYSTEM + "/config/iam";

  /** The claims of a service account that belongs to no other identity provider. */
  private static final Set<String> OWN_CLAIMS =
      Set.of("accessKey", "parent", "sa-policy", "sessionPolicy", "exp");

  private final MinioDrives drives;
  private final Losses losses;
  private final Instant now;
  private final RandomGenerator random;
  private final Map<String, JsonNode> documents = new TreeMap<>();
  private final Map<String, String> policies = new TreeMap<>();
  private final Map<String, AccessToken> users = new TreeMap<>();
  private boolean isWhole = true;

  MinioUsers(MinioDrives drives, Losses losses, Instant now, RandomGenerator random) {
    this.drives = drives;
    this.losses = losses;
    this.now = now;
    this.random = random;
  }

  /**
   * Reads them once. The drives do not tell the name of the root user, who may have service
   * accounts.
   */
  SavedSettings.Users read(Optional<String> root) throws IOException {
    drives.walk(FOLDER, this::load, this::lose);
    if (!isWhole) {
      losses.add(
          "all users", Loss.USERS.because("a file that cannot be read may limit any of them."));
      return new SavedSettings.Users(List.of(), Map.of());
    }
    forEach(
        "policies",
        Loss.POLICIES,
        (name, stored) -> {
          // The first only reads metrics. Older releases store all that are built in.
          if (!name.equals("diagnostics")) {
            String document = (stored.has("Policy") ? stored.get("Policy") : stored).toString();
            UserPolicy unused = UserPolicy.of(document);
            policies.put(name, document);
          }
        });
    forEach(
        "users",
        Loss.USERS,
        (name, stored) -> users.put(name, withPolicies(token(stored.path("credentials")))));
    List<AccessToken> all = new ArrayList<>(users.values());
    forEach(
        "service-accounts",
        Loss.USERS,
        (name, stored) -> all.add(serviceAccount(stored.path("credentials"), root)));
    all.removeIf(token -> token.isExpired(now));
    return new SavedSettings.Users(all, policies);
  }

  private void load(String key, List<MinioVersion> versions) throws IOException {
    try {
      if (!key.startsWith(FOLDER + "/sts/")) {
        documents.put(
            key.substring(FOLDER.length() + 1),
            WireJson.read(MinioDrives.contentOf(versions), JsonNode.class));
      }
    } catch (Loss.Found e) {
      lose(key, e);
    } catch (IOException e) {
      lose(key, Loss.ENCRYPTED.because("only MinIO can decrypt it."));
    }
  }

  private void lose(String key, Loss.Found loss) {
    isWhole = false;
    losses.add(key, loss);
  }

  private void forEach(String folder, Loss kind, BiConsumer<String, JsonNode> action) {
    documents.forEach(
        (key, document) -> {
          if (key.startsWith(folder + "/") && key.lastIndexOf('/') > folder.length()) {
            String name = key.substring(folder.length() + 1, key.lastIndexOf('/'));
            try {
              action.accept(name, document);
            } catch (KittenException | IllegalArgumentException | DateTimeException e) {
              losses.add(name, kind.because(e.getMessage()));
            }
          }
        });
  }

  /** Its id is the same in each run, so that a second one adds nothing. */
  private AccessToken token(JsonNode credentials) {
    AccessToken made =
        AccessToken.ofKeys(
            new ChosenKeys(
                credentials.path("accessKey").asText(), credentials.path("secretKey").asText()),
            now,
            random);
    Instant end = Instant.parse(credentials.path("expiration").asText(Instant.EPOCH.toString()));
    return new AccessToken(
            AccessToken.hashOf(drives.deployment() + made.accessKey())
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

  private AccessToken withPolicies(AccessToken user) {
    List<String> names = new ArrayList<>(attachedTo("users/" + user.accessKey()));
    forEach(
        "groups",
        Loss.USERS,
        (group, stored) -> {
          if (!stored.path("status").asText().equals("disabled")
              && stored
                  .path("members")
                  .valueStream()
                  .anyMatch(it -> it.asText().equals(user.accessKey()))) {
            names.addAll(attachedTo("groups/" + group));
          }
        });
    // MinIO ignores the name of a policy that was deleted.
    names.removeIf(
        name ->
            name.equals("diagnostics")
                || (!isStored(name) && !UserPolicy.all(PrefixRules.NONE).containsKey(name)));
    AccessToken attached = user.with(user.account().withPolicies(names));
    try {
      if (names.stream().anyMatch(name -> isStored(name) && !policies.containsKey(name))) {
        throw KittenException.invalid("One of its policies stays behind.");
      }
      Grants unused = UserPolicy.grantsOf(attached, PrefixRules.NONE.withPolicies(policies, now));
      return attached;
    } catch (KittenException e) {
      losses.add("all rights of " + user.accessKey(), Loss.POLICIES.because(e.getMessage()));
      return user;
    }
  }

  private boolean isStored(String policy) {
    return documents.containsKey("policies/" + policy + "/policy.json");
  }

  private List<String> attachedTo(String owner) {
    return Splitter.on(',')
        .trimResults()
        .omitEmptyStrings()
        .splitToList(
            documents
                .getOrDefault("policydb/" + owner + ".json", MissingNode.getInstance())
                .path("policy")
                .asText());
  }

  private AccessToken serviceAccount(JsonNode credentials, Optional<String> root) {
    String parent = credentials.path("parentUser").asText();
    JsonNode claims =
        WireJson.parse(
            Base64.getUrlDecoder()
                .decode(
                    Iterables.get(
                        Splitter.on('.').split(credentials.path("sessionToken").asText()), 1, "")),
            JsonNode.class,
            "The claims of an access key are a JSON object.");
    if ((!users.containsKey(parent) && !root.equals(Optional.of(parent)))
        || !claims.propertyStream().map(Map.Entry::getKey).allMatch(OWN_CLAIMS::contains)) {
      throw KittenException.invalid(
          "Its parent "
              + parent
              + " is no user here. If that is the root user, name it in MINIO_ROOT_USER.");
    }
    String policy = null;
    if (!claims.path("sa-policy").asText().equals("inherited-policy")) {
      policy =
          new String(
              Base64.getDecoder().decode(claims.path("sessionPolicy").asText()),
              StandardCharsets.UTF_8);
      UserPolicy unused = UserPolicy.of(policy);
    }
    AccessToken token = token(credentials);
    return token.with(
        token
            .account()
            .withParent(users.containsKey(parent) ? users.get(parent).id() : AccessToken.ROOT)
            .withPolicy(policy)
            .withNotes(
                Maps.toMap(
                    Stream.of("name", "description").filter(credentials::has).toList(),
                    note -> credentials.path(note).asText())));
  }
}
