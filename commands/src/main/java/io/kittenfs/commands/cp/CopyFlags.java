package io.kittenfs.commands.cp;

import io.kittenfs.commands.selection.Selection;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags of {@code cp} and {@code mv}. A picocli mixin. */
final class CopyFlags {
  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask before overwriting objects that undo cannot bring back.")
  private boolean isSure;

  @Mixin private Selection selection;

  boolean isSure() {
    return isSure;
  }

  Selection selection() {
    return selection;
  }
}
