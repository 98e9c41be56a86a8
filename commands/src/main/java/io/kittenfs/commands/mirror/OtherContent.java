package io.kittenfs.commands.mirror;

import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.RemoteKeys;
import java.io.IOException;
import java.util.Optional;

/** Finds the content of a target that a new mirror could overwrite or delete. For a single use. */
final class OtherContent {
  private static final int MAX_LISTED_NAMES = 20;

  private final Feed source;
  private final Scope scope;
  private final MirrorTarget target;

  /**
   * The lines for the objects that the first run would overwrite or delete. They are printed before
   * those that it keeps.
   */
  private final ReportLines linesOfChangedObjects = new ReportLines();

  private final ReportLines linesOfKeptObjects = new ReportLines();

  OtherContent(Feed source, Scope scope, MirrorTarget target) {
    this.source = source;
    this.scope = scope;
    this.target = target;
  }

  /** Lines for the user; empty if the source has everything that the target has. */
  Optional<String> describe() throws IOException {
    target.list(this::examine);
    return Optional.of(linesOfChangedObjects.text() + linesOfKeptObjects.text())
        .filter(text -> !text.isEmpty());
  }

  private void examine(String name) throws IOException {
    if (scope.isInternal(name)) {
      return;
    }
    String key = source.prefix() + name;
    Optional<RemoteKeys.Entry> entry = source.keys().find(key);
    boolean isInSource =
        entry.isPresent()
            ? target.isCurrent(entry.get(), name)
            : target instanceof FolderTarget && name.endsWith("/") && !source.keys().isEmpty(key);
    if (isInSource) {
      return;
    }
    if (scope.skips(name) || (entry.isEmpty() && !scope.deletes())) {
      linesOfKeptObjects.add("keep for now", target.describe(name));
    } else {
      linesOfChangedObjects.add(entry.isPresent() ? "overwrite" : "delete", target.describe(name));
    }
  }

  private static final class ReportLines {
    private final StringBuilder firstLines = new StringBuilder();
    private long lineCount;

    void add(String verb, String name) {
      lineCount++;
      if (lineCount <= MAX_LISTED_NAMES) {
        firstLines.append("  %s %s%n".formatted(verb, ClientCommand.printable(name)));
      }
    }

    String text() {
      return firstLines
          + (lineCount > MAX_LISTED_NAMES
              ? "  and %,d more%n".formatted(lineCount - MAX_LISTED_NAMES)
              : "");
    }
  }
}
