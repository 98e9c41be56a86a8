package io.kittenfs.api;

import java.util.List;
import java.util.Objects;

/**
 * A page of the feed of changes.
 *
 * @param cursor where the next page begins
 * @param cluster the id of the cluster
 * @param more whether the next page is ready
 * @param delayed why the changes of some keys cannot be read now; null if all can
 */
public record ChangePage(
    List<Change> changes, String cursor, String cluster, boolean more, String delayed) {
  public ChangePage {
    changes = List.copyOf(changes);
    Objects.requireNonNull(cursor, "cursor");
  }
}
