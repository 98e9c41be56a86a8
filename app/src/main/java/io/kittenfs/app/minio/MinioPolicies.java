package io.kittenfs.app.minio;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimap;
import io.kittenfs.access.DiagnosticsPolicy;
import io.kittenfs.access.policy.PolicyStatement;
import io.kittenfs.access.policy.PolicyVariables;
import io.kittenfs.access.policy.UserPolicy;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.imports.PolicyDocument;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.text.Wildcards;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Translates named policies, and those that are attached to users and groups. */
final class MinioPolicies {
  /** Actions that any policy can allow in MinIO, and that need an admin here. */
  private static final ImmutableList<String> ADMIN_ONLY_ACTIONS =
      ImmutableList.of(
          "s3:PutBucketPolicy",
          "s3:DeleteBucketPolicy",
          "s3:PutLifecycleConfiguration",
          "s3:PutBucketVersioning",
          "s3:PutBucketObjectLockConfiguration",
          "s3:BypassGovernanceRetention");

  private final IamFiles files;
  private final Findings findings;
  private final Map<String, String> supportedDocumentsByName = new TreeMap<>();

  /** All policies, including those that are built in. */
  private final Map<String, PolicyDocument> policiesByName = new TreeMap<>();

  private final Set<String> reportedPolicies = new HashSet<>();
  private final Map<PolicyDocument, Boolean> isAdminByPolicy = new HashMap<>();

  /** The policies to which each note on lost rights applies. */
  private final Multimap<String, String> policiesByNote = LinkedHashMultimap.create();

  MinioPolicies(IamFiles files, Findings findings) {
    this.files = files;
    this.findings = findings;
    UserPolicy.documentsByName(ClusterSettings.NONE)
        .forEach((name, text) -> policiesByName.put(name, parse(text)));
    policiesByName.put(DiagnosticsPolicy.NAME, parse(DiagnosticsPolicy.DOCUMENT));
    files.documentsBelow("policies").forEach(this::add);
  }

  private static PolicyDocument parse(String text) {
    return PolicyDocument.of(text.getBytes(StandardCharsets.UTF_8));
  }

  private void add(String name, JsonNode stored) {
    JsonNode document = stored.has("Policy") ? stored.get("Policy") : stored;
    String text = document.toString();
    try {
      UserPolicy.check(text);
      // Together with the other policies of a user, the condition of any Deny may matter.
      PolicyDocument.of(document)
          .denyStatements()
          .forEach(it -> UserPolicy.checkCondition(new PolicyStatement("", it)));
    } catch (KittenException e) {
      findings.reportLoss(name, Loss.POLICIES.because(e));
      PolicyDocument enforceable = PolicyDocument.of(document).enforceable();
      if (enforceable.deniesEverything()) {
        findings.note(name, "will deny everything to its users, until you change it.");
      }
      text = enforceable.text();
    }
    policiesByName.put(name, parse(text));
    supportedDocumentsByName.put(name, text);
  }

  /** The documents that can be imported, by name. */
  Map<String, String> supportedDocumentsByName() {
    return supportedDocumentsByName;
  }

  /**
   * Returns the names of the policies that are attached to a user or a group; empty if the file
   * with these names, or one of the policies, cannot be read.
   *
   * @param userOrGroupPath such as {@code users/ann}
   */
  Optional<List<String>> attachedTo(String userOrGroupPath) {
    List<String> names = List.copyOf(files.policiesAttachedTo(userOrGroupPath));
    if (files.isUnreadable(IamFiles.policyMappingPath(userOrGroupPath))
        || names.stream().anyMatch(name -> files.isUnreadable("policies/" + name))) {
      return Optional.empty();
    }
    if (names.contains(DiagnosticsPolicy.NAME)) {
      supportedDocumentsByName.putIfAbsent(DiagnosticsPolicy.NAME, DiagnosticsPolicy.DOCUMENT);
    }
    // MinIO ignores the name of a policy that was deleted.
    List<String> known = names.stream().filter(policiesByName::containsKey).toList();
    known.forEach(name -> collectLostRights("policy " + name, policiesByName.get(name)));
    return Optional.of(known);
  }

  /** Names a user who loses the admin right because of a Deny in one of these policies. */
  void reportIfNoLongerAdmin(String user, Set<String> policyNames) {
    List<PolicyDocument> documents = policyNames.stream().map(policiesByName::get).toList();
    if (documents.stream().anyMatch(this::isAdmin)
        && documents.stream().anyMatch(it -> !it.denyStatements().isEmpty())) {
      findings.note(user, "is no admin here, because one of its policies has a Deny.");
    }
  }

  /** Checks the policy of a service account, and names what it no longer allows. */
  void requireSupported(String owner, String document) {
    UserPolicy.check(document);
    collectLostRights("the policy of " + owner, parse(document));
  }

  private boolean isAdmin(PolicyDocument policy) {
    return isAdminByPolicy.computeIfAbsent(
        policy, it -> UserPolicy.compile(it.text(), PolicyVariables.NONE).isAdmin());
  }

  /** Reports each kind of lost right once, with the names of its policies. Call it last. */
  void reportLostRights() {
    policiesByNote.asMap().forEach((note, names) -> findings.note(String.join(", ", names), note));
  }

  /** Collects the rights that a policy gave in MinIO, but does not give in KittenFS. */
  private void collectLostRights(String name, PolicyDocument policy) {
    if (!reportedPolicies.add(name) || isAdmin(policy)) {
      return;
    }
    if (policy.allowStatements().stream()
        .anyMatch(it -> it.path("Action").toString().contains("admin:"))) {
      policiesByNote.put(
          "admin: actions give nothing here. An admin needs admin:* and s3:* for all buckets, without a Deny.",
          name);
    }
    List<String> lost =
        ADMIN_ONLY_ACTIONS.stream().filter(action -> allowsAction(policy, action)).toList();
    if (!lost.isEmpty()) {
      policiesByNote.put("only an admin has " + String.join(", ", lost) + " here.", name);
    }
    for (String action : List.of("s3:GetObject", "s3:DeleteObject", "s3:ListBucket")) {
      String ofVersions = action + (action.endsWith("Bucket") ? "Versions" : "Version");
      if (allowsAction(policy, action) && !allowsAction(policy, ofVersions)) {
        policiesByNote.put(
            action + " does not include old versions here, which need " + ofVersions + ".", name);
      }
    }
  }

  private static boolean allowsAction(PolicyDocument policy, String action) {
    return policy.allowStatements().stream()
        .flatMap(statement -> new PolicyStatement("", statement).actions().stream())
        .anyMatch(
            pattern -> Wildcards.match(Ascii.toLowerCase(pattern), Ascii.toLowerCase(action)));
  }
}
