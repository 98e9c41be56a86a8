package io.kittenfs.s3.operations;

import com.google.common.base.Splitter;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.model.VersionId;
import io.kittenfs.s3.body.CheckedBody;
import io.kittenfs.s3.protocol.RequestFields;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.S3Request;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.s3.protocol.XmlBody;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes an object or a bucket: attributes and ACL. Each ACL is {@code private}. Safe for use by
 * many threads.
 */
public final class Descriptions {

  private static final String FULL_CONTROL = "FULL_CONTROL";

  private final ClusterKeys keys;
  private final Buckets buckets;
  private final S3Settings settings;

  public Descriptions(ClusterKeys keys, Buckets buckets, S3Settings settings) {
    this.buckets = buckets;
    this.settings = settings;
    this.keys = keys;
  }

  public void acl(S3Request request, Target target) throws IOException {
    if (target.isObject()) {
      var _ = requireExistingObject(request, target);
    }
    if (request.method().equals("PUT")) {
      requirePrivate(request);
      request.status(200);
    } else {
      acl().write(request, 200);
    }
  }

  private static Xml acl() {
    return Listings.addOwner(Xml.of("AccessControlPolicy"))
        .begin("AccessControlList")
        .begin("Grant")
        .begin("Grantee", "CanonicalUser")
        // After a copy, s3cmd sends this ACL back with only the last of Type and ID.
        .add("Type", "CanonicalUser")
        .add("ID", Listings.OWNER_NAME)
        .add("DisplayName", Listings.OWNER_NAME)
        .end("Grantee")
        .add("Permission", FULL_CONTROL)
        .end("Grant")
        .end("AccessControlList");
  }

  /**
   * Refuses a request that sets any ACL but {@code private}, which all buckets and objects have.
   * The request may give that name, or the document that a GET returns.
   */
  private void requirePrivate(S3Request request) throws IOException {
    RequestFields fields = request.fields();
    Optional<String> name = fields.nonEmpty("x-amz-acl");
    boolean isPrivate;
    if (fields.names().stream()
        .anyMatch(it -> it.startsWith("x-amz-grant-") && fields.nonEmpty(it).isPresent())) {
      isPrivate = false;
    } else if (name.isPresent() || request.contentLength() <= 0) {
      isPrivate = name.orElse("").equals("private");
    } else {
      isPrivate =
          XmlBody.tree(CheckedBody.readDocument(request))
              .list("Grant", List.of("Permission", "ID"), 100)
              .equals(List.of(Map.of("Permission", FULL_CONTROL, "ID", Listings.OWNER_NAME)));
    }
    if (!isPrivate) {
      String message =
          "The only ACL is private. Give access with a token, a signed URL or a bucket policy.";
      // The error code is that of MinIO or of AWS, because applications catch the code of the
      // server for which they were set up.
      throw settings.likeMinio()
          ? new S3Error(501, "NotImplemented", message)
          : new S3Error(400, "AccessControlListNotSupported", message);
    }
  }

  public void attributes(S3Request request, Target target) throws IOException {
    List<String> wanted =
        Splitter.on(',')
            .trimResults()
            .splitToList(String.join(",", request.headers("x-amz-object-attributes")));
    Xml answer = Xml.of("GetObjectAttributesResponse");
    ValueInfo value = requireExistingObject(request, target);
    request.header("Last-Modified", Conditions.httpDate(value.modified()));
    if (wanted.contains("ETag")) {
      answer.add("ETag", ObjectFields.etag(value.validators()).replace("\"", ""));
    }
    if (wanted.contains("Checksum")) {
      answer.begin("Checksum");
      StoredChecksum.allOf(value).forEach(sum -> sum.addTo(answer));
      answer.end("Checksum");
    }
    if (wanted.contains("ObjectParts") && ObjectFields.isOnePart(value)) {
      answer.begin("ObjectParts").add("PartsCount", 1).begin("Part").add("PartNumber", 1);
      answer.add("Size", value.size()).end("Part").end("ObjectParts");
    }
    if (wanted.contains("StorageClass")) {
      answer.add("StorageClass", "STANDARD");
    }
    if (wanted.contains("ObjectSize")) {
      answer.add("ObjectSize", value.size());
    }
    answer.write(request, 200);
  }

  private ValueInfo requireExistingObject(S3Request request, Target target) {
    Optional<VersionId> id = Versions.requestedVersion(request);
    ValueInfo value =
        keys.forRequest(request.requestId())
            .head(target.key(), ReadOptions.NONE.withSource(Versions.source(id)))
            .map(found -> Versions.requireValue(found, id))
            .orElseThrow(() -> buckets.noSuchKeyOrVersion(target, id));
    Versions.setVersionHeaders(request, value, buckets.hasVersions(target));
    return value;
  }
}
