package io.kittenfs.app.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.model.GivenTimes;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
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
  private String prefix;

  @Option(
      names = {"-r", "--recursive"},
      description = "List all levels.")
  private boolean isRecursive;

  @Option(
      names = {"-l", "--long"},
      description = "Also show when each value was stored, and when it expires.")
  private boolean isLong;

  public Ls(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    if (isRecursive) {
      keys.list(key(prefix), this::print);
      return ExitCode.OK;
    }
    String wanted = key(prefix);
    Optional<String> after = Optional.empty();
    do {
      JsonNode page = keys.page(wanted, after, Map.of("delimiter", "/"));
      if (isFolder(page, wanted)) {
        wanted += "/";
        page = keys.page(wanted, after, Map.of("delimiter", "/"));
      }
      page.path("prefixes").forEach(folder -> print("", GivenTimes.NONE, folder.asText()));
      page.path("keys").forEach(entry -> print(RemoteKeys.entry(entry)));
      after = Optional.ofNullable(page.path("next").asText(null));
    } while (after.isPresent());
    return ExitCode.OK;
  }

  /** Whether a folder without its slash is all that was found. */
  private static boolean isFolder(JsonNode page, String wanted) {
    return page.path("keys").isEmpty()
        && page.path("prefixes").size() == 1
        && page.path("prefixes").path(0).asText().equals(wanted + "/");
  }

  private void print(RemoteKeys.Entry entry) {
    print("%,d".formatted(entry.size()), entry.times(), entry.key());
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
