package io.kittenfs.s3;

import com.google.common.escape.Escaper;
import com.google.common.xml.XmlEscapers;
import io.kittenfs.http.Exchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Writes a document of elements and texts. Used by one thread. */
final class Xml {
  private static final String NAMESPACE = "http://s3.amazonaws.com/doc/2006-03-01/";
  private static final String SCHEMA = "http://www.w3.org/2001/XMLSchema-instance";

  /** Keeps line ends, which readers would change. */
  private static final Escaper ESCAPER = XmlEscapers.xmlAttributeEscaper();

  static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

  private final StringBuilder text = new StringBuilder();
  private final String root;

  private Xml(String root, String attributes) {
    this.root = root;
    text.append('<').append(root).append(attributes).append('>');
  }

  /** A document of S3. */
  static Xml of(String root) {
    return new Xml(root, " xmlns=\"" + NAMESPACE + "\"");
  }

  /** A refusal, which is in no namespace. */
  static Xml ofError(S3Error error, String requestId) {
    return new Xml("Error", "")
        .add("Code", error.code())
        .add("Message", error.getMessage())
        .add("RequestId", requestId);
  }

  Xml begin(String element) {
    text.append('<').append(element).append('>');
    return this;
  }

  /** Begins an element of a type. */
  Xml begin(String element, String type) {
    return begin(element + " xmlns:xsi=\"" + SCHEMA + "\" xsi:type=\"" + type + "\"");
  }

  Xml end(String element) {
    text.append("</").append(element).append('>');
    return this;
  }

  /** An element with a text. */
  Xml add(String element, Object value) {
    begin(element);
    text.append(ESCAPER.escape(value.toString()));
    return end(element);
  }

  /** The document without its declaration. */
  String element() {
    return end(root).text.toString();
  }

  /** Answers a request with the document. */
  void write(Exchange exchange, int status) throws IOException {
    byte[] document = (DECLARATION + element()).getBytes(StandardCharsets.UTF_8);
    exchange.status(status);
    exchange.header("Content-Type", "application/xml");
    exchange.header("Content-Length", Integer.toString(document.length));
    if (!exchange.method().equals("HEAD")) {
      exchange.output().write(document);
    }
  }
}
