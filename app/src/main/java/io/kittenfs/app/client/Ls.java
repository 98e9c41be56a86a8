package io.kittenfs.app.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.kittenfs.model.GivenTimes;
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
      JsonNode page = keys.page(wanted, after, parameters);
      if (isFolder(page, wanted)) {
        wanted += "/";
        page = keys.page(wanted, after, parameters);
      }
      if (wanted.equals("/")
          && after.isEmpty()
          && page.path("keys").isEmpty()
          && page.path("prefixes").isEmpty()) {
        throw namesNothing(place);
      }
      page.path("prefixes").forEach(this::printFolder);
      page.path("keys").forEach(this::printKey);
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

  private void printFolder(JsonNode prefix) {
    if (isJson) {
      out().println(JsonNodeFactory.instance.objectNode().put("prefix", prefix.asText()));
    } else {
      print("", GivenTimes.NONE, prefix.asText());
    }
  }

  private void printKey(JsonNode listed) {
    if (isJson) {
      out().println(listed);
      return;
    }
    RemoteKeys.Entry entry = RemoteKeys.entry(listed);
    GivenTimes times =
        listed.has("deleted_at")
            ? new GivenTimes(
                Optional.of(Instant.parse(listed.path("deleted_at").asText())),
                entry.times().expires())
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
