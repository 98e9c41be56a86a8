package io.kittenfs.s3.rules;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import io.kittenfs.access.Action;
import io.kittenfs.access.policy.PolicyStatement;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.bucket.PublicPrefixes;
import io.kittenfs.s3.protocol.S3Error;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Translates between a bucket policy and public prefixes. Refuses a policy that says anything else.
 */
public final class BucketPolicy {
  private static final String ARN = PolicyStatement.ARN;
  private static final String READ = "s3:GetObject";
  private static final String LIST = "s3:ListBucket";
  private static final String LOCATE = "s3:GetBucketLocation";

  /**
   * Actions that are accepted but grant nothing. Policies for public reading often name them, but
   * versions and uploads stay private.
   */
  private static final List<String> ACTIONS_WITHOUT_EFFECT =
      List.of(
          "s3:GetObjectVersion",
          "s3:ListBucketVersions",
          "s3:ListBucketMultipartUploads",
          "s3:ListMultipartUploadParts");

  private static final String PUT = "s3:PutObject";
  private static final String DELETE = "s3:DeleteObject";
  private static final String ABORT = "s3:AbortMultipartUpload";

  private final String bucket;
  private final boolean likeMinio;
  private final List<String> readPrefixes = new ArrayList<>();
  private final List<String> listPrefixes = new ArrayList<>();
  private final List<String> putPrefixes = new ArrayList<>();
  private final List<String> deletePrefixes = new ArrayList<>();

  private BucketPolicy(String bucket, boolean likeMinio) {
    this.likeMinio = likeMinio;
    this.bucket = bucket;
  }

  /** The policy that opens these prefixes of a bucket, as {@code mc anonymous} writes it. */
  static Map<String, Object> of(String bucket, PublicPrefixes publicPrefixes) {
    List<String> itself = List.of(ARN + bucket);
    List<String> listed =
        publicPrefixes.list().stream()
            .map(prefix -> prefix.substring(bucket.length() + 1))
            .toList();
    List<Map<String, Object>> statements = new ArrayList<>();
    if (!listed.isEmpty() || publicPrefixes.allowWrites()) {
      // mc recognises a bucket that is open for uploads by ListBucketMultipartUploads.
      statements.add(
          statement(
              Stream.of(LOCATE, LIST, "s3:ListBucketMultipartUploads")
                  .filter(
                      action ->
                          action.equals(LOCATE)
                              || (action.equals(LIST)
                                  ? listed.contains("")
                                  : !publicPrefixes.put().isEmpty()))
                  .toList(),
              itself));
    }
    List<String> folders = listed.stream().filter(prefix -> !prefix.isEmpty()).toList();
    if (!folders.isEmpty()) {
      Map<String, Object> limited = statement(List.of(LIST), itself);
      limited.put(
          "Condition",
          Map.of("StringEquals", Map.of(PolicyStatement.PREFIX_CONDITION_KEY, folders)));
      statements.add(limited);
    }
    ListMultimap<String, String> actions = LinkedListMultimap.create();
    publicPrefixes.read().forEach(prefix -> actions.put(prefix, READ));
    publicPrefixes
        .put()
        .forEach(
            prefix -> actions.putAll(prefix, List.of(PUT, ABORT, "s3:ListMultipartUploadParts")));
    publicPrefixes.delete().forEach(prefix -> actions.put(prefix, DELETE));
    Multimaps.index(actions.keySet(), actions::get)
        .asMap()
        .forEach(
            (same, prefixes) ->
                statements.add(
                    statement(
                        same,
                        prefixes.stream()
                            .map(prefix -> ARN + prefix + (prefix.contains("*") ? "" : "*"))
                            .toList())));
    return ImmutableMap.of(
        "Version", PolicyStatement.POLICY_LANGUAGE_VERSION, "Statement", statements);
  }

  private static Map<String, Object> statement(List<String> actions, List<String> resources) {
    return new LinkedHashMap<>(
        ImmutableMap.of(
            "Effect",
            "Allow",
            "Principal",
            Map.of("AWS", List.of("*")),
            "Action",
            actions,
            "Resource",
            resources));
  }

