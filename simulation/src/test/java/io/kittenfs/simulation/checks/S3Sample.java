package io.kittenfs.simulation.checks;

import com.google.common.base.Preconditions;
import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import io.kittenfs.s3.Operation;
import java.time.Instant;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** A valid request for any operation in the table of S3. */
public record S3Sample(String method, String target, String body, Map<String, String> headers) {
  /**
   * What a sample is about.
   *
   * @param key with its bucket
   * @param version empty text for the present one
   * @param etag of the first part of the upload
   */
  public record Subject(String key, String version, String upload, String etag, Instant now) {
    public Subject(String key, Instant now) {
      this(key, "", "0".repeat(32), "none", now);
    }

    String bucket() {
      return key.substring(0, key.indexOf('/'));
    }
  }

  public static S3Sample of(Operation operation, Subject subject) {
    if (operation == Operation.UNSUPPORTED) {
      return new S3Sample("POST", "/" + subject.key() + "?select&select-type=2", "", Map.of());
    }
    String path =
        switch (operation.level()) {
          case SERVICE -> "/";
          case BUCKET -> "/" + subject.bucket();
          case OBJECT -> "/" + subject.key();
        };
    String version = subject.version().isEmpty() ? "" : "versionId=" + subject.version();
    String parameter = operation.parameter().replace("uploadId", "uploadId=" + subject.upload());
    return new S3Sample(
        operation.method(),
        path
            + query(
                operation.name().startsWith("UPLOAD_PART") ? "partNumber=1" : "",
                parameter,
                operation.takesVersion() ? version : ""),
        body(operation, subject),
        operation.name().contains("COPY")
            ? Map.of(
                "x-amz-copy-source", path + query(version), "x-amz-metadata-directive", "REPLACE")
            : Map.of());
  }

  private static String query(String... parameters) {
    StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    Stream.of(parameters).filter(it -> !it.isEmpty()).forEach(query::add);
    return query.toString();
  }

  private static String body(Operation operation, Subject subject) {
    return switch (operation) {
      case PUT_OBJECT, UPLOAD_PART -> "junk";
      case CREATE_BUCKET -> xml("CreateBucketConfiguration", "");
      case DELETE_OBJECTS ->
          xml(
              "Delete/Object",
              xml("Key", subject.key().substring(subject.bucket().length() + 1))
                  + xml("VersionId", subject.version()));
      case COMPLETE_MULTIPART_UPLOAD ->
          xml("CompleteMultipartUpload/Part", xml("PartNumber", 1) + xml("ETag", subject.etag()));
      case PUT_OBJECT_RETENTION ->
          xml(
              "Retention",
              xml("Mode", "GOVERNANCE") + xml("RetainUntilDate", subject.now().plusSeconds(5)));
      case PUT_OBJECT_LEGAL_HOLD -> xml("LegalHold/Status", "ON");
      case PUT_OBJECT_TAGGING, PUT_BUCKET_TAGGING ->
          xml("Tagging/TagSet/Tag", xml("Key", "a") + xml("Value", "b"));
      case PUT_OBJECT_ACL, PUT_BUCKET_ACL ->
          xml(
              "AccessControlPolicy/AccessControlList/Grant",
              xml("Grantee/ID", "kittenfs") + xml("Permission", "FULL_CONTROL"));
      case PUT_OBJECT_LOCK_CONFIGURATION ->
          xml("ObjectLockConfiguration/ObjectLockEnabled", "Enabled");
      case PUT_BUCKET_VERSIONING -> xml("VersioningConfiguration/Status", "Suspended");
      case PUT_BUCKET_LIFECYCLE ->
          xml(
              "LifecycleConfiguration/Rule",
              xml("Status", "Enabled")
                  + xml("Expiration/Days", 1)
                  + xml("NoncurrentVersionExpiration/NoncurrentDays", 1));
      case PUT_BUCKET_CORS ->
          xml(
              "CORSConfiguration/CORSRule",
              xml("AllowedOrigin", "*") + xml("AllowedMethod", "GET"));
      case PUT_PUBLIC_ACCESS_BLOCK -> xml("PublicAccessBlockConfiguration/BlockPublicAcls", true);
      case PUT_BUCKET_POLICY -> "{\"Statement\": []}";
      case PUT_BUCKET_ENCRYPTION ->
          xml(
              "ServerSideEncryptionConfiguration/Rule/ApplyServerSideEncryptionByDefault/SSEAlgorithm",
              "AES256");
      case PUT_BUCKET_ACCELERATE_CONFIGURATION -> xml("AccelerateConfiguration", "");
      case PUT_BUCKET_LOGGING -> xml("BucketLoggingStatus", "");
      case PUT_BUCKET_NOTIFICATION -> xml("NotificationConfiguration", "");
      case PUT_BUCKET_REQUEST_PAYMENT -> xml("RequestPaymentConfiguration/Payer", "BucketOwner");
      case COPY_OBJECT, UPLOAD_PART_COPY, CREATE_MULTIPART_UPLOAD -> "";
      default -> {
        Preconditions.checkState(
            !operation.method().startsWith("P"), "%s needs a body here", operation);
        yield "";
      }
    };
  }

  /** Elements within each other, such as {@code Delete/Object}. */
  private static String xml(String path, Object content) {
    String xml = String.valueOf(content);
    for (String name : Lists.reverse(Splitter.on('/').splitToList(path))) {
      xml = "<%1$s>%2$s</%1$s>".formatted(name, xml);
    }
    return xml;
  }

  /** Its headers and further ones, each as a line. */
  public String[] headerLines(String... more) {
    return Stream.concat(
            headers.entrySet().stream().map(it -> it.getKey() + ": " + it.getValue()),
            Stream.of(more))
        .toArray(String[]::new);
  }
}
