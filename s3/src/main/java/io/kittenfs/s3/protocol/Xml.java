package io.kittenfs.s3.protocol;

import com.google.common.base.CharMatcher;
import com.google.common.escape.Escaper;
import com.google.common.escape.Escapers;
import io.kittenfs.http.Exchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;
import java.util.stream.IntStream;

/** Writes a document of elements and texts. Used by one thread. */
public final class Xml {
  private static final String NAMESPACE = "http://s3.amazonaws.com/doc/2006-03-01/";
  private static final String SCHEMA = "http://www.w3.org/2001/XMLSchema-instance";

  /**
   * Characters that are written as character references. Parsers would change literal line ends,
   * and replacing a character would name another key.
   */
  private static final CharMatcher UNPRINTABLE =
      CharMatcher.inRange('\0', '\037').or(CharMatcher.inRange((char) 0xfffe, (char) 0xffff));

  private static final Escaper ESCAPER = escaper();

  /** Clients expect exactly three digits after the seconds. */
  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

  static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

  private final StringBuilder text = new StringBuilder();
  private final String root;

  private Xml(String root, String attributes) {
    this.root = root;
    text.append('<').append(root).append(attributes).append('>');
  }

  private static Escaper escaper() {
    Escapers.Builder escapes =
        Escapers.builder()
            .addEscape('&', "&amp;")
            .addEscape('<', "&lt;")
            .addEscape('>', "&gt;")
            .addEscape('"', "&quot;")
            .addEscape('\'', "&apos;");
    IntStream.rangeClosed(0, Character.MAX_VALUE)
        .filter(c -> UNPRINTABLE.matches((char) c))
        .forEach(c -> escapes.addEscape((char) c, "&#x%X;".formatted(c)));
    return escapes.build();
  }

  /** A document of S3. */
  public static Xml of(String root) {
    return of(root, NAMESPACE);
  }

  /** A document of another service. */
  public static Xml of(String root, String namespace) {
    return new Xml(root, " xmlns=\"" + namespace + "\"");
  }

  /** A refusal, which is in no namespace. */
  static Xml ofError(S3Error error, String requestId) {
    return new Xml("Error", "")
        .add("Code", error.code())
        .addPrintable("Message", error.getMessage())
        .add("RequestId", requestId);
  }

  public Xml begin(String element) {
    text.append('<').append(element).append('>');
    return this;
  }

  /** Begins an element of a type. */
  public Xml begin(String element, String type) {
    return begin(element + " xmlns:xsi=\"" + SCHEMA + "\" xsi:type=\"" + type + "\"");
  }

  public Xml end(String element) {
    text.append("</").append(element).append('>');
    return this;
  }

  /** An element with a text. */
  public Xml add(String element, Object value) {
    begin(element);
    text.append(
        ESCAPER.escape(value instanceof Instant time ? TIME.format(time) : value.toString()));
    return end(element);
  }

  /**
   * Adds an element with unprintable characters replaced, so that every parser can read it. Adds
   * nothing for empty text.
   */
  Xml addPrintable(String element, String value) {
    return value.isEmpty() ? this : add(element, UNPRINTABLE.replaceFrom(value, '?'));
  }

  /** The document without its declaration. */
  public String element() {
    return end(root).text.toString();
  }

  /** Answers a request with the document. */
  public void write(Exchange exchange, int status) throws IOException {
    byte[] document = (DECLARATION + element()).getBytes(StandardCharsets.UTF_8);
    exchange.status(status);
    exchange.header("Content-Type", "application/xml");
    exchange.header("Content-Length", Integer.toString(document.length));
    if (!exchange.method().equals("HEAD")) {
      exchange.output().write(document);
    }
  }
}
