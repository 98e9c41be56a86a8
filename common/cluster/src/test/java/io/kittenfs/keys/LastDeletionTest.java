package io.kittenfs.keys;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.keys.folders.FolderLists;
import io.kittenfs.keys.folders.LastDeletion;
import io.kittenfs.model.ListScope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The last deletion is found among any earlier ones, with or without ids. */
class LastDeletionTest {
  private record Deleted(List<ListingEntry> values) implements FolderLists {
    @Override
    public Iterator<ListingEntry> values(ListScope.Kind kind) {
      return values.iterator();
    }

    @Override
    public Iterator<VersionEntry> history(ListScope.Kind kind) {
      return Collections.emptyIterator();
    }

    @Override
    public Iterator<VersionEntry> at(Instant time) {
      return Collections.emptyIterator();
    }
  }

  @Test
  void isExactlyWhatWasDeletedLast() {
    Seeds.each(
        200,
        choices -> {
          List<ListingEntry> all = new ArrayList<>();
          List<ListingEntry> last = new ArrayList<>();
          Instant time = Instant.parse("2026-01-01T00:00:00Z");
          for (int left = choices.between(0, 5); left > 0; left--) {
            String id = choices.between(0, 1) == 0 ? null : "id" + left;
            // Only a deletion with an id may follow another at once, or pause for long.
            time = time.plusMillis(id == null ? choices.between(11_000, 99_000) : 1);
            last.clear();
            for (int keys = choices.between(1, 6); keys > 0; keys--) {
              time = time.plusMillis(choices.between(0, id == null ? 10_000 : 900_000));
              last.add(deleted(choices.between(0, 999) + "-" + left + keys, time, id));
            }
            all.addAll(last);
          }
          all.sort(Comparator.comparing(ListingEntry::key));

          Deleted lists = new Deleted(all);
          LastDeletion found = LastDeletion.in(lists);
          assertThat(ImmutableList.copyOf(found.restrict(lists).values(ListScope.Kind.DELETED)))
              .containsExactlyInAnyOrderElementsOf(last);
          assertThat(found.earlier()).isEqualTo(all.size() - last.size());
          assertThat(all).noneMatch(value -> value.deletedAt().isBefore(found.oldest()));
        });
  }

  private static ListingEntry deleted(String key, Instant time, String id) {
    return new ListingEntry(
        key,
        1,
        null,
        "a/b",
        "",
        null,
        null,
        Instant.EPOCH,
        null,
        time,
        false,
        null,
        null,
        id,
        false);
  }
}
