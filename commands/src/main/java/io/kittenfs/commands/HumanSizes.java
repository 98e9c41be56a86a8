package io.kittenfs.commands;

import picocli.CommandLine.Option;

/**
 * A picocli mixin that makes {@code -h} mean human-readable sizes, as in {@code ls -h}, instead of
 * help.
 */
public final class HumanSizes {
  @Option(
      names = {"-h", "--human-readable"},
      description = "Show sizes such as 1.5 MB.")
  private boolean isHumanReadable;

  @Option(names = "--help", usageHelp = true, description = "Show this help message and exit.")
  private boolean unusedHelp;

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Print version information and exit.")
  private boolean unusedVersion;

  public String format(long bytes) {
    return isHumanReadable ? Display.size(bytes) : "%,d".formatted(bytes);
  }
}
