package io.kittenfs.kv.move;

import com.google.common.base.Strings;
import com.google.common.collect.Iterators;
import com.google.common.collect.Multimaps;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.keys.KeyLists;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.VersionId;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.VersionsOfKey;
import java.util.Collection;
import java.util.Iterator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** Lists the objects that a move takes, lazily. */
final class MoveSources {
  private static final int VERSIONS_TO_READ = 8;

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

  /** The version that the last deletion of a key has hidden, also if it was restored since. */
  static Optional<VersionId> lastDeletedVersion(KeyLists lists, Key key) {
    ListScope scope =
        ListScope.of(key.text())
            .withKind(ListScope.Kind.VERSIONS)
            .ofKeyBeforeId(key, Long.MAX_VALUE);
    return lists.list(scope, Optional.empty(), VERSIONS_TO_READ).next().stream()
        .filter(listed -> listed.key().equals(key))
        .flatMap(listed -> VersionsOfKey.of(listed).versions().stream())
        .dropWhile(entry -> entry.value() != null)
        .filter(entry -> entry.value() != null)
        .findFirst()
        .map(entry -> VersionId.of(entry.version()));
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
