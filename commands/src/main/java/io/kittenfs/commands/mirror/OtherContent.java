package io.kittenfs.commands.mirror;

import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.RemoteKeys;
import java.io.IOException;
import java.util.Optional;

/** Finds the content of a target that a new mirror could overwrite or delete. For a single use. */
final class OtherContent {
  private static final int MAX_NAMED = 20;

  private final Feed source;
  private final Scope scope;
  private final MirrorTarget target;

  /**
   * The lines for the objects that the first run would overwrite or delete. They are printed before
   * those that it keeps.
   */
  private final Lines changed = new Lines();

  private final Lines kept = new Lines();

  OtherContent(Feed source, Scope scope, MirrorTarget target) {
    this.source = source;
    this.scope = scope;
    this.target = target;
  }

  /** Lines for the user; empty if the source has everything that the target has. */
  Optional<String> describe() throws IOException {
    target.list(this::examine);
    return Optional.of(changed.text() + kept.text()).filter(text -> !text.isEmpty());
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
      kept.add("keep for now", target.describe(name));
    } else {
      changed.add(entry.isPresent() ? "overwrite" : "delete", target.describe(name));
    }
  }

  private static final class Lines {
    private final StringBuilder first = new StringBuilder();
    private long count;

    void add(String verb, String name) {
      count++;
      if (count <= MAX_NAMED) {
        first.append("  %s %s%n".formatted(verb, ClientCommand.printable(name)));
      }
    }

    String text() {
      return first + (count > MAX_NAMED ? "  and %,d more%n".formatted(count - MAX_NAMED) : "");
    }
  }
}
