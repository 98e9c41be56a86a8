package io.kittenfs.keys;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.model.ListScope;
import java.time.Instant;
import java.util.Iterator;

/**
 * The lists of one folder, from which {@link FolderPlans} are made. Each is in the order of its
 * keys, and is read as it is followed.
 */
public interface FolderLists {
  /** The present, the deleted or the kept values. */
  Iterator<ListingEntry> values(ListScope.Kind kind);

  /** The entries of the histories, those of each key with the newest first. */
  Iterator<VersionEntry> history(ListScope.Kind kind);

  /** The entry of each key that had a value at a time. */
  Iterator<VersionEntry> at(Instant time);
}
