package io.kittenfs.client;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.internal.KeyPage;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A key or a folder in a list of one level.
 *
 * @param key the whole key; for a folder, the prefix of its keys, which ends in a slash
 * @param value empty for a folder
 */
public record FolderEntry(String key, Optional<ListingEntry> value) {
  /** The keys and folders of a page, in the order of their bytes. */
  static List<FolderEntry> allOf(KeyPage page) {
    return Stream.concat(
            page.keys().stream().map(entry -> new FolderEntry(entry.key(), Optional.of(entry))),
            page.prefixes().stream().map(prefix -> new FolderEntry(prefix, Optional.empty())))
        .sorted(
            Comparator.comparing(
                entry -> entry.key().getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned))
        .toList();
  }
}
