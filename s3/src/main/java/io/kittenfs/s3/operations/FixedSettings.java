package io.kittenfs.s3.operations;

import io.kittenfs.http.Exchange;
import io.kittenfs.s3.body.CheckedBody;
import io.kittenfs.s3.protocol.Parameters;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Signer;
import io.kittenfs.s3.protocol.Xml;
import io.kittenfs.s3.protocol.XmlBody;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of a bucket that are always as in a new bucket of AWS. A request may read one, or
 * ask for what it is already.
 */
public final class FixedSettings {
  /** The document of a setting, with the texts of its elements. */
  private record Document(String root, Map<String, String> elements) {}

  /** By parameter. */
  private static final Map<String, Document> DOCUMENTS =
      Map.of(
          "accelerate", new Document("AccelerateConfiguration", Map.of()),
          "logging", new Document("BucketLoggingStatus", Map.of()),
          "notification", new Document("NotificationConfiguration", Map.of()),
          "requestPayment",
              new Document("RequestPaymentConfiguration", Map.of("Payer", "BucketOwner")));

  /** A new bucket has none of these, so they can be deleted. */
  private static final Set<String> ABSENT =
      Set.of("encryption", "ownershipControls", "publicAccessBlock", "replication", "website");

  private FixedSettings() {}

  static boolean isName(String parameter) {
    return DOCUMENTS.containsKey(parameter) || ABSENT.contains(parameter);
  }

  /** The setting of a request for a bucket, if {@link #answer} is for that request. */
  static Optional<String> of(String method, Parameters parameters) {
    List<String> names =
        parameters.values().keySet().stream().filter(FixedSettings::isName).toList();
    Set<String> allowed =
        switch (method) {
          case "GET", "PUT" -> DOCUMENTS.keySet();
          case "DELETE" -> ABSENT;
          default -> Set.of();
        };
    return names.size() == 1
        ? names.stream().filter(allowed::contains).findAny()
        : Optional.empty();
  }

  public static void answer(Exchange exchange, Signer signer) throws IOException {
    String name = of(exchange.method(), Parameters.of(exchange)).orElseThrow();
    if (ABSENT.contains(name)) {
      exchange.status(204);
      return;
    }
    Document fixed = DOCUMENTS.get(name);
    if (exchange.method().equals("GET")) {
      Xml answer = Xml.of(fixed.root());
      fixed.elements().forEach(answer::add);
      answer.write(exchange, 200);
      return;
    }
    XmlBody.Element wanted = XmlBody.tree(CheckedBody.document(exchange, signer), fixed.root());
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
    exchange.status(200);
  }
}
