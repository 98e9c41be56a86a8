package io.kittenfs.http;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.util.Arrays;

/**
 * Writes all JSON responses: UTF-8, with a newline at the end for terminals, in one line or, with
 * {@code ?pretty}, indented.
 */
public final class Json {
  private Json() {}

  /**
   * Answers with a JSON document.
   *
   * @param document what Jackson can write: maps, lists, records, text, numbers; times as text
   */
  public static void write(Exchange exchange, int status, Object document) throws IOException {
    write(exchange, status, "application/json", document);
  }

  /** Answers with a JSON document that is already written. */
  public static void writeBytes(Exchange exchange, int status, byte[] document) throws IOException {
    write(exchange, status, "application/json", layout(document, exchange.query()));
  }

  /**
   * Begins a response whose document is written piece by piece, so that it is never in memory as a
   * whole. Write records with {@code writePOJO}, and finish with {@link #end}.
   */
  public static JsonGenerator begin(Exchange exchange, int status) throws IOException {
    exchange.begin(status, "application/json");
    return WireJson.generator(exchange.output(), exchange.query().isPretty());
  }

  /** Writes a part that is JSON already, into a document from {@link #begin}. */
  public static void copy(JsonGenerator out, String json) throws IOException {
    WireJson.copy(out, json);
  }

  /** Ends a response that was written piece by piece. */
  public static void end(JsonGenerator out, Exchange exchange) throws IOException {
    out.close();
    exchange.output().write('\n');
  }

  static void write(Exchange exchange, int status, String contentType, Object document)
      throws IOException {
    write(exchange, status, contentType, bytes(document, exchange.query()));
  }

  private static void write(Exchange exchange, int status, String contentType, byte[] body)
      throws IOException {
    exchange.begin(status, contentType);
    exchange.header("Content-Length", Integer.toString(body.length));
    exchange.output().write(body);
  }

  /** A document as the JSON tree that would be sent. */
  public static JsonNode tree(Object document) {
    try {
      return WireJson.read(WireJson.write(document), JsonNode.class);
    } catch (IOException e) {
      throw new IllegalArgumentException("no JSON document", e);
    }
  }

  /** A document as it is sent in answer to a request with this query. */
  public static byte[] bytes(Object document, Query query) {
    return layout(WireJson.write(document), query);
  }

  private static byte[] layout(byte[] document, Query query) {
    byte[] laidOut = query.isPretty() ? WireJson.indented(document) : document;
    if (laidOut.length > 0 && laidOut[laidOut.length - 1] == '\n') {
      return laidOut;
    }
    byte[] line = Arrays.copyOf(laidOut, laidOut.length + 1);
    line[laidOut.length] = '\n';
    return line;
  }
}
