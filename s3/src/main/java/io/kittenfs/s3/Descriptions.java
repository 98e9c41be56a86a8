package io.kittenfs.s3;

import com.google.common.base.Splitter;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.ValueInfo;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes an object or a bucket: attributes, tags and ACL. There are no tags, and each ACL is
 * {@code private}, since only tokens give access. Safe for use by many threads.
 */
final class Descriptions {
  private static final String ACL = "acl";
  private static final String ALL_RIGHTS = "FULL_CONTROL";

  private final ClusterKeys keys;

  Descriptions(ClusterKeys keys) {
    this.keys = keys;
  }

  /** Whether a request is for this class. */
  static boolean areAskedFor(String method, Parameters parameters, Target target) {
    return parameters.has(ACL)
        ? method.equals("GET") || method.equals("PUT")
        : method.equals("GET")
            && target.isObject()
            && (parameters.has("attributes") || parameters.has("tagging"));
  }

  void answer(Exchange exchange, Signer signer, Target target) throws IOException {
    Parameters parameters = Parameters.of(exchange);
    if (parameters.has(ACL)) {
      if (target.isObject()) {
        ValueInfo unused = existing(exchange, target);
      }
      if (exchange.method().equals("PUT")) {
        requirePrivate(exchange, signer);
        exchange.status(200);
      } else {
        acl().write(exchange, 200);
      }
    } else if (parameters.has("attributes")) {
      attributes(exchange, target);
    } else {
      // Clients ask before they copy.
      Xml.of("Tagging").begin("TagSet").end("TagSet").write(exchange, 200);
    }
  }

  private static Xml acl() {
    return Listings.addOwner(Xml.of("AccessControlPolicy"))
        .begin("AccessControlList")
        .begin("Grant")
        .begin("Grantee", "CanonicalUser")
        .add("ID", Listings.OWNER)
        .add("DisplayName", Listings.OWNER)
        .end("Grantee")
        .add("Permission", ALL_RIGHTS)
        .end("Grant")
        .end("AccessControlList");
  }

  /** Accepts the ACL that everything has, by its name or as the document that a GET returns. */
  private static void requirePrivate(Exchange exchange, Signer signer) throws IOException {
    Optional<String> name = exchange.header("x-amz-acl");
    boolean isPrivate;
    if (name.isPresent() || exchange.contentLength() <= 0) {
      isPrivate = name.orElse("").equals("private");
    } else {
      isPrivate =
          XmlBody.read(
                  CheckedBody.document(exchange, signer), "Grant", List.of("Permission", "ID"), 100)
              .equals(List.of(Map.of("Permission", ALL_RIGHTS, "ID", Listings.OWNER)));
    }
    if (!isPrivate) {
      // What AWS answers for a bucket with default settings.
      throw new S3Error(
          400,
          "AccessControlListNotSupported",
          "The only ACL is private. Give access with a token or a signed URL.");
    }
  }

  private void attributes(Exchange exchange, Target target) throws IOException {
    List<String> wanted =
        Splitter.on(',')
            .trimResults()
            .splitToList(String.join(",", exchange.headers("x-amz-object-attributes")));
    Xml answer = Xml.of("GetObjectAttributesResponse");
    ValueInfo value = existing(exchange, target);
    exchange.header("Last-Modified", Conditions.httpDate(value.modified()));
    if (wanted.contains("ETag")) {
      answer.add("ETag", ObjectFields.etag(value.validators()).replace("\"", ""));
    }
    if (wanted.contains("Checksum")) {
      ObjectFields.sha256(value)
          .ifPresent(it -> answer.begin("Checksum").add("ChecksumSHA256", it).end("Checksum"));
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
    answer.write(exchange, 200);
  }

  private ValueInfo existing(Exchange exchange, Target target) {
    return keys.forRequest(exchange.requestId()).head(target.key()).orElseThrow(S3Error::noSuchKey);
  }
}
