package io.kittenfs.kv.zip;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.UrlSignature;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.http.Bulkheads;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Query;
import io.kittenfs.http.server.Routes;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.KeyCall;
import io.kittenfs.keys.KeyListing;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.Value;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.PartKey;
import io.kittenfs.text.PercentEncoding;
import io.kittenfs.wire.ListedKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Answers {@code GET /kv:zip?prefix=FOLDER/}, where each {@code name=} selects a file or a folder
 * below the prefix. Thread-safe.
 *
 * @param temporary a directory for temporary files
 */
public record ZipRoute(
    ClusterKeys keys, AccessControl control, Bulkheads limits, Supplier<Path> temporary) {
  public static final String PATH = "/kv:zip";

  public void addTo(Routes routes) {
    routes.openTo(Access.PER_FOLDER).get(PATH, this::answer, "prefix", "name");
  }

  /** Returns a prefix, or refuses it if it names no folder. */
  public static String requireFolder(String prefix) {
    if (!prefix.isEmpty() && !Key.of(prefix).text().endsWith("/")) {
      throw KittenException.invalid(
          "A ZIP file contains a folder. End the prefix with a slash, as in photos/.");
    }
    return prefix;
  }

  private void answer(Exchange exchange) throws IOException {
    String folder = requireFolder(exchange.query().get("prefix").orElse(""));
    List<String> selection = selectedPaths(exchange.query(), folder);
    try (Bulkhead.Place anonymous = limits.anonymousArchives().place();
        Bulkhead.Place archive = limits.archives().place();
        Bulkhead.Place list = limits.lists().place()) {
      if (control.isAnonymous(exchange) && !UrlSignature.hasSignature(exchange.query())) {
        anonymous.take();
      }
      archive.take();
      list.take();
      List<KeyOutcome> files = requirePresent(selection);
      exchange.begin(200, "application/zip");
      exchange.header("Content-Disposition", contentDisposition(folder));
      exchange.header("Cache-Control", "no-store");
      if (!exchange.method().equals("HEAD")) {
        write(exchange, folder, selection, files.iterator());
      }
    }
  }

  /** Keys and folders in the order of a list, without those that a selected folder contains. */
  private static List<String> selectedPaths(Query query, String folder) {
    SortedSet<String> named = new TreeSet<>();
    query.forEach(
        (parameter, name) -> {
          if (parameter.equals("name")) {
            named.add(Key.of(folder + name).text());
          }
        });
    List<String> selection = new ArrayList<>();
    for (String path : named) {
      String last = Iterables.getLast(selection, "");
      if (!last.endsWith("/") || !path.startsWith(last)) {
        selection.add(path);
      }
    }
    return selection.isEmpty() ? List.of(folder) : selection;
  }

  private static boolean isFolder(String path) {
    return path.isEmpty() || path.endsWith("/");
  }

  /**
   * Returns the descriptions of the selected files, in order. Throws NOT_FOUND if a selected file
   * or folder is missing.
   */
  private List<KeyOutcome> requirePresent(List<String> selection) {
    List<KeyOutcome> files =
        keys.runAll(
            selection.stream()
                .filter(path -> !isFolder(path))
                .map(path -> KeyCall.head(Key.of(path)))
                .toList());
    Iterator<KeyOutcome> next = files.iterator();
    for (String path : selection) {
      if (isFolder(path)
          ? keys.list(ListScope.of(path), Optional.empty(), 1).next().isEmpty()
          : next.next().found().isEmpty()) {
        throw new KittenException(ErrorCode.NOT_FOUND, "Nothing is stored under \"" + path + "\".");
      }
    }
    return files;
  }

  private static String contentDisposition(String folder) {
    String name =
        Iterables.getLast(Splitter.on('/').omitEmptyStrings().split(folder), "files") + ".zip";
    // The plain filename parameter is needed too, because curl -J ignores filename*.
    return "attachment; filename=\"%s\"; filename*=UTF-8''%s"
        .formatted(name.replaceAll("[^\\w. -]", "_"), PercentEncoding.encode(name));
  }

  private void write(
      Exchange exchange, String folder, List<String> selection, Iterator<KeyOutcome> files)
      throws IOException {
    ZipNames names = new ZipNames();
    try (ZipWriter zip = new ZipWriter(exchange.output(), temporary.get())) {
      ValueQueue queue =
          new ValueQueue(
              keys,
              (key, value) -> {
                // A slow client can keep the download open for long, so access is checked again:
                // the token, the link or the public access may have ended.
                control.require(exchange, Access.PER_FOLDER, folder);
                add(zip, names, key.text().substring(folder.length()), value);
              });
      for (String path : selection) {
        if (isFolder(path)) {
          addFolder(queue, path);
        } else {
          queue.add(Key.of(path), files.next().foundInfo().orElseThrow().size());
        }
      }
      queue.flush();
      zip.finish();
    }
  }

  private void addFolder(ValueQueue queue, String path) throws IOException {
    KeyListing listing = keys.list(ListScope.of(path), Optional.empty(), Integer.MAX_VALUE);
    for (Optional<ListedKey> entry = listing.next(); entry.isPresent(); entry = listing.next()) {
      if (!path.isEmpty() || !entry.get().key().text().startsWith(PartKey.PREFIX)) {
        queue.add(entry.get().key(), entry.get().entry().size());
      }
    }
  }

  private static void add(ZipWriter zip, ZipNames names, String path, Value value)
      throws IOException {
    String name =
        isFolder(path) && value.length() == 0 ? names.escapedFolderPart(path) : names.ofFile(path);
    if (!name.isEmpty()) {
      zip.add(name, value.info().modified(), value.length(), value::writeTo);
    }
  }
}
