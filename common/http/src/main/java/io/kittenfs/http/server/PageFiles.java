package io.kittenfs.http.server;

import com.google.common.hash.Hashing;
import com.google.common.io.Resources;
import io.kittenfs.access.http.Access;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Serves the static files of a web page from the jar. They contain no data of the cluster, so they
 * need no token. Their Content-Security-Policy lets browsers run only scripts from this node.
 */
public final class PageFiles {
  private static final String INDEX = "index.html";

  private static final Map<String, String> CONTENT_TYPES_BY_EXTENSION =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml");

  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
          + " media-src 'self'; frame-src 'self';"
          + " connect-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'";

  private final String path;
  private final String folder;
  private final Map<String, String> libraryPathsByName;

  private PageFiles(String path, String folder, Map<String, String> libraryPathsByName) {
    this.path = path;
    this.folder = folder;
    this.libraryPathsByName = libraryPathsByName;
  }

  /**
   * Adds the files at a path, which itself is {@code index.html}.
   *
   * @param folder in the jar
   * @param libraries the paths in the jar of further files, by their names
   */
  public static void addTo(
      Routes routes, String path, String folder, Map<String, String> libraries) {
    PageFiles files = new PageFiles(path, folder, libraries);
    routes
        .openTo(Access.EVERYBODY)
        .get(path, exchange -> files.answer(exchange, INDEX))
        .get(path + "/", exchange -> files.answer(exchange, INDEX))
        .get(path + "/{file}", exchange -> files.answer(exchange, exchange.pathParameter("file")));
  }

  private void answer(Exchange exchange, String name) throws IOException {
    String type = CONTENT_TYPES_BY_EXTENSION.get(name.substring(name.lastIndexOf('.') + 1));
    if (type == null || !name.matches("[a-z-]+\\.[a-z]+")) {
      throw missing();
    }
    byte[] content = exchange.rawPath().equals(path) ? fixRelativeLinks(read(name)) : read(name);
    String etag = '"' + Hashing.sha256().hashBytes(content).toString().substring(0, 16) + '"';
    exchange.header("ETag", etag);
    exchange.header("Cache-Control", "no-cache");
    exchange.header("X-Content-Type-Options", "nosniff");
    exchange.header("Content-Security-Policy", CONTENT_SECURITY_POLICY);
    if (exchange.header("If-None-Match").filter(etag::equals).isPresent()) {
      exchange.status(304);
      return;
    }
    exchange.status(200);
    exchange.header("Content-Type", type);
    exchange.header("Content-Length", Integer.toString(content.length));
    exchange.output().write(content);
  }

  /** Fixes the relative links of a page whose URL has no final slash. */
  private byte[] fixRelativeLinks(byte[] page) {
    return new String(page, StandardCharsets.UTF_8)
        .replace("=\"./", "=\"." + path + "/")
        .getBytes(StandardCharsets.UTF_8);
  }

  private byte[] read(String name) throws IOException {
    try {
      return Resources.toByteArray(
          Resources.getResource(libraryPathsByName.getOrDefault(name, folder + "/" + name)));
    } catch (IllegalArgumentException e) {
      throw missing();
    }
  }

  private KittenException missing() {
    return new KittenException(
        ErrorCode.NOT_FOUND, "There is no such file. The page is at " + path + ".");
  }
}
