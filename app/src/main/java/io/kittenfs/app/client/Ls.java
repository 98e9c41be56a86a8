package io.kittenfs.app.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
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

  public Ls(Map<String, String> environment) {
    super(environment);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    if (isRecursive) {
      keys.list(key(prefix), entry -> print(entry.size(), entry.key()));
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
      page.path("prefixes").forEach(folder -> out().printf("%15s  %s%n", "", folder.asText()));
      page.path("keys")
          .forEach(entry -> print(entry.path("size").asLong(), entry.path("key").asText()));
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

  private void print(long size, String key) {
    out().printf("%,15d  %s%n", size, key);
  }
}
