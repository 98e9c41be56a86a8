package io.kittenfs.kv.move;

import com.google.common.base.Strings;
import com.google.common.collect.Iterators;
import com.google.common.collect.Multimaps;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.keys.KeyLists;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.wire.ListedKey;
import java.util.Collection;
import java.util.Iterator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** Lists the objects that a move takes, lazily. */
final class MoveSources {
  private MoveSources() {}

  /** All objects below a folder. */
  static Iterator<ListingEntry> ofFolder(KeyLists lists, String folder) {
    return lists.list(ListScope.of(folder), Optional.empty(), Integer.MAX_VALUE).stream()
        .map(ListedKey::entryFromDisk)
        .iterator();
  }

  /** Those of these keys that exist. Keys in the same folder share one listing. */
  static Iterator<ListingEntry> ofKeys(KeyLists lists, Collection<String> keys) {
    return Iterators.concat(
        Iterators.transform(
            Multimaps.index(keys, key -> key.substring(0, key.lastIndexOf('/') + 1))
                .asMap()
                .values()
                .iterator(),
            neighbours -> inOneFolder(lists, neighbours)));
  }

  private static Iterator<ListingEntry> inOneFolder(KeyLists lists, Collection<String> names) {
    NavigableSet<Key> wanted = new TreeSet<>(names.stream().map(Key::of).toList());
    Key last = wanted.last();
    ListScope scope = new ListScope(Strings.commonPrefix(wanted.first().text(), last.text()), "/");
    return lists.list(scope, Optional.empty(), wanted.size() + 1).stream()
        .takeWhile(listed -> listed.key().compareTo(last) <= 0)
        .filter(listed -> !listed.isPrefix() && wanted.contains(listed.key()))
        .map(ListedKey::entryFromDisk)
        .iterator();
  }
}
