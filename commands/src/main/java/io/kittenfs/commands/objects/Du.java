package io.kittenfs.commands.objects;

import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.HumanSizes;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.commands.selection.Sources;
import io.kittenfs.model.InternalKeys;
import java.io.IOException;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sums up the sizes of folders. */
@Command(
    name = "du",
    description =
        "Shows each subfolder's size and number of objects, and the total. The sizes include old versions.")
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

  private Sizes currentFolderSizes = new Sizes();

  private record Sizes(LongSummaryStatistics present, LongSummaryStatistics old) {
    Sizes() {
      this(new LongSummaryStatistics(), new LongSummaryStatistics());
    }

    long bytes() {
      return present.getSum() + old.getSum();
    }
  }

  public Du(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    String top = prefix(folderArgument);
    OldVersionSizes versions =
        new OldVersionSizes(
            keys, KeyVersions.firstCall(RemoteKeys.folder(top), Map.of("former", "true")));
    // This comes first, so that a server that is too old is refused before any row is printed.
    var _ = versions.hasNext();
    Sizes total = new Sizes();
    LongSummaryStatistics old = total.old();
    ObjLongConsumer<String> addVersion =
        (key, size) -> {
          if (isInternal(key, top)) {
            return;
          }
          enter(subfolderOf(key, top));
          currentFolderSizes.old().accept(size);
          old.accept(size);
        };
    if (!top.equals(RemoteKeys.folder(top))) {
      new OldVersionSizes(keys, KeyVersions.firstCallOf(top))
          .readUpTo(Optional.empty(), addVersion);
    }
    keys.walk(
        top,
        entry -> {
          if (isInternal(entry.key(), top)) {
            return;
          }
          versions.readUpTo(Optional.of(entry.key()), addVersion);
          enter(subfolderOf(entry.key(), top));
          currentFolderSizes.present().accept(entry.size());
          total.present().accept(entry.size());
        });
    versions.readUpTo(Optional.empty(), addVersion);
    enter("");
    if (total.present().getCount() == 0 && old.getCount() == 0) {
      if (top.equals("/")) {
        throw emptyNameError(folderArgument);
      }
      new Sources(keys).requireMayBeEmpty(top);
    }
    print(total, top);
    if (old.getCount() > 0) {
      messages()
          .printf(
              "%s %s of that. `kittenfs ls -r --versions %s` lists them.%n",
              Display.count(old.getCount(), "old version takes", "old versions take"),
              isExact ? Display.count(old.getSum(), "byte") : Display.size(old.getSum()),
              printable(quoted("kv:" + RemoteKeys.folder(top))));
    }
    return ExitCode.OK;
  }

  /** The store's own keys count only if the user names their folder. */
  private static boolean isInternal(String key, String top) {
    return top.isEmpty() && InternalKeys.isInReservedFolder(key);
  }

  /** The folder directly below the top that has a key; empty text for a key in no such folder. */
  private static String subfolderOf(String key, String top) {
    return key.substring(0, key.indexOf('/', RemoteKeys.folder(top).length()) + 1);
  }

  private void enter(String folder) {
    if (!folder.equals(currentFolder)) {
      if (!currentFolder.isEmpty() && !showsOnlyTotal) {
        print(currentFolderSizes, currentFolder);
      }
      currentFolder = folder;
      currentFolderSizes = new Sizes();
    }
  }

  private void print(Sizes sizes, String folder) {
    long count = sizes.present().getCount();
    if (isExact) {
      out().println(sizes.bytes() + "\t" + count + "\tkv:" + printable(folder));
    } else {
      out()
          .printf(
              "%8s %,12d  kv:%s%s%n",
              Display.size(sizes.bytes()),
              count,
              printable(folder),
              sizes.old().getCount() == 0
                  ? ""
                  : "  (" + Display.size(sizes.old().getSum()) + " in old versions)");
    }
  }
}
