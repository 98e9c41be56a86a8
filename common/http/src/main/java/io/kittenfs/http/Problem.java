package io.kittenfs.http;

import com.google.common.base.Splitter;
import com.google.common.escape.Escaper;
import com.google.common.html.HtmlEscapers;
import com.google.common.xml.XmlEscapers;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.NotLeaderException;
import io.kittenfs.error.NotOwnerException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.error.UnsatisfiableRangeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpStatus;

/**
 * The response to a request that fails: {@code application/problem+json} (RFC 9457). Immutable.
 *
 * @param status the HTTP status
 * @param detail what was wrong and what to do about it
 * @param members further members of the document
 * @param headers further header fields of the response
 */
public record Problem(
    int status, String detail, Map<String, Object> members, Map<String, String> headers) {
  private static final String CONTENT_TYPE = "application/problem+json";

  /** Copies the maps. */
  public Problem {
    members = Map.copyOf(members);
    headers = Map.copyOf(headers);
  }

  /** The problem of this code. */
  public static Problem of(ErrorCode code, String detail) {
    Problem problem = ofStatus(code.status(), detail);
    return switch (code.status()) {
      case 503 -> problem.withHeader("Retry-After", "1");
      // Basic alone: with Bearer in the same field, Chromium does not ask its user for a password.
      case 401 -> problem.withHeader("WWW-Authenticate", "Basic realm=\"KittenFS\"");
      default -> problem;
    };
  }

  /** The problem for an exception. */
  public static Problem of(KittenException failure) {
    Problem problem = of(failure.code(), failure.getMessage());
    if (failure.code().reason().isPresent()) {
      problem = problem.with("reason", failure.code().reason().get());
    }
    if (failure instanceof PreconditionFailedException precondition
        && precondition.currentEtag().isPresent()) {
      String etag = precondition.currentEtag().get();
      return problem.withHeader("ETag", etag).with("etag", etag);
    }
    if (failure instanceof UnsatisfiableRangeException range) {
      return problem.withHeader("Content-Range", "bytes */" + range.valueSize());
    }
    if (failure instanceof NotOwnerException elsewhere) {
      return problem.with("slot", elsewhere.slot()).with("epoch", elsewhere.epoch());
    }
    if (failure instanceof NotLeaderException follower) {
      Problem told = problem.with("group", follower.group()).with("term", follower.term());
      return follower.leader().isPresent()
          ? told.with("leader", follower.leader().getAsInt())
          : told;
    }
    return problem;
  }

  /** A problem found by the HTTP server itself, with the status that it chose. */
  public static Problem ofStatus(int status, String detail) {
    return new Problem(status, detail, Map.of(), Map.of());
  }

  /**
   * The problem for a method that the route does not have.
   *
   * @param allowed the methods that it has, separated by commas
   */
  public static Problem methodNotAllowed(String method, String allowed) {
    List<String> methods = Splitter.on(',').trimResults().splitToList(allowed);
    String detail = "This route accepts only " + allowed + ".";
    if (method.equals("POST") && methods.contains("PUT")) {
      detail += " curl sends a POST for -d and -F: add -X PUT, or use -T FILE.";
    } else if (!methods.contains("GET")) {
      detail += " Use curl -X " + methods.get(0) + ".";
    }
    return of(ErrorCode.METHOD_NOT_ALLOWED, detail).withHeader("Allow", allowed);
  }

  /** This problem with one more member; the value is what Jackson can write. */
  public Problem with(String name, Object value) {
    Map<String, Object> more = new LinkedHashMap<>(members);
    more.put(name, value);
    return new Problem(status, detail, more, headers);
  }

  /** This problem with one more header field on its response. */
  public Problem withHeader(String name, String value) {
    Map<String, String> more = new LinkedHashMap<>(headers);
    more.put(name, value);
    return new Problem(status, detail, members, more);
  }

  /** Answers with this problem. */
  public void write(Exchange exchange) throws IOException {
    noteIn(exchange.notes(), exchange.isForS3());
    headers.forEach(exchange::header);
    if (exchange.isForS3()) {
      byte[] document = forS3(exchange.requestId(), exchange::header);
      exchange.status(status);
      if (!exchange.method().equals("HEAD")) {
        exchange.output().write(document);
      }
      return;
    }
    if (isForVisitorOfLink(exchange)) {
      exchange.begin(status, "text/html; charset=utf-8");
      exchange.header("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'");
      String page = pageForVisitor();
      exchange.output().write(page.getBytes(StandardCharsets.UTF_8));
      return;
    }
    if (status == 401 && exchange.header("Kitten-Console").isPresent()) {
      // The console has a login page; for Basic, the browser would open its password box.
      exchange.header("WWW-Authenticate", "Bearer realm=\"KittenFS\"");
    }
    Json.write(exchange, status, contentTypeFor(exchange), document(exchange.requestId()));
  }

  /**
   * Maven 3.10 treats every problem document as a failed transfer. It recognises a missing file,
   * such as the metadata before a first deployment, only by a 404 of another type.
   */
  private String contentTypeFor(Exchange exchange) {
    return status == 404 && exchange.header("User-Agent").orElse("").startsWith("Apache-Maven/")
        ? "application/json"
        : CONTENT_TYPE;
  }

  /** Notes this problem for the access log. */
  public void noteIn(RequestNotes notes, boolean isForS3) {
    notes.noteRefusal(isForS3 ? s3Code() : null, detail);
  }

  /** Whether somebody has opened a link in a browser. Only browsers ask for XHTML. */
  private boolean isForVisitorOfLink(Exchange exchange) {
    return (status == 403 || status == 404)
        && exchange.method().equals("GET")
        && exchange.header("Accept").orElse("").contains("application/xhtml+xml")
        && Stream.of("&until=", "&signature=").anyMatch(exchange.query().raw()::contains);
  }

  /**
   * Returns this problem as an error document of S3, for a request that fails outside the S3 route.
   *
   * @param fields receives the header fields of the response
   */
  public byte[] forS3(String requestId, BiConsumer<String, String> fields) {
    Escaper xml = XmlEscapers.xmlContentEscaper();
    byte[] document =
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<Error><Code>%s</Code><Message>%s</Message><RequestId>%s</RequestId></Error>"
            .formatted(s3Code(), xml.escape(detail), xml.escape(requestId))
            .getBytes(StandardCharsets.UTF_8);
    fields.accept("Content-Type", "application/xml");
    fields.accept("Content-Length", Integer.toString(document.length));
    fields.accept("x-amz-request-id", requestId);
    // MinIO's clients read the code of a HEAD, which gets no body, from this field.
    fields.accept("x-minio-error-code", s3Code());
    return document;
  }

  private String s3Code() {
    return switch (status) {
      case 401, 403 -> "AccessDenied";
      case 405 -> "MethodNotAllowed";
      case 408 -> "RequestTimeout";
      case 413 -> "EntityTooLarge";
      case 501 -> "NotImplemented";
      case 503 -> "SlowDown";
      default -> status < 500 ? "InvalidRequest" : "InternalError";
    };
  }

  /** The type of the document. */
  public static String contentType() {
    return CONTENT_TYPE;
  }

  /**
   * The document's members, in a readable order.
   *
   * @param requestId by which its request is found in logs
   */
  public Map<String, Object> document(String requestId) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("title", HttpStatus.getMessage(status));
    document.put("status", status);
    document.put("detail", detail);
    document.putAll(members);
    document.put("request_id", requestId);
    return document;
  }

  private String pageForVisitor() {
    return """
    <!doctype html>
    <html lang="en">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>This link cannot be opened</title>
    <style>
    :root { color-scheme: light dark; background: Canvas; }
    body { font: 18px/1.5 system-ui, sans-serif; max-width: 30em; margin: 14vh auto 0; }
    main { padding: 1em; overflow-wrap: anywhere; }
    h1 { font-size: 1.5em; line-height: 1.25; }
    </style>
    <main>
    <h1>This link cannot be opened</h1>
    <p>%s</p>
    </main>
    """
        .formatted(HtmlEscapers.htmlEscaper().escape(detail));
  }
}
