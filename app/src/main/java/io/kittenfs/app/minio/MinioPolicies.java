package io.kittenfs.app.minio;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Grants;
import io.kittenfs.access.policy.PolicyStatement;
import io.kittenfs.access.policy.UserPolicy;
import io.kittenfs.app.minio.drives.Findings;
import io.kittenfs.app.minio.drives.Loss;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.text.Wildcards;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Translates named policies, and decides which of them a user keeps. */
final class MinioPolicies {
  /** A policy that is built into MinIO. It only reads metrics and traces. */
  private static final String DIAGNOSTICS = "diagnostics";

  /** Actions that any policy can allow in MinIO, and that need an admin here. */
  private static final ImmutableList<String> FOR_ADMINS =
      ImmutableList.of(
          "s3:PutBucketPolicy",
          "s3:DeleteBucketPolicy",
          "s3:PutLifecycleConfiguration",
          "s3:PutBucketVersioning",
          "s3:PutBucketObjectLockConfiguration",
          "s3:BypassGovernanceRetention");

  private final IamFiles files;
  private final Findings findings;
  private final Instant now;
  private final Map<String, String> supported = new TreeMap<>();

  /** All policies, including those that are built in, or that KittenFS cannot enforce. */
  private final Map<String, PolicyDocument> all = new TreeMap<>();

  private final Set<String> unsupported = new HashSet<>();
  private final Set<String> described = new HashSet<>();

  MinioPolicies(IamFiles files, Findings findings, Instant now) {
    this.files = files;
    this.findings = findings;
    this.now = now;
    UserPolicy.all(ClusterSettings.NONE).forEach((name, text) -> all.put(name, parse(text)));
    files.below("policies").forEach(this::add);
  }

  private static PolicyDocument parse(String text) {
    return PolicyDocument.of(text.getBytes(StandardCharsets.UTF_8));
  }

  private void add(String name, JsonNode stored) {
    // Older releases store all policies that are built in.
    if (name.equals(DIAGNOSTICS)) {
      return;
    }
    JsonNode document = stored.has("Policy") ? stored.get("Policy") : stored;
    all.put(name, PolicyDocument.of(document));
    try {
      UserPolicy unused = UserPolicy.of(document.toString());
      supported.put(name, document.toString());
    } catch (KittenException e) {
      findings.lose(name, Loss.POLICIES.because(e));
      unsupported.add(name);
    }
  }

  /** The documents that can be imported, by name. */
  Map<String, String> supported() {
    return supported;
  }

  /**
   * A user with those of its policies that KittenFS can enforce. Each Deny of any of them holds, so
   * a policy is left out if it allows something that another one denies.
   */
  Credential attach(Credential user, Collection<String> names) {
    String owner = user.accessKey();
    if (names.stream().anyMatch(name -> files.isUnknown("policies/" + name))) {
      findings.lose(
          "all rights of " + owner,
          Loss.USERS.because("one of its policies cannot be read, and may deny anything."));
      return user;
    }
    if (names.contains(DIAGNOSTICS)) {
      findings.note(owner, "KittenFS has no policy diagnostics.");
    }
    // MinIO ignores the name of a policy that was deleted.
    List<String> known = names.stream().filter(all::containsKey).toList();
    List<JsonNode> denials =
        known.stream().flatMap(name -> all.get(name).denials().stream()).toList();
    List<String> kept = new ArrayList<>();
    for (String name : known) {
      try {
        requireObeyed(user, name, denials);
        kept.add(name);
        describe("policy " + name, all.get(name));
      } catch (KittenException e) {
        findings.lose("the policy " + name + " of " + owner, Loss.POLICIES.because(e));
      }
    }
    return user.with(user.account().withPolicies(kept));
  }

  private void requireObeyed(Credential user, String name, List<JsonNode> denials) {
    if (unsupported.contains(name)) {
      throw KittenException.invalid("That policy stays behind.");
    }
    try {
      Grants unused =
          UserPolicy.grantsOf(
              user.with(
                  user.account()
                      .withPolicies(List.of(name))
                      .withPolicy(denials.isEmpty() ? null : new PolicyDocument(denials).text())),
              ClusterSettings.NONE.withPolicies(
                  supported.containsKey(name) ? Map.of(name, supported.get(name)) : Map.of(), now));
    } catch (KittenException e) {
      throw KittenException.invalid(
          "A Deny in the user's policies may limit it. " + e.getMessage());
    }
  }

  /** Checks the policy of a service account, and names what it no longer allows. */
  void requireSupported(String owner, String document) {
    UserPolicy unused = UserPolicy.of(document);
    describe("the policy of " + owner, parse(document));
  }

  /** Names the rights of a policy that MinIO gave, and KittenFS does not. */
  private void describe(String name, PolicyDocument policy) {
    if (!described.add(name) || UserPolicy.of(policy.text()).allowed().isAdmin()) {
      return;
    }
    List<String> lost = FOR_ADMINS.stream().filter(action -> names(policy, action)).toList();
    if (!lost.isEmpty()) {
      findings.note(name, "only an admin has " + String.join(", ", lost) + " here.");
    }
    for (String action : List.of("s3:GetObject", "s3:DeleteObject", "s3:ListBucket")) {
      String ofVersions = action + (action.endsWith("Bucket") ? "Versions" : "Version");
      if (names(policy, action) && !names(policy, ofVersions)) {
        findings.note(name, action + " does not include " + ofVersions + " here.");
      }
    }
  }

  private static boolean names(PolicyDocument policy, String action) {
    return policy.allowances().stream()
        .flatMap(statement -> new PolicyStatement("", statement).actions().stream())
        .anyMatch(
            pattern -> Wildcards.match(Ascii.toLowerCase(pattern), Ascii.toLowerCase(action)));
  }
}
