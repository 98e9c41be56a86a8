package io.kittenfs.commands.objects;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.api.internal.KeyPage;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.HumanSizes;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.StandardOutput;
import io.kittenfs.commands.TimeOption;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.commands.selection.PastKeys;
import io.kittenfs.commands.selection.Sources;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.http.RequestNotes;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.wire.ListedKey;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists keys. */
@Command(name = "ls", description = "Lists the objects directly in a folder, with their sizes.")
public final class Ls extends ClientCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "kv:PREFIX",
      defaultValue = "kv:",
      description = "A bucket, a folder or the start of a name, such as kv:photos/.")
  private String prefixArgument;

  @Option(
      names = {"-r", "-R", "--recursive"},
      description = "Also list the objects in all subfolders.")
  private boolean isRecursive;

  @Option(
      names = {"-l", "--long"},
      description = "Also show when each object was stored, and when it expires.")
  private boolean usesLongFormat;

  @Option(
      names = "--deleted",
      description =
          "List the deleted objects that undo can bring back. With -l, also show when they were deleted.")
  private boolean listsDeleted;

  @Option(
      names = "--versions",
      description =
          "List the history of each object, the newest first: old versions, deletions, and what undo keeps. An admin also sees which token or user made each change.")
  private boolean listsVersions;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      description =
          "List the objects as they were at this time, such as Tuesday, '2026-03-01 12:00' or '2d ago'.")
  private TimeOption pastTime;

  @Option(names = "--json", description = "Print a line of JSON for each object or folder.")
  private boolean isJson;

  @Mixin private HumanSizes sizes;

  private boolean hasFoundAny;

  public Ls(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    int exitCode = list(keys);
    String wanted = key(prefixArgument);
    if (exitCode == ExitCode.OK && !hasFoundAny && !wanted.isEmpty()) {
      // A folder that exists may have no deleted objects, or may have had none at that time.
      boolean isFiltered = listsDeleted || pastTime != null;
      if (!isFiltered || !new KeyVersions(keys).hasAny(wanted)) {
        new Sources(keys).requireMayBeEmpty(wanted);
      }
    }
    return exitCode;
  }

  private int list(RemoteKeys keys) throws IOException {
    Map<String, String> parameters = new HashMap<>();
    if (!isRecursive) {
      parameters.put("delimiter", "/");
    }
    if (listsDeleted) {
      parameters.put("deleted", "true");
    }
    String wanted = prefix(prefixArgument);
    if (wanted.isEmpty() && !isRecursive && !listsDeleted && !listsVersions && pastTime == null) {
      try {
        return list(keys, wanted, parameters);
      } catch (CommandFailure e) {
        listFoldersOfToken(keys, e);
        return ExitCode.OK;
      }
    }
    if (Stream.of(listsDeleted, listsVersions, pastTime != null).filter(given -> given).count()
        > 1) {
      throw usageError("Give only one of --deleted, --versions and --at.");
    }
    if (listsVersions || pastTime != null) {
      Optional.ofNullable(pastTime)
          .ifPresent(time -> parameters.put("at", time.time(context().clock()).toString()));
      FailureLog failures = new FailureLog(messages());
      listHistory(new KeyVersions(keys), wanted, parameters, failures);
      return failures.exitCode();
    }
    return list(keys, wanted, parameters);
  }

  /** A part of the answer to {@code GET /whoami}. */
  record Self(List<String> rights, List<String> prefixes) {}

  /**
   * Prints the folders of a token that may read only those, in place of the top level. For any
   * other token, throws the refusal.
   */
  private void listFoldersOfToken(RemoteKeys keys, CommandFailure refusal) throws IOException {
    Self self;
    try {
      self = refusal.hasStatusOf(ErrorCode.FORBIDDEN) ? keys.ask("/whoami", Self.class) : null;
    } catch (CommandFailure e) {
      refusal.addSuppressed(e);
      throw refusal;
    }
    if (self == null || self.prefixes().isEmpty() || !self.rights().contains("read")) {
      throw refusal;
    }
    self.prefixes().forEach(this::printFolder);
  }

  private int list(RemoteKeys keys, String prefix, Map<String, String> parameters)
      throws IOException {
    String wanted = prefix;
    Optional<String> after = Optional.empty();
    do {
      KeyPage page = keys.page(wanted, after, parameters);
      if (isFolder(page, wanted)) {
        wanted += "/";
        page = keys.page(wanted, after, parameters);
      }
      if (wanted.equals("/")
          && after.isEmpty()
          && page.keys().isEmpty()
          && page.prefixes().isEmpty()) {
        throw emptyNameError(prefixArgument);
      }
      hasFoundAny |= !page.prefixes().isEmpty() || !page.keys().isEmpty();
      page.prefixes().forEach(this::printFolder);
      page.keys().forEach(this::printKey);
      StandardOutput.check();
      after = Optional.ofNullable(page.next());
    } while (after.isPresent());
    return ExitCode.OK;
  }

  private void listHistory(
      KeyVersions versions, String keyPrefix, Map<String, String> parameters, FailureLog failures)
      throws IOException {
    versions
        .pages(keyPrefix, parameters)
        .forEach(page -> {
          if (page.versions().isEmpty()
              && page.prefixes().equals(List.of(keyPrefix + "/"))
              && !keyPrefix.endsWith("/")) {
            listHistory(versions, keyPrefix + "/", parameters, failures);
            return;
          }
          hasFoundAny |= !page.prefixes().isEmpty() || !page.versions().isEmpty();
          page.prefixes().forEach(this::printFolder);
          page.versions().forEach(entry -> printVersion(entry, failures));
          StandardOutput.check();
          if (pastTime != null && page.next() == null) {
            PastKeys.report(page.gapsBelow(keyPrefix), failures);
          }
        });
  }

  private void printVersion(VersionEntry entry, FailureLog failures) {
    if (entry.kind() == VersionEntry.Kind.LOST) {
      failures.add("kv:" + entry.key(), PastKeys.LOST_MESSAGE);
    } else if (isJson) {
      out().println(WireJson.text(entry));
    } else if (pastTime != null) {
      printKey(entry.value());
    } else {
      out()
          .printf(
              "%15s  %s  %s  %-7s  %s%s%n",
              entry.value() == null ? "" : sizes.format(entry.value().size()),
              Display.timeInSeconds(entry.storedAt()),
              entry.version(),
              stateText(entry),
              printable(entry.key()),
              lockText(entry) + authorsText(entry));
    }
  }

  private static String stateText(VersionEntry entry) {
    return switch (entry.kind()) {
      case MARKER -> "deleted";
      case UNDO -> entry.held() ? "held" : "kept";
      default -> entry.latest() ? "present" : "old";
    };
  }

  private static String lockText(VersionEntry entry) {
    return entry.lock() == null
        ? ""
        : "  locked " + ListedKey.lockOf(entry).describe(entry.latest());
  }

  private static String authorsText(VersionEntry entry) {
    // Only undo entries show who ended them. For a version, the next entry of the history shows
    // that.
    boolean showsEnd = entry.endedBy() != null && entry.kind() == VersionEntry.Kind.UNDO;
    return (entry.storedBy() == null
            ? ""
            : "  by " + printable(RequestNotes.Sender.readable(entry.storedBy())))
        + (showsEnd
            ? "  deleted or replaced by " + printable(RequestNotes.Sender.readable(entry.endedBy()))
            : "");
  }

  /** Whether the prefix names a folder without its slash, and the page has only that folder. */
  private static boolean isFolder(KeyPage page, String keyPrefix) {
    return page.keys().isEmpty()
        && page.prefixes().size() == 1
        && page.prefixes().get(0).equals(keyPrefix + "/");
  }

  /**
   * Whether a key is left out of the output. The keys of unfinished uploads are hidden when the
   * whole store is listed, except with {@code --json}.
   */
  private boolean isHidden(String key) {
    return !isJson && key(prefixArgument).isEmpty() && InternalKeys.isInReservedFolder(key);
  }

  private void printFolder(String prefix) {
    if (isJson) {
      out().println(WireJson.text(Map.of("prefix", prefix)));
    } else {
      print("", GivenTimes.NONE, prefix);
    }
  }

  private void printKey(ListingEntry listed) {
    if (isJson) {
      out().println(WireJson.text(listed));
      return;
    }
    RemoteKeys.Entry entry = RemoteKeys.entry(listed);
    GivenTimes times =
        listed.deletedAt() != null
            ? new GivenTimes(Optional.of(listed.deletedAt()), entry.times().expires())
            : entry.times();
    print(sizes.format(entry.size()), times, entry.key());
  }

  private void print(String size, GivenTimes times, String key) {
    if (isHidden(key)) {
      return;
    }
    if (usesLongFormat) {
      out()
          .printf(
              "%15s  %20s  %s%s%n",
              size,
              times.modified().map(Display::timeInSeconds).orElse(""),
              printable(key),
              times
                  .expires()
                  .map(end -> "  (expires " + Display.timeInSeconds(end) + ")")
                  .orElse(""));
    } else {
      out().printf("%15s  %s%n", size, printable(key));
    }
  }
}
