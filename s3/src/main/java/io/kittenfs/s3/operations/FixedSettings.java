package io.kittenfs.s3.operations;

import com.google.common.collect.Sets;
import io.kittenfs.s3.body.CheckedBody;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.S3Request;
import io.kittenfs.s3.protocol.Target;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.s3.protocol.XmlBody;
import java.io.IOException;
import java.util.Map;

/**
 * The settings of a bucket that always have the defaults of a new bucket at AWS. A request may read
 * such a setting, or set it to the value that it already has.
 */
public final class FixedSettings {
  /** The document of a setting, with the texts of its elements. */
  private record Document(String root, Map<String, String> elements) {}

  /** The documents of the settings, by query parameter. */
  private static final Map<String, Document> DOCUMENTS =
      Map.of(
          "accelerate", new Document("AccelerateConfiguration", Map.of()),
          "logging", new Document("BucketLoggingStatus", Map.of()),
          "requestPayment",
              new Document("RequestPaymentConfiguration", Map.of("Payer", "BucketOwner")));

  /**
   * The settings that no bucket has, each with the error code for reading it. Deleting them
   * succeeds.
   */
  private static final Map<String, String> NOT_FOUND_CODES =
      Map.of(
          "encryption",
          "ServerSideEncryptionConfigurationNotFoundError",
          "ownershipControls",
          "OwnershipControlsNotFoundError",
          "replication",
          "ReplicationConfigurationNotFoundError",
          "website",
          "NoSuchWebsiteConfiguration");

  private FixedSettings() {}

  public static void location(S3Request request, Target bucket) throws IOException {
    Xml.of("LocationConstraint").write(request, 200);
  }

  public static void answer(S3Request request, Target bucket) throws IOException {
    String name =
        Sets.union(DOCUMENTS.keySet(), NOT_FOUND_CODES.keySet()).stream()
            .filter(request.parameters()::has)
            .findAny()
            .orElseThrow();
    if (NOT_FOUND_CODES.containsKey(name)) {
      if (!request.isChange()) {
        throw new S3Error(404, NOT_FOUND_CODES.get(name), "There is none.");
      }
      request.status(204);
      return;
    }
    Document fixed = DOCUMENTS.get(name);
    if (request.method().equals("GET")) {
      Xml answer = Xml.of(fixed.root());
      fixed.elements().forEach(answer::add);
      answer.write(request, 200);
      return;
    }
    XmlBody.Element wanted = XmlBody.tree(CheckedBody.readDocument(request), fixed.root());
    if (!wanted.text().isBlank()) {
      throw XmlBody.malformed();
    }
    for (XmlBody.Element element : wanted.children()) {
      String text = element.text().strip();
      boolean isOff = element.name().equals("Status") && text.equals("Suspended");
      if (!isOff && !text.equals(fixed.elements().get(element.name()))) {
        throw S3Error.notImplemented("?" + name + " with this " + element.name());
      }
    }
    request.status(200);
  }
}
