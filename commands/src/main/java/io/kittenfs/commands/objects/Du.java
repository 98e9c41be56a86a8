package io.kittenfs.commands.objects;

import io.kittenfs.api.VersionEntry;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.HumanSizes;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.commands.selection.Sources;
import io.kittenfs.error.ErrorCode;
import java.io.IOException;
import java.util.LongSummaryStatistics;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sums up the sizes of folders. */
@Command(
    name = "du",
    description =
        "Shows each subfolder's size and number of objects, and the total. Also says how much old versions take.")
public final class Du extends ClientCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "kv:FOLDER",
      defaultValue = "kv:",
      description = "Such as kv:photos/.")
  private String folderArgument;

  @Option(
      names = {"-s", "--summarize"},
      description = "Show only the total.")
  private boolean showsOnlyTotal;

  @Option(
      names = {"-b", "--bytes"},
      description = "Show exact numbers, for programs.")
  private boolean isExact;

  /** Accepted and ignored: sizes are human-readable by default. */
  @Mixin private HumanSizes unusedSizes;

  /**
   * The folder that the listing has reached; empty text for none. The keys of a folder are listed
   * together.
   */
  private String currentFolder = "";

  private LongSummaryStatistics currentFolderSizes = new LongSummaryStatistics();

  public Du(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    String top = prefix(folderArgument);
    // This comes first, so that a server that is too old is refused before any row is printed.
    LongSummaryStatistics old = oldVersions(keys, RemoteKeys.folder(top));
    LongSummaryStatistics total = new LongSummaryStatistics();
    keys.walk(
        top,
        entry -> {
          enter(
              entry
                  .key()
                  .substring(0, entry.key().indexOf('/', RemoteKeys.folder(top).length()) + 1));
          currentFolderSizes.accept(entry.size());
          total.accept(entry.size());
        });
    enter("");
    if (total.getCount() == 0 && old.getCount() == 0) {
      if (top.equals("/")) {
        throw emptyNameError(folderArgument);
      }
      new Sources(keys).requireMayBeEmpty(top);
    }
    print(total, top);
    if (old.getCount() > 0) {
      messages()
          .printf(
              "%s another %s. `kittenfs ls -r --versions %s` lists them.%n",
              Display.count(old.getCount(), "old version takes", "old versions take"),
              isExact ? Display.count(old.getSum(), "byte") : Display.size(old.getSum()),
              printable(quoted("kv:" + RemoteKeys.folder(top))));
    }
    return ExitCode.OK;
  }

  /** The sizes of the old and held versions in a folder; none if the token may not list them. */
  private static LongSummaryStatistics oldVersions(RemoteKeys keys, String folder)
      throws IOException {
    LongSummaryStatistics sizes = new LongSummaryStatistics();
    try {
      new KeyVersions(keys)
          .history(folder, Map.of("former", "true"))
          .forEach(entry -> {
            if (entry.value() != null
                && (entry.kind() == VersionEntry.Kind.VERSION ? !entry.latest() : entry.held())) {
              sizes.accept(entry.value().size());
            }
          });
    } catch (CommandFailure e) {
      // The past of a bucket refuses the list as an invalid request.
      if (!e.hasStatusOf(ErrorCode.FORBIDDEN) && !e.hasStatusOf(ErrorCode.INVALID_REQUEST)) {
        throw e;
      }
    }
    return sizes;
  }

  private void enter(String folder) {
    if (!folder.equals(currentFolder)) {
      if (!currentFolder.isEmpty() && !showsOnlyTotal) {
        print(currentFolderSizes, currentFolder);
      }
      currentFolder = folder;
      currentFolderSizes = new LongSummaryStatistics();
    }
  }

  private void print(LongSummaryStatistics sizes, String folder) {
    if (isExact) {
      out().println(sizes.getSum() + "\t" + sizes.getCount() + "\tkv:" + printable(folder));
    } else {
      out()
          .printf(
              "%8s %,12d  kv:%s%n",
              Display.size(sizes.getSum()), sizes.getCount(), printable(folder));
    }
  }
}
