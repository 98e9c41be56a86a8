package io.kittenfs.kv;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.keys.KeyLists;
import io.kittenfs.keys.VersionListing;
import io.kittenfs.keys.folders.FolderLists;
import io.kittenfs.model.ListScope;
import io.kittenfs.wire.ListedKey;
import java.time.Instant;
import java.util.Iterator;
import java.util.Optional;

/** The lists of a folder, or the history of one key, as a node reads them. */
record ClusterLists(KeyLists keys, ListScope scope) implements FolderLists {
  @Override
  public Iterator<ListingEntry> values(ListScope.Kind kind) {
    return keys.list(scope.withKind(kind), Optional.empty(), Integer.MAX_VALUE).stream()
        .map(ListedKey::entryFromDisk)
        .iterator();
  }

  @Override
  public Iterator<VersionEntry> history(ListScope.Kind kind) {
    return entries(scope.isForOneKey() ? scope : scope.withKind(kind));
  }

  @Override
  public Iterator<VersionEntry> at(Instant time) {
    return entries(scope.at(time));
  }

  /** Fetches the first page at once, so that a worker that is down is noticed before any change. */
  private Iterator<VersionEntry> entries(ListScope listedScope) {
    Iterator<VersionEntry> entries = new VersionListing(keys, listedScope).entries().iterator();
    var _ = entries.hasNext();
    return entries;
  }
}
