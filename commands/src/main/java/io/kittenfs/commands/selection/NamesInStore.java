package io.kittenfs.commands.selection;

import io.kittenfs.api.internal.KeyPage;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.wire.BucketInfo;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The names that a shell offers for the start of one. A person waits for them, so no request is
 * repeated, and a failure only leaves names out. If some may be left out, the start itself is among
 * the names, so that the shell does not append what only the others have in common.
 */
public record NamesInStore(RemoteKeys keys) {
  /** The buckets that begin with a text. */
  public SortedSet<String> buckets(String start) {
    return buckets(start, "");
  }

  private SortedSet<String> buckets(String start, String suffix) {
    SortedSet<String> names = new TreeSet<>();
    String before = start.substring(0, Math.max(0, start.length() - 1));
    try {
      BucketInfo.Page page =
          keys.ask(
              Call.of("GET", KvProtocol.BUCKETS_ROUTE).with("after", before),
              BucketInfo.Page.class);
      page.buckets().stream()
          .filter(bucket -> bucket.name().startsWith(start))
          .forEach(bucket -> names.add(bucket.name() + suffix));
      if (page.next() != null && page.next().startsWith(start)) {
        names.add(start);
      }
      return names;
    } catch (IOException e) {
      return names;
    }
  }

  /** The keys that begin with a text, each up to its next slash. Empty buckets are folders, too. */
  public SortedSet<String> keysAndFolders(String start) {
    SortedSet<String> names = start.contains("/") ? new TreeSet<>() : buckets(start, "/");
    try {
      KeyPage page =
          keys.ask(
              Call.of("GET", "/kv")
                  .with("prefix", start)
                  .with("delimiter", "/")
                  .with("limit", RemoteKeys.PAGE_SIZE),
              KeyPage.class);
      names.addAll(page.prefixes());
      page.keys().forEach(entry -> names.add(entry.key()));
      if (start.isEmpty()) {
        names.removeIf(InternalKeys::isInReservedFolder);
      }
      if (page.next() != null) {
        names.add(start);
      }
      return names;
    } catch (IOException e) {
      return names;
    }
  }
}