  /** The prefixes that a policy opens. */
  public static PublicPrefixes parse(String bucket, byte[] document, boolean likeMinio) {
    if (document.length > PolicyStatement.MAX_BYTES) {
      throw new S3Error(400, "PolicyTooLarge", "A policy has at most 20 KiB.");
    }
    BucketPolicy policy = new BucketPolicy(bucket, likeMinio);
    try {
      policy.addAll(PolicyStatement.allOf(document));
    } catch (KittenException e) {
      throw e.code() == ErrorCode.NOT_IMPLEMENTED
          ? new S3Error(501, "NotImplemented", e.getMessage())
          : new S3Error(400, "MalformedPolicy", e.getMessage());
    }
    return new PublicPrefixes(
        policy.readPrefixes, policy.listPrefixes, policy.putPrefixes, policy.deletePrefixes);
  }

  private void addAll(List<PolicyStatement> statements) {
    statements.forEach(this::add);
    boolean writes = !putPrefixes.isEmpty() || !deletePrefixes.isEmpty();
    for (PolicyStatement statement : statements) {
      // MinIO applies a Deny only to the public, and AWS to everybody. So a Deny is accepted only
      // in MinIO mode, and only for writes that the policy does not allow anyway.
      if (!statement.allows()
          && (!likeMinio
              || writes
              || !statement.actions().stream()
                  .allMatch(action -> action.matches("(?i)s3:(Put|Delete|Abort).*")))) {
        throw statement.unsupported("an Effect other than Allow");
      }
    }
    if (readPrefixes.isEmpty() && listPrefixes.isEmpty() && !writes && !statements.isEmpty()) {
      throw statements.get(0).unsupported("neither " + READ + " nor " + LIST);
    }
  }

  private void add(PolicyStatement statement) {
    boolean allows = statement.allows();
    statement.requirePublic();
    for (String resource : statement.resources()) {
      if (!(resource + "/").startsWith(bucket + "/")) {
        throw statement.malformed("The Resource " + resource + " is not of the bucket " + bucket);
      }
    }
    if (allows) {
      statement.actions().stream()
          .flatMap(action -> expand(action, statement))
          .forEach(action -> add(action, statement));
    }
  }

  /**
   * The actions that a name in a statement stands for. A wildcard is accepted only in names for
   * reading, and expands to the actions that can be public here.
   */
  private Stream<Action> expand(String text, PolicyStatement statement) {
    if (ACTIONS_WITHOUT_EFFECT.stream().anyMatch(text::equalsIgnoreCase)
        || (likeMinio && text.equalsIgnoreCase(ABORT))) {
      return Stream.empty();
    }
    List<Action> meant =
        PolicyStatement.actionsMatching(text).stream()
            .filter(
                action ->
                    (likeMinio
                            ? List.of(READ, LIST, LOCATE, PUT, DELETE)
                            : List.of(READ, LIST, LOCATE))
                        .contains(action.text()))
            .filter(
                action ->
                    !text.contains("*")
                        || (text.matches("(?i)s3:(Get|List).*")
                            && !resourcesOf(action, statement).isEmpty()))
            .toList();
    if (meant.isEmpty()) {
      throw statement.unsupported(
          "the Action "
              + text
              + ". It can let anybody read and list, as mc anonymous set download does, and with --minio also put and delete");
    }
    return meant.stream();
  }

  private static List<String> resourcesOf(Action action, PolicyStatement statement) {
    return statement.resources().stream()
        .filter(resource -> resource.contains("/") == action.appliesToObject())
        .toList();
  }

  private void add(Action action, PolicyStatement statement) {
    List<String> fitting = resourcesOf(action, statement);
    if (fitting.isEmpty()) {
      throw statement.malformed(
          action.text()
              + " needs a Resource such as "
              + ARN
              + bucket
              + (action.appliesToObject() ? "/*" : ""));
    }
    if (action == Action.LIST_BUCKET) {
      // A listing of a prefix includes everything that a longer prefix would list, so the
      // conditions StringEquals and StringLike are treated alike.
      listPrefixes.addAll(
          statement.isConditional() ? statement.listedPrefixes(bucket) : List.of(bucket + "/"));
    } else if (statement.isConditional()) {
      throw statement.unsupported("a Condition for " + action.text());
    } else if (action.appliesToObject()) {
      for (String pattern : fitting) {
        if (!pattern.contains("*")) {
          throw statement.unsupported(pattern + ", which is not a prefix with one * at its end");
        }
        (action == Action.GET_OBJECT
                ? readPrefixes
                : action == Action.PUT_OBJECT ? putPrefixes : deletePrefixes)
            .add(
                pattern.matches("(?s)[^*]*\\*+")
                    ? CharMatcher.is('*').trimTrailingFrom(pattern)
                    : pattern);
      }
    }
  }
}
