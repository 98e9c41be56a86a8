package io.kittenfs.master.routes;

import com.google.common.html.HtmlEscapers;
import com.google.common.io.Resources;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.request.MediaTypes;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;

/**
 * Shows the pages of {@code docs/} from the jar, so that the console links to the manual of its own
 * version.
 */
final class Manual {

  private Manual() {}

  /** Answers with the page or the file that {@code ?page=} names, or with the table of contents. */
  static void answer(Exchange exchange) throws IOException {
    String page = exchange.query().get("page").orElse("README.md");
    URL file =
        find(page)
            .orElseThrow(() ->
                new KittenException(
                    ErrorCode.NOT_FOUND,
                    "The manual has no such page. Its contents are at /ui/manual."));
    if (page.endsWith(".md")) {
      show(exchange, page, Resources.toString(file, StandardCharsets.UTF_8));
    } else {
      exchange.begin(200, MediaTypes.BYTES);
      exchange.header(
          "Content-Disposition",
          "attachment; filename=" + page.substring(page.lastIndexOf('/') + 1));
      Resources.copy(file, exchange.output());
    }
  }

  private static void show(Exchange exchange, String page, String markdown) throws IOException {
    List<Extension> extensions = List.of(TablesExtension.create(), HeadingAnchorExtension.create());
    Node document = Parser.builder().extensions(extensions).build().parse(markdown);
    String title = TextContentRenderer.builder().build().render(document.getFirstChild());
    String html =
        HtmlRenderer.builder()
            .extensions(extensions)
            .attributeProviderFactory(context ->
                (node, tag, attributes) ->
                    attributes.computeIfPresent(
                        "href", (name, link) -> resolveLink(page, link).orElse(null)))
            .build()
            .render(document)
            // A screen reader would announce an empty header for each cell of its column.
            .replace("<th></th>", "<td></td>");
    exchange.begin(200, "text/html; charset=utf-8");
    exchange.header(
        "Content-Security-Policy", "default-src 'none'; style-src 'self'; img-src 'self'");
    exchange.output().write(document(title, html).getBytes(StandardCharsets.UTF_8));
  }

  private static Optional<URL> find(String page) {
    return Optional.of(page)
        .filter(name -> name.matches("([a-z]+/)?[\\w-]+\\.(md|yaml|json)"))
        .map(name -> Manual.class.getResource("/io/kittenfs/console/manual/" + name));
  }

  /**
   * The target of a link in the console; empty if it points to a file that is only in the
   * repository.
   */
  private static Optional<String> resolveLink(String page, String link) {
    URI target = URI.create(page).resolve(link);
    return target.isAbsolute()
        ? Optional.of(link)
        : find(target.getPath()).map(found -> "?page=" + target);
  }

  private static String document(String title, String html) {
    return """
    <!doctype html>
    <html lang="en">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>%s · KittenFS manual</title>
    <link rel="icon" href="kitten.svg">
    <link rel="stylesheet" href="console.css">
    <main class="manual">
    <p><a href="./">Console</a> · <a href="manual">Contents</a></p>
    %s</main>
    """
        .formatted(HtmlEscapers.htmlEscaper().escape(title), html);
  }
}
