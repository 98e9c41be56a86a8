package io.kittenfs.commands.selection;

import com.google.common.collect.Multimaps;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.Sequence;
import io.kittenfs.model.Span;
import io.kittenfs.model.history.Gap;
import io.kittenfs.wire.HistoryPage;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/**
 * Reads keys as they were at a time, and collects the gaps that the history has there. Not
 * thread-safe.
 */
public final class PastKeys {
  public static final String LOST_MESSAGE = "its version of that time is no longer kept";

  private final KeyVersions versions;
  private final Map<String, String> parameters;
  private final Set<Gap> gaps = new LinkedHashSet<>();

  public PastKeys(RemoteKeys keys, Instant time) {
    this.versions = new KeyVersions(keys);
    this.parameters = Map.of("at", time.toString());
  }

  /**
   * The keys of a folder that had a value at that time. An entry lacks its value if that is no
   * longer kept.
   */
  Sequence<VersionEntry> entriesInFolder(String folder) {
    return visitor ->
        versions
            .pages(folder, parameters)
            .forEach(page -> {
              gaps.addAll(page.gapsBelow(folder));
              for (VersionEntry entry : page.versions()) {
                visitor.visit(entry);
              }
            });
  }

  /** The entry of one key. Gaps are collected only if the key has no entry. */
  Optional<VersionEntry> find(String key) throws IOException {
    Optional<HistoryPage> page = versions.firstPage(key, parameters);
    Optional<VersionEntry> entry = page.flatMap(it -> KeyVersions.entryOf(key, it));
    if (page.isPresent() && entry.isEmpty()) {
      page.get().gapsBelow(key).stream().filter(gap -> gap.concerns(key)).forEach(gaps::add);
    }
    return entry;
  }

  /** The gaps of all that was read so far. */
  List<Gap> gaps() {
    return List.copyOf(gaps);
  }

  /**
   * Whether a gap in the history covers this key, so that it may have had a value at that time
   * although no entry was found.
   */
  boolean isInGap(String key) {
    return gaps.stream().anyMatch(gap -> gap.concerns(key));
  }

  /** Reports a failure for each folder or key whose history has a gap. */
  public static void report(Collection<Gap> gaps, FailureLog failures) {
    Multimaps.index(gaps, Gap::prefix)
        .asMap()
        .forEach((prefix, some) -> failures.add("kv:" + prefix, describe(some)));
  }

  /** Whether a gap is all the time before the store began to record its history. */
  public static boolean isBeforeHistory(Gap gap) {
    return gap.from().equals(Instant.EPOCH) && gap.span().to() != Span.OPEN_END_MILLIS;
  }

  private static String describe(Collection<Gap> gaps) {
    Gap last = Collections.max(gaps, Comparator.comparing(Gap::to));
    if (isBeforeHistory(last)) {
      return "objects of that time may be missing, because the history of this store begins at "
          + last.to()
          + ". Choose a later time.";
    }
    return "objects of that time may be missing, because the history is incomplete until "
        + (last.span().to() == Span.OPEN_END_MILLIS ? "now" : last.to());
  }

  private CommandFailure unknownStateFailure(String key) {
    return new CommandFailure("kv:" + ClientCommand.printable(key) + ": " + describe(gaps));
  }

  /** Finds the values of keys and folders, and reports what is no longer kept or known. */
  public RemoteKeys.Walker walker(FailureLog failures) {
    return (key, reader) -> {
      gaps.clear();
      LongAdder found = new LongAdder();
      Sequence.Visitor<VersionEntry> visitor =
          entry -> {
            found.increment();
            if (entry.value() == null) {
              failures.add("kv:" + entry.key(), LOST_MESSAGE);
            } else {
              reader.read(RemoteKeys.entry(entry.value(), entry.version()));
            }
          };
      String folder = RemoteKeys.folder(key);
      Optional<VersionEntry> itself = key.equals(folder) ? Optional.empty() : find(key);
      Sequence.of(itself).forEach(visitor);
      entriesInFolder(folder).forEach(visitor);
      if (found.sum() == 0 && !gaps.isEmpty()) {
        throw unknownStateFailure(key);
      }
      // If only the key itself was found, it is no folder, so gaps below its name do not matter.
      if (itself.isEmpty() || found.sum() > 1) {
        report(gaps.stream().filter(gap -> gap.prefix().startsWith(folder)).toList(), failures);
      }
    };
  }

  /** The id of the value of a key. Fails if it had none, or if that is unknown. */
  public String versionIdOf(String key) throws IOException {
    VersionEntry then =
        find(key)
            .orElseThrow(() ->
                isInGap(key)
                    ? unknownStateFailure(key)
                    : new CommandFailure(
                        "This object did not exist at that time.", CommandFailure.NOT_FOUND));
    if (then.value() == null) {
      throw new CommandFailure("kv:" + ClientCommand.printable(key) + ": " + LOST_MESSAGE);
    }
    return then.version();
  }
}
