package io.kittenfs.app.s3import;

import com.google.common.collect.Comparators;
import com.google.common.collect.PeekingIterator;
import com.google.common.io.Closer;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.app.imports.ImportedVersion;
import io.kittenfs.commands.SortedSpool;
import io.kittenfs.commands.foreign.ListedVersion;
import io.kittenfs.commands.selection.KeyLookup;
import io.kittenfs.commands.targets.S3Address;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The lists of the source and of the store, side by side. They need not fit into memory. */
final class BothSides implements Closeable {
  /**
   * An entry in the history of a key here.
   *
   * @param listing as in its {@link Mark}; empty unless it is an imported version
   * @param isOwn whether it is a version that this move has not brought
   */
  record Stored(String key, String id, String listing, boolean isOwn) {
    static Stored of(S3Address server, VersionEntry entry) {
      Optional<Mark> mark = Mark.of(server, entry);
      return new Stored(
          entry.key(),
          entry.version(),
          mark.filter(_ -> entry.kind() != VersionEntry.Kind.UNDO).map(Mark::listing).orElse(""),
          mark.isEmpty() && entry.kind() == VersionEntry.Kind.VERSION);
    }

    boolean isImported() {
      return !listing.isEmpty();
    }

    /**
     * Whether it is the copy of a version.
     *
     * @param isAlone whether the source has no other version of the key, so that any id will do
     */
    boolean isCopyOf(ImportedVersion<S3Version> version, boolean isAlone) {
      return listing.equals(Mark.listingOf(version.source().listed()))
          && (isAlone || id.equals(version.place().id().text()));
    }
  }

  /** Receives the entries of one key on both sides, the newest first. One side may have none. */
  interface Visitor {
    void visit(String key, List<ListedVersion> inSource, List<Stored> here) throws IOException;
  }

  private final SortedSpool<ListedVersion> inSource =
      new SortedSpool<>(
          ListedVersion.class, Comparator.comparing(ListedVersion::path, KeyLookup.ORDER));
  private final SortedSpool<Stored> here =
      new SortedSpool<>(Stored.class, Comparator.comparing(Stored::key, KeyLookup.ORDER));

  void addFromSource(ListedVersion version) {
    inSource.add(version);
  }

  /** May run beside {@link #addFromSource}, on one other thread. */
  void addFromStore(Stored entry) {
    here.add(entry);
  }

  void forEach(Visitor visitor) throws IOException {
    try (Closer closer = Closer.create()) {
      PeekingIterator<ListedVersion> theirs = inSource.iterator(closer);
      PeekingIterator<Stored> ours = here.iterator(closer);
      while (theirs.hasNext() || ours.hasNext()) {
        String key =
            !ours.hasNext()
                ? theirs.peek().path()
                : !theirs.hasNext()
                    ? ours.peek().key()
                    : Comparators.min(theirs.peek().path(), ours.peek().key(), KeyLookup.ORDER);
        // A key that changes between two pages may be listed twice.
        Map<String, ListedVersion> versions = new LinkedHashMap<>();
        while (theirs.hasNext() && theirs.peek().path().equals(key)) {
          versions.putIfAbsent(theirs.peek().id(), theirs.next());
        }
        List<Stored> entries = new ArrayList<>();
        while (ours.hasNext() && ours.peek().key().equals(key)) {
          entries.add(ours.next());
        }
        visitor.visit(key, List.copyOf(versions.values()), entries);
      }
    }
  }

  @Override
  public void close() throws IOException {
    try (inSource) {
      here.close();
    }
  }
}
