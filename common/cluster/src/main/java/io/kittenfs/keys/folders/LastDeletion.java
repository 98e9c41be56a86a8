package io.kittenfs.keys.folders;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterators;
import com.google.common.collect.Multiset;
import com.google.common.collect.SortedMultiset;
import com.google.common.collect.TreeMultiset;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.model.ListScope;
import io.kittenfs.wire.FolderTotals;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The deleted keys of a folder that went together with the one that was deleted last. A deletion of
 * several keys gives them one id. S3 programs delete key by key, so keys without an id belong
 * together unless a pause of more than ten seconds separates them. Immutable.
 *
 * @param id null for keys without one
 * @param since none of the keys was deleted before this
 * @param earlier how many other keys of the folder are deleted
 * @param oldest when the first of all those keys was deleted
 * @param listed all deleted keys of the folder; empty if they are too many to keep
 */
public record LastDeletion(
    String id, Instant since, long earlier, Instant oldest, Optional<List<ListingEntry>> listed) {
  private static final long MAX_PAUSE_SECONDS = 10;
  private static final int MAX_LISTED_KEYS = 1_000;

  /**
   * Reads the deleted keys of a folder once. Takes memory for each deletion, and for one page of
   * keys.
   */
  public static LastDeletion in(FolderLists lists) {
    Multiset<String> ids = HashMultiset.create();
    SortedMultiset<Long> secondsWithoutId = TreeMultiset.create();
    List<ListingEntry> first = new ArrayList<>();
    ListingEntry last = null;
    Instant oldest = Instant.MAX;
    for (Iterator<ListingEntry> all = lists.values(ListScope.Kind.DELETED); all.hasNext(); ) {
      ListingEntry value = all.next();
      if (first.size() <= MAX_LISTED_KEYS) {
        first.add(value);
      }
      if (value.deletion() == null) {
        secondsWithoutId.add(value.deletedAt().getEpochSecond());
      } else {
        ids.add(value.deletion());
      }
      last = last == null || value.deletedAt().isAfter(last.deletedAt()) ? value : last;
      oldest = value.deletedAt().isBefore(oldest) ? value.deletedAt() : oldest;
    }
    Optional<List<ListingEntry>> listed =
        Optional.of(List.copyOf(first)).filter(keys -> keys.size() <= MAX_LISTED_KEYS);
    if (last == null) {
      return new LastDeletion(null, Instant.EPOCH, 0, Instant.EPOCH, listed);
    }
    long others = (long) ids.size() + secondsWithoutId.size();
    if (last.deletion() != null) {
      return new LastDeletion(
          last.deletion(), Instant.EPOCH, others - ids.count(last.deletion()), oldest, listed);
    }
    long start = last.deletedAt().getEpochSecond();
    for (Multiset.Entry<Long> second : secondsWithoutId.descendingMultiset().entrySet()) {
      if (start - second.getElement() > MAX_PAUSE_SECONDS) {
        break;
      }
      start = second.getElement();
      others -= second.getCount();
    }
    return new LastDeletion(null, Instant.ofEpochSecond(start), others, oldest, listed);
  }

  /** The other deleted keys of the folder; empty if there are none. */
  public Optional<FolderTotals.Earlier> others() {
    return earlier == 0 ? Optional.empty() : Optional.of(new FolderTotals.Earlier(earlier, oldest));
  }

  private boolean includes(ListingEntry deleted) {
    return Objects.equals(id, deleted.deletion()) && !deleted.deletedAt().isBefore(since);
  }

  /** The lists of the folder, without the keys that other deletions took. */
  public FolderLists restrict(FolderLists lists) {
    return new FolderLists() {
      @Override
      public Iterator<ListingEntry> values(ListScope.Kind kind) {
        return kind == ListScope.Kind.DELETED
            ? Iterators.filter(
                listed.map(List::iterator).orElseGet(() -> lists.values(kind)),
                value -> includes(value))
            : lists.values(kind);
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
