package io.kittenfs.commands.backup;

import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.selection.ExcludePattern;
import io.kittenfs.commands.selection.Selection;
import io.kittenfs.model.InternalKeys;
import java.util.List;
import java.util.stream.Stream;

/**
 * Counts what each pattern of {@code --exclude} leaves out of a backup, so that a pattern that
 * matches too much is noticed before the backup is needed. Not thread-safe.
 */
final class Exclusions {
  private final String folder;
  private final List<Matches> matches;

  Exclusions(Selection selection, String folder) {
    this.folder = folder;
    this.matches = selection.excludePatterns().stream().map(Matches::new).toList();
  }

  /** Counts a present object for each pattern that matches its key. */
  void countObject(String key) {
    matching(key).forEach(it -> it.objects.add(key));
  }

  /** Counts an old or held version for each pattern that matches its key. */
  void countVersion(String key) {
    matching(key).forEach(it -> it.versions.add(key));
  }

  private Stream<Matches> matching(String key) {
    return matches.stream()
        .filter(_ -> !InternalKeys.isInReservedFolder(key))
        .filter(it -> it.pattern.matches(key.substring(folder.length())));
  }

  /** One line for each pattern. */
  List<String> report() {
    return matches.stream().map(Matches::describe).map(ClientCommand::printable).toList();
  }

  private record Matches(ExcludePattern pattern, KeyRange objects, KeyRange versions) {
    Matches(ExcludePattern pattern) {
      this(pattern, new KeyRange(), new KeyRange());
    }

    String describe() {
      return "--exclude %s leaves out %s%s."
          .formatted(
              ClientCommand.quoted(pattern.text()),
              objects.describe("object"),
              versions.count == 0 ? "" : ", and " + versions.describe("earlier version"));
    }
  }

  /** The number of some keys, with the first and the last as examples. */
  private static final class KeyRange {
    private long count;
    private String first = "";
    private String last = "";

    void add(String key) {
      first = count == 0 ? key : first;
      last = key;
      count++;
    }

    String describe(String noun) {
      String examples = first.equals(last) ? first : first + " to kv:" + last;
      return Display.count(count, noun) + (count == 0 ? "" : " (kv:" + examples + ")");
    }
  }
}
