package io.kittenfs.commands;

import picocli.CommandLine.Option;

/** Gives {@code -h} the meaning that it has in a shell, in place of help. A picocli mixin. */
public final class HumanSizes {
  @Option(
      names = {"-h", "--human-readable"},
      description = "Show sizes such as 1.5 MB.")
  private boolean isWanted;

  @Option(names = "--help", usageHelp = true, description = "Show this help message and exit.")
  private boolean unusedHelp;

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Print version information and exit.")
  private boolean unusedVersion;

  public String of(long bytes) {
    return isWanted ? Display.size(bytes) : "%,d".formatted(bytes);
  }
}
