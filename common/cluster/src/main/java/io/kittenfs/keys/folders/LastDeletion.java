package io.kittenfs.keys.folders;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterators;
import com.google.common.collect.Multiset;
import com.google.common.collect.SortedMultiset;
import com.google.common.collect.TreeMultiset;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.model.ListScope;
import java.time.Instant;
import java.util.Iterator;
import java.util.Objects;

/**
 * The deleted keys of a folder that went together with the one that was deleted last. A deletion of
 * several keys gives them one id. S3 programs delete key by key, so keys without an id belong
 * together unless a pause of more than ten seconds separates them. Immutable.
 *
 * @param id null for keys without one
 * @param since none of the keys was deleted before this
 * @param earlier how many other keys of the folder are deleted
 * @param oldest when the first of all those keys was deleted
 */
public record LastDeletion(String id, Instant since, long earlier, Instant oldest) {
  private static final long MAX_PAUSE_SECONDS = 10;

  /** Reads the deleted keys of a folder once. Takes memory for each deletion, not for each key. */
  public static LastDeletion in(FolderLists lists) {
    Multiset<String> ids = HashMultiset.create();
    SortedMultiset<Long> secondsWithoutId = TreeMultiset.create();
    ListingEntry last = null;
    Instant oldest = Instant.MAX;
    for (Iterator<ListingEntry> all = lists.values(ListScope.Kind.DELETED); all.hasNext(); ) {
      ListingEntry value = all.next();
      if (value.deletion() == null) {
        secondsWithoutId.add(value.deletedAt().getEpochSecond());
      } else {
        ids.add(value.deletion());
      }
      last = last == null || value.deletedAt().isAfter(last.deletedAt()) ? value : last;
      oldest = value.deletedAt().isBefore(oldest) ? value.deletedAt() : oldest;
    }
    if (last == null) {
      return new LastDeletion(null, Instant.EPOCH, 0, Instant.EPOCH);
    }
    long others = (long) ids.size() + secondsWithoutId.size();
    if (last.deletion() != null) {
      return new LastDeletion(
          last.deletion(), Instant.EPOCH, others - ids.count(last.deletion()), oldest);
    }
    long start = last.deletedAt().getEpochSecond();
    for (Multiset.Entry<Long> second : secondsWithoutId.descendingMultiset().entrySet()) {
      if (start - second.getElement() > MAX_PAUSE_SECONDS) {
        break;
      }
      start = second.getElement();
      others -= second.getCount();
    }
    return new LastDeletion(null, Instant.ofEpochSecond(start), others, oldest);
  }

  private boolean includes(ListingEntry deleted) {
    return Objects.equals(id, deleted.deletion()) && !deleted.deletedAt().isBefore(since);
  }

  /** The lists of the folder, without the keys that other deletions took. */
  public FolderLists restrict(FolderLists lists) {
    return new FolderLists() {
      @Override
      public Iterator<ListingEntry> values(ListScope.Kind kind) {
        return Iterators.filter(
            lists.values(kind), value -> kind != ListScope.Kind.DELETED || includes(value));
      }

      @Override
      public Iterator<VersionEntry> history(ListScope.Kind kind) {
        return lists.history(kind);
      }

      @Override
      public Iterator<VersionEntry> at(Instant time) {
        return lists.at(time);
      }
    };
  }
}
