package io.kittenfs.commands.mirror;

import com.google.common.base.Preconditions;
import io.kittenfs.api.Change;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The newest changes that a mirror has applied. They show whether the source was rolled back to an
 * earlier state, for example from a backup: such a source lacks the newest changes, but its feed
 * does not report that.
 */
record LastChanges(List<KeyState> all) {
  static final LastChanges NONE = new LastChanges(List.of());

  /**
   * How many stored values are remembered, and how many deletions. A change is forgotten when its
   * key changes again, so one alone would not be enough.
   */
  private static final int MAX_REMEMBERED_CHANGES = 16;

  /** A later value has a greater number in its ETag. */
  private static final Comparator<KeyState> BY_AGE =
      Comparator.comparingInt((KeyState change) -> change.etag().length())
          .thenComparing(KeyState::etag);

  /**
   * The state of a key.
   *
   * @param etag empty text if it was deleted
   */
  record KeyState(String key, String etag) {
    KeyState {
      Preconditions.checkArgument(key != null && etag != null);
    }
  }

  private static KeyState of(Change change) {
    return new KeyState(change.key(), change.value().map(ListingEntry::etag).orElse(""));
  }

  private static Set<String> keys(List<Change> changes) {
    return changes.stream().map(it -> it.key()).collect(Collectors.toSet());
  }

  /** These changes without the keys that have changed again. */
  LastChanges without(List<Change> changes) {
    Set<String> keys = keys(changes);
    return new LastChanges(all.stream().filter(it -> !keys.contains(it.key())).toList());
  }

  /**
   * Adds these changes to the remembered ones, and keeps only the newest. Values with an expiry are
   * left out, because they vanish before the feed reports it, which would look like a rollback.
   */
  LastChanges with(List<Change> changes) {
    List<KeyState> both =
        Stream.concat(
                changes.stream()
                    .filter(it -> it.value().map(ListingEntry::expiresAt).isEmpty())
                    .map(LastChanges::of),
                without(changes).all().stream())
            .toList();
    return new LastChanges(
        Stream.concat(
                both.stream()
                    .filter(it -> !it.etag().isEmpty())
                    .sorted(BY_AGE.reversed())
                    .limit(MAX_REMEMBERED_CHANGES),
                both.stream().filter(it -> it.etag().isEmpty()).limit(MAX_REMEMBERED_CHANGES))
            .toList());
  }

  /** Fails if the feed reports an older value than before. */
  void requireNoOlderValues(List<Change> changes) throws CommandFailure {
    for (Change reported : changes) {
      KeyState change = of(reported);
      if (!change.etag().isEmpty()
          && all.stream()
              .anyMatch(it -> it.key().equals(change.key()) && BY_AGE.compare(it, change) > 0)) {
        throw rollbackFailure(change.key());
      }
    }
  }

  /**
   * Fails if the source was rolled back: a remembered key now has another state there, and the feed
   * after the cursor reports no change of that key.
   */
  void requireNotRolledBack(Feed feed, String cursor) throws IOException {
    Set<String> unexplained = new HashSet<>();
    for (KeyState change : all) {
      if (!feed.keys()
          .find(change.key())
          .map(RemoteKeys.Entry::etag)
          .orElse("")
          .equals(change.etag())) {
        unexplained.add(change.key());
      }
    }
    for (String since = cursor; !unexplained.isEmpty(); ) {
      Feed.Page page = feed.next(since, false);
      unexplained.removeAll(keys(page.changes()));
      if (!unexplained.isEmpty() && !page.more()) {
        throw page.delayed()
            .map(CommandFailure::unavailable)
            .orElseGet(() -> rollbackFailure(unexplained.iterator().next()));
      }
      since = page.cursor();
    }
  }

  private static CommandFailure rollbackFailure(String key) {
    return new CommandFailure(
        "The source was set back: it lacks changes that the copy has, such as that of kv:"
            + ClientCommand.printable(key)
            + ". The copy stays as it is. Take from it what the source has lost, then add --reset.");
  }
}
