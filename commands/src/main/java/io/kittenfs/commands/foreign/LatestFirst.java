package io.kittenfs.commands.foreign;

import io.kittenfs.commands.Sequence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Passes the versions of each key on, beginning with the one that the server calls the latest.
 * After concurrent writes, SeaweedFS serves another version than the one that it lists first.
 */
final class LatestFirst implements Sequence.Visitor<ListedVersion> {
  private final Sequence.Visitor<ListedVersion> receiver;

  /** The versions of the current key that were listed before its latest one. */
  private final List<ListedVersion> waiting = new ArrayList<>();

  private String key = "";
  private boolean hasSeenLatest;

  LatestFirst(Sequence.Visitor<ListedVersion> receiver) {
    this.receiver = receiver;
  }

  @Override
  public void visit(ListedVersion version) throws IOException {
    if (!version.key().equals(key)) {
      flush();
      key = version.key();
      hasSeenLatest = false;
    }
    hasSeenLatest |= version.latest();
    if (hasSeenLatest) {
      receiver.visit(version);
      flush();
    } else {
      waiting.add(version);
    }
  }

  /** Call this at the end of the list. */
  void flush() throws IOException {
    for (ListedVersion version : waiting) {
      receiver.visit(version);
    }
    waiting.clear();
  }
}
