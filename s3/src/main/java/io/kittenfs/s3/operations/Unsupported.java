package io.kittenfs.s3.operations;

import io.kittenfs.http.Exchange;
import io.kittenfs.s3.protocol.Parameters;
import io.kittenfs.s3.protocol.RequestFields;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Target;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Refuses requests for features of S3 that KittenFS lacks, and that it must not just ignore. */
public final class Unsupported {
  /** Settings of a bucket or an object that clients ask for, and the refusal if there are none. */
  private static final Map<String, String> MISSING =
      Map.of(
          "object-lock", "ObjectLockConfigurationNotFoundError",
          "tagging", "NoSuchTagSet",
          "cors", "NoSuchCORSConfiguration",
          "encryption", "ServerSideEncryptionConfigurationNotFoundError",
          "publicAccessBlock", "NoSuchPublicAccessBlockConfiguration",
          "ownershipControls", "OwnershipControlsNotFoundError",
          "replication", "ReplicationConfigurationNotFoundError",
          "website", "NoSuchWebsiteConfiguration");

  /** Parameters that ask for something that there is not. */
  private static final List<String> UNKNOWN =
      List.of(
          "accelerate",
          "acl",
          "analytics",
          "annotation",
          "events",
          "intelligent-tiering",
          "inventory",
          "lambdaArn",
          "legal-hold",
          "lifecycle",
          "logging",
          "metrics",
          "notification",
          "policy",
          "policyStatus",
          "replication-check",
          "replication-metrics",
          "replication-reset-status",
          "requestPayment",
          "restore",
          "retention",
          "select",
          "torrent");

  /** The same only for a bucket: a link to an object may have them for its own purposes. */
  private static final Set<String> UNKNOWN_OF_BUCKETS =
      Set.of("abac", "default-storage-class", "metadataConfiguration", "metadataTable", "session");

  /** How the names of header fields begin that a client relies on. */
  private static final List<String> DEMANDS =
      List.of(
          Encryption.HEADER + "-",
          "x-amz-copy-source-server-side-encryption",
          "x-amz-object-lock-event-",
          "x-amz-write-offset-bytes",
          "x-amz-meta-snowball-auto-extract",
          "x-minio-extract",
          "x-minio-fanout-list");

  /** This asks for no encryption by itself. */
  private static final String BUCKET_KEY = "x-amz-server-side-encryption-bucket-key-enabled";

  /** The parameters that a request may have if it changes something. */
  private static final Set<String> WRITE_PARAMETERS =
      Set.of("delete", "partNumber", "uploadId", "uploads", "versionId");

  /** The operations on one version of an object. */
  private static final Set<Operation> VERSIONED =
      Set.of(
          Operation.GET_OBJECT,
          Operation.DELETE_OBJECT,
          Operation.TAGS,
          Operation.RETENTION,
          Operation.LEGAL_HOLD,
          Operation.ACL,
          Operation.GET_ATTRIBUTES);

  /** With this, MinIO deletes everything below a key. */
  private static final String FORCE = "x-minio-force-delete";

  private Unsupported() {}

  /**
   * Checks the parameters and header fields of a request.
   *
   * @throws S3Error when one asks for such a feature
   */
  public static void refuse(
      Exchange exchange, Parameters parameters, Operation operation, Target target) {
    RequestFields fields = new RequestFields(exchange);
    refuseDemands(fields.names(), name -> fields.nonEmpty(name).isPresent());
    if (fields.inUrl(ObjectRoutes.SOURCE).isPresent()) {
      throw S3Error.notImplemented("?" + ObjectRoutes.SOURCE);
    }
    if (operation == Operation.DELETE_OBJECT
        && fields.header(FORCE).filter("true"::equalsIgnoreCase).isPresent()) {
      throw S3Error.notImplemented(FORCE + ". Delete the objects one by one");
    }
    String method = exchange.method();
    boolean isChange = !method.equals("GET") && !method.equals("HEAD");
    if (isChange && target.bucket().isEmpty()) {
      throw new S3Error(405, "MethodNotAllowed", Target.USE_PATH_STYLE);
    }
    for (String name : parameters.values().keySet()) {
      if (operation.isNamedBy(name)) {
        continue;
      }
      if (UNKNOWN.contains(name)
          || (!target.isObject() && UNKNOWN_OF_BUCKETS.contains(name))
          || (operation == Operation.LIST_PARTS && name.equals("part"))
          || (isChange && !WRITE_PARAMETERS.contains(name) && !Parameters.isPlain(name))) {
        throw S3Error.notImplemented("?" + name);
      }
      if (MISSING.containsKey(name)) {
        throw method.equals("GET")
            ? new S3Error(404, MISSING.get(name), "There is none.")
            : S3Error.notImplemented("?" + name);
      }
    }
    if (!VERSIONED.contains(operation)
        && Versions.parse(parameters.text(Versions.PARAMETER))
            .filter(id -> !id.isNull())
            .isPresent()) {
      throw S3Error.invalid("This operation takes no " + Versions.PARAMETER + ".");
    }
  }

  /**
   * Checks the fields of a request or a form.
   *
   * @param names in lower case
   * @param hasValue whether the field of this name is not empty
   */
  public static void refuseDemands(Iterable<String> names, Predicate<String> hasValue) {
    for (String name : names) {
      if (isDemand(name) && hasValue.test(name)) {
        throw S3Error.notImplemented(name);
      }
    }
  }

  private static boolean isDemand(String name) {
    for (String demand : DEMANDS) {
      if (name.startsWith(demand)) {
        return !name.equals(BUCKET_KEY);
      }
    }
    return false;
  }

  /** MinIO's administration looks like requests for objects of a bucket. */
  public static void refuseAdministration(Exchange exchange, Target target) {
    if (target.bucket().equals("minio")
        && target.object().matches("admin/v[0-9]+/.*")
        && exchange.header("User-Agent").orElse("").contains("madmin")) {
      throw S3Error.notImplemented(
          "mc admin. For a user, run kittenfs token create; POST /tokens also takes your own keys");
    }
  }
}
