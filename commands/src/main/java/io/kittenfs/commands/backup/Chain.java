package io.kittenfs.commands.backup;

import com.google.common.collect.Iterables;
import com.google.common.io.Closer;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.model.history.GivenVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A backup, together with the earlier backups that it continues.
 *
 * @param isWanted selects keys
 */
record Chain(List<Archive> archives, Predicate<String> isWanted) {
  /** Receives a key, and the newest backup that has its value. */
  interface Visitor {
    /** Returns whether to go on. */
    boolean visit(KeyLine line, Optional<Archive.ValueReader> source) throws IOException;
  }

  /**
   * What a restore would take from the chain.
   *
   * @param keys the number of wanted keys
   * @param held the number of wanted held values
   * @param versions the number of wanted old versions
   * @param unused the files whose values are all outdated
   */
  record Contents(long keys, long held, long versions, Set<Archive> unused) {}

  Archive last() {
    return Iterables.getLast(archives);
  }

  /**
   * Visits each wanted key in one section of the last backup, with the backup that has its value.
   * The list and all runs are sorted by key, so each is read once.
   */
  void visit(Section part, Visitor visitor) throws IOException {
    try (Closer closer = Closer.create();
        KeyList.Reader list = last().openKeyList(part)) {
      List<Archive.ValueReader> runs = new ArrayList<>();
      for (Archive archive : archives) {
        runs.addAll(archive.openValueReaders(part, closer));
      }
      for (Optional<KeyLine> line = list.read(); line.isPresent(); line = list.read()) {
        if (isWanted.test(line.get().key().text())
            && !visitor.visit(line.get(), find(runs, line.get()))) {
          return;
        }
      }
    }
  }

  private static Optional<Archive.ValueReader> find(List<Archive.ValueReader> runs, KeyLine line)
      throws IOException {
    Optional<Archive.ValueReader> source = Optional.empty();
    for (Archive.ValueReader run : runs) {
      if (run.find(line)) {
        source = Optional.of(run);
      }
    }
    return source;
  }

  /** Fails unless the files belong together, and have the values of all wanted keys. */
  Contents requireComplete() throws IOException {
    for (int number = 1; number < archives.size(); number++) {
      requireOrder(archives.get(number - 1), archives.get(number));
    }
    for (Archive earlier : archives.subList(0, archives.size() - 1)) {
      requireWithinLast(earlier);
    }
    Set<Archive> unused = new LinkedHashSet<>(archives);
    unused.removeIf(archive -> archive.equals(last()) || !archive.hasValues());
    long held =
        count(Section.HELD, line -> true, unused)
            + count(Section.HISTORY, line -> line.is(GivenVersion.Kind.HELD), unused);
    return new Contents(
        count(Section.PRESENT, line -> true, unused),
        held,
        count(Section.HISTORY, line -> line.is(GivenVersion.Kind.VERSION), unused),
        unused);
  }

  private static void requireOrder(Archive earlier, Archive later) throws CommandFailure {
    if (later.manifest().flatMap(it -> earlier.manifest().filter(it::isUnrelatedTo)).isPresent()) {
      throw new CommandFailure(
          ("%s is of another store or folder than %s. Nothing was restored. Give each a command"
                  + " of its own.")
              .formatted(later, earlier));
    }
    if (later.writtenAt().isBefore(earlier.writtenAt())) {
      throw new CommandFailure(
          ("%s is older than %s. Nothing was restored. Name the backups from the oldest to the"
                  + " newest.")
              .formatted(later, earlier));
    }
  }

  /**
   * Fails if an earlier backup has a wanted key that the last backup's folder or exclusions do not
   * cover. Only the keys of the last backup are restored, so that key would be omitted silently.
   */
  private void requireWithinLast(Archive earlier) throws IOException {
    Manifest last = last().manifest().orElse(Manifest.DAMAGED);
    if (last.folder().isEmpty() && last.excluded().isEmpty()) {
      return;
    }
    Predicate<String> isLeftOut = isWanted.and(last.keyFilter().negate());
    try (KeyList.Reader list = earlier.openKeyList(Section.PRESENT)) {
      for (Optional<KeyLine> line = list.read(); line.isPresent(); line = list.read()) {
        if (isLeftOut.test(line.get().key().text())) {
          throw new CommandFailure(
              ClientCommand.printable(
                  ("%s has kv:%s, which %s was not made for. Nothing was restored. Restore the backups"
                          + " before %3$s alone. Then repeat this command with%s.")
                      .formatted(earlier, line.get().key().text(), last(), flagsFor(last))),
              CommandFailure.USAGE);
        }
      }
    }
  }

  private static String flagsFor(Manifest backup) {
    return (backup.folder().isEmpty()
            ? ""
            : " --only " + ClientCommand.quoted("kv:" + backup.folder()))
        + backup.excluded().stream()
            .map(pattern -> " --exclude " + ClientCommand.quoted(pattern))
            .collect(Collectors.joining());
  }

  /**
   * Counts the matching lines of one section. Fails if no backup of the chain has the value for one
   * of them, which can happen because a backup made with {@code --since} omits unchanged values.
   */
  private long count(Section part, Predicate<KeyLine> filter, Set<Archive> unusedArchives)
      throws IOException {
    AtomicLong all = new AtomicLong();
    AtomicLong objects = new AtomicLong();
    AtomicLong missing = new AtomicLong();
    visit(
        part,
        (line, source) -> {
          all.addAndGet(filter.test(line) ? 1 : 0);
          objects.addAndGet(filter.test(line) ? line.objectCount() : 0);
          source.ifPresent(values -> unusedArchives.remove(values.archive()));
          missing.addAndGet(filter.test(line) && line.hasValue() && source.isEmpty() ? 1 : 0);
          return true;
        });
    if (missing.get() > 0) {
      throw new CommandFailure(
          ("%s needs earlier backups for %,d of its %s. Nothing was restored. Name them"
                  + " first, from the oldest to the newest: kittenfs restore EARLIER %1$s")
              .formatted(last(), missing.get(), Display.count(all.get(), part.noun())));
    }
    return objects.get();
  }
}
