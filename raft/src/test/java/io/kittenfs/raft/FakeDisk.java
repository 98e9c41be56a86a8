package io.kittenfs.raft;

import java.util.ArrayList;
import java.util.List;

/** The part of a replicated log that one member of a {@link FakeCluster} has on its disk. */
final class FakeDisk {
  static final int NOBODY = -1;

  final List<Entry> entries = new ArrayList<>();

  /** The voting members as long as no entry names others. */
  FakeVoters founders = FakeVoters.of(FakeCluster.FOUNDERS);

  long term;
  int vote = NOBODY;

  /** The number of entries that survive a loss of power. */
  int flushed;

  /**
   * An entry.
   *
   * @param bytes null for an entry about voting members
   * @param voters the voting members from this entry on; null for other entries
   */
  record Entry(long term, byte[] bytes, FakeVoters voters) {
    /** Whether it only stands for an entry from before a recovery. */
    boolean isMissing() {
      return bytes == null && voters == null;
    }
  }

  /** The index of the last entry about voting members; 0 if there is none. */
  int votersIndex() {
    int index = size();
    while (index > 0 && entries.get(index - 1).voters() == null) {
      index--;
    }
    return index;
  }

  /** The voting members, committed or not. */
  FakeVoters voters() {
    int index = votersIndex();
    return index == 0 ? founders : entries.get(index - 1).voters();
  }

  /** Deletes the log, and keeps the vote. */
  void beginAnew(FakeVoters others) {
    entries.clear();
    flushed = 0;
    founders = others;
  }

  int size() {
    return entries.size();
  }

  /** The term of the entry with this index; 0 before the first. */
  long termAt(int index) {
    return index == 0 ? 0 : entries.get(index - 1).term();
  }

  void raiseTerm(long higher) {
    term = higher;
    vote = NOBODY;
  }

  /** Appends entries after this one, replacing any others; durable when this returns. */
  void accept(int previous, List<Entry> more) {
    for (int i = 0; i < more.size(); i++) {
      int index = previous + 1 + i;
      if (index <= size() && termAt(index) != more.get(i).term()) {
        entries.subList(index - 1, size()).clear();
      }
      if (index > size()) {
        entries.add(more.get(i));
      }
    }
    flushed = size();
  }

  FakeDisk copy() {
    FakeDisk copy = new FakeDisk();
    copy.entries.addAll(entries);
    copy.founders = founders;
    copy.term = term;
    copy.vote = vote;
    copy.flushed = flushed;
    return copy;
  }

  void losePower() {
    entries.subList(flushed, size()).clear();
  }
}
