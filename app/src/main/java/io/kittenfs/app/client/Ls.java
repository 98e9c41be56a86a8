package io.kittenfs.app.client;

import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.internal.KeyPage;
import io.kittenfs.model.GivenTimes;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists keys. */
@Command(name = "ls", description = "Lists the keys of one level with their sizes.")
public final class Ls extends ClientCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "kv:PREFIX",
      defaultValue = "kv:",
      description = "Prefix of the keys, such as kv:photos/.")
  private String place;

  @Option(
      names = {"-r", "-R", "--recursive"},
      description = "List all levels.")
  private boolean isRecursive;

  @Option(
      names = {"-l", "--long"},
      description = "Also show when each value was stored, and when it expires.")
  private boolean isLong;

  @Option(
      names = "--deleted",
      description =
          "List the deleted keys that undo can bring back; with -l, when they were deleted.")
  private boolean isOfDeleted;

  @Option(names = "--json", description = "Print a line of JSON for each key or folder.")
  private boolean isJson;

  @Mixin private HumanSizes sizes;

  public Ls(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    Map<String, String> parameters = new HashMap<>();
    if (!isRecursive) {
      parameters.put("delimiter", "/");
    }
    if (isOfDeleted) {
      parameters.put("deleted", "true");
    }
    String wanted = prefix(place);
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
        throw namesNothing(place);
      }
      page.prefixes().forEach(this::printFolder);
      page.keys().forEach(this::printKey);
      after = Optional.ofNullable(page.next());
    } while (after.isPresent());
    return ExitCode.OK;
  }

  /** Whether a folder without its slash is all that was found. */
  private static boolean isFolder(KeyPage page, String wanted) {
    return page.keys().isEmpty()
        && page.prefixes().size() == 1
        && page.prefixes().get(0).equals(wanted + "/");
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
    print(sizes.of(entry.size()), times, entry.key());
  }

  private void print(String size, GivenTimes times, String key) {
    if (isLong) {
      out()
          .printf(
              "%15s  %20s  %s%s%n",
              size,
              times.modified().map(Ls::seconds).orElse(""),
              printable(key),
              times.expires().map(end -> "  (expires " + seconds(end) + ")").orElse(""));
    } else {
      out().printf("%15s  %s%n", size, key);
    }
  }

  static String seconds(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
