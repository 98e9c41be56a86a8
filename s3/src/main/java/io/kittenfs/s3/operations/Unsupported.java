package io.kittenfs.s3.operations;

import io.kittenfs.s3.protocol.Parameters;
import io.kittenfs.s3.protocol.RequestFields;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.S3Request;
import io.kittenfs.s3.protocol.Target;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Refuses requests for features of S3 that KittenFS lacks, and that it must not just ignore. */
public final class Unsupported {
  /** Parameters that ask for operations that KittenFS lacks. */
  private static final Set<String> UNSUPPORTED_PARAMETERS =
      Set.of(
          "analytics",
          "annotation",
          "intelligent-tiering",
          "inventory",
          "lambdaArn",
          "metrics",
          "policyStatus",
          "replication-check",
          "replication-metrics",
          "replication-reset-status",
          "restore",
          "select",
          "torrent");

  /** Parameters that select some operations, and that all other reads ignore. */
  private static final Set<String> IGNORED_BY_READS =
      Set.of("attributes", "delete", "location", "uploadId", "uploads", "versioning", "versions");

  /**
   * Parameters that ask for unsupported operations only on a bucket. A link to an object may use
   * these names for its own purposes.
   */
  private static final Set<String> UNSUPPORTED_BUCKET_PARAMETERS =
      Set.of("abac", "default-storage-class", "metadataConfiguration", "metadataTable", "session");

  /**
   * The prefixes of header fields that ask for an unsupported feature on which the client would
   * rely.
   */
  private static final List<String> UNSUPPORTED_HEADER_PREFIXES =
      List.of(
          Encryption.HEADER + "-",
          "x-amz-copy-source-server-side-encryption",
          "x-amz-object-lock-event-",
          "x-amz-write-offset-bytes",
          "x-amz-meta-snowball-auto-extract",
          "x-minio-extract",
          "x-minio-fanout-list");

  /** A header that is accepted despite its prefix, because by itself it asks for no encryption. */
  private static final String BUCKET_KEY_HEADER = "x-amz-server-side-encryption-bucket-key-enabled";

  /** The parameters that a request may have if it changes something. */
  private static final Set<String> WRITE_PARAMETERS =
      Set.of("delete", "partNumber", "uploadId", "uploads", "versionId");

  private Unsupported() {}

  /**
   * Whether an extra parameter asks for another operation or feature, so that the request must be
   * refused.
   *
   * @param operationParameters the parameters of all supported operations
   */
  public static boolean isUnsupportedParameter(
      String parameter, Set<String> operationParameters, S3Request request, Target target) {
    if (request.isChange()) {
      return !WRITE_PARAMETERS.contains(parameter) && !Parameters.isNeutralToOperation(parameter);
    }
    return UNSUPPORTED_PARAMETERS.contains(parameter)
        || (!target.isObject() && UNSUPPORTED_BUCKET_PARAMETERS.contains(parameter))
        || (operationParameters.contains(parameter) && !IGNORED_BY_READS.contains(parameter));
  }

  /**
   * Refuses a request whose header fields ask for an unsupported feature that must not be ignored.
   */
  public static void refuseFields(S3Request request) {
    RequestFields fields = request.fields();
    refuseUnsupportedFields(fields.names(), fields::nonEmpty);
    if (fields.inUrl(ObjectRoutes.COPY_SOURCE_HEADER).isPresent()) {
      throw S3Error.notImplemented("?" + ObjectRoutes.COPY_SOURCE_HEADER);
    }
  }

  /**
   * Checks the fields of a request or a form.
   *
   * @param names in lower case
   * @param values by name; an empty one and {@code false} ask for nothing
   */
  public static void refuseUnsupportedFields(
      Iterable<String> names, Function<String, Optional<String>> values) {
    for (String name : names) {
      if (isUnsupportedHeader(name)
          && values
              .apply(name)
              .filter(value -> !value.isBlank() && !value.strip().equalsIgnoreCase("false"))
              .isPresent()) {
        throw S3Error.notImplemented(name);
      }
    }
  }

  private static boolean isUnsupportedHeader(String name) {
    for (String demand : UNSUPPORTED_HEADER_PREFIXES) {
      if (name.startsWith(demand)) {
        return !name.equals(BUCKET_KEY_HEADER);
      }
    }
    return false;
  }
}
