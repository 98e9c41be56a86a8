package io.kittenfs.e2e.minio;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Splitter;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeMultimap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The things in MinIO that KittenFS lacks. Only these may cost anything in an import. */
final class LossCauses {
  /** The kind of a line that does not stop an import. */
  static final String NOTE = "note";

  /** Either kind may name a version that MinIO itself cannot read. */
  static final String UNREADABLE = "damaged,parity";

  /** The names that the import must print, by the kinds of their lines. */
  private final SetMultimap<String, String> names = TreeMultimap.create();

  /** The names of all policies that apply to an access key. */
  private final SetMultimap<String, String> policies = HashMultimap.create();

  /** A service account stays behind whole if its own policy does. */
  private boolean hasUnsupportedAccount;

  LossCauses(ServerProcess oracle, Map<Fact, String> facts, AdminWrites writes) {
    facts.forEach(this::add);
    for (String bucket : BucketWrites.BUCKETS) {
      if (isUnsupported(oracle.root().s3("GET", "/" + bucket + "?policy", "").text())) {
        names.put("policies", bucket);
      }
    }
    writes.settings().forEach(it -> names.put(it.startsWith("cors") ? "settings" : NOTE, it));
    AdminClient admin = new AdminClient(oracle.root());
    admin
        .get("list-canned-policies")
        .json()
        .propertyStream()
        .map(Map.Entry::getKey)
        .filter(LossCauses::isUnsupported)
        .forEach(name -> names.put("policies", name));
    for (String user : AdminWrites.USERS) {
      JsonNode info = admin.get("user-info?accessKey=" + user).json();
      attach(user, info.path("policyName").asText());
      for (JsonNode group : info.path("memberOf")) {
        attach(user, admin.get("group?group=" + group.asText()).json().path("policy").asText());
      }
    }
    writes.policiesOfAccounts().forEach(policies::put);
    hasUnsupportedAccount =
        writes.policiesOfAccounts().values().stream().anyMatch(LossCauses::isUnsupported);
  }

  private void add(Fact fact, String value) {
    String aspect = fact.aspect();
    if (aspect.startsWith("versioning Excluded") || aspect.startsWith("lifecycle odd-")) {
      names.put("settings", fact.name());
    } else if (aspect.startsWith("notification odd-")) {
      names.put("notifications", fact.name());
    } else if (value.length() > ObjectOptions.OVERSIZED_BYTES) {
      names.put("headers", fact.name());
    } else if (aspect.equals("status") && value.equals(StoreFacts.UNREADABLE)) {
      names.put(UNREADABLE, fact.name());
    } else if (aspect.equals("bytes") && fact.name().contains(AdminWrites.COMPRESSED)) {
      names.put("compressed", fact.name());
    }
  }

  private static boolean isUnsupported(String text) {
    return text.contains(BucketWrites.UNSUPPORTED);
  }

  private void attach(String user, String attached) {
    for (String name : Splitter.on(',').omitEmptyStrings().split(attached)) {
      policies.put(user, name);
      policies.put(user + AdminWrites.ACCOUNT, name);
    }
  }

  /** S3 shows neither users nor the server's configuration, and serves compressed objects. */
  void keepThoseOverTheNetwork() {
    names.removeAll("compressed");
    names.values().removeIf(name -> !BucketWrites.BUCKETS.contains(name.replaceFirst("/.*", "")));
    policies.clear();
    hasUnsupportedAccount = false;
  }

  SetMultimap<String, String> names() {
    return names;
  }

  /** The value for {@code --leave-behind}. */
  String kinds() {
    Set<String> kinds = new TreeSet<>(names.keySet());
    kinds.remove(NOTE);
    if (policies.values().stream().anyMatch(LossCauses::isUnsupported)) {
      kinds.add("policies");
    }
    if (hasUnsupportedAccount) {
      kinds.add("users");
    }
    return String.join(",", kinds);
  }

  boolean holds(String accessKey, String policy) {
    return policies.containsEntry(accessKey, policy);
  }

  boolean hasDeny(String accessKey) {
    return policies.get(accessKey).stream().anyMatch(name -> name.contains("deny"));
  }
}
