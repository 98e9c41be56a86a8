package io.kittenfs.app.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.model.NodeUrl;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** Shows the state of a cluster. */
@Command(
    name = "status",
    description = "Shows whether all keys can be read and written, and the state of the workers.")
public final class Status extends ClientCommand {
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final String CLEAR_SCREEN = "\033[H\033[2J";

  @Option(names = "--json", description = "Print a JSON object for programs.")
  private boolean isJson;

  @Option(names = "--watch", description = "Show it again every two seconds, until Ctrl-C.")
  private boolean isWatched;

  @Option(
      names = "--check",
      description =
          "For cron: print only problems, and exit with other than 0 if there is one. Planned work is none.")
  private boolean isCheck;

  public Status(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    if (isCheck) {
      return check(keys);
    }
    while (isWatched) {
      ObjectNode now = read(keys);
      out().print(isJson ? "" : CLEAR_SCREEN);
      print(keys, now);
      StandardOutput.check();
      Uninterruptibles.sleepUninterruptibly(PAUSE);
    }
    ObjectNode now = read(keys);
    print(keys, now);
    return isReady(now) ? ExitCode.OK : CommandFailure.UNAVAILABLE;
  }

  private int check(RemoteKeys keys) throws IOException {
    if (isWatched) {
      throw wrong("--check and --watch exclude each other.");
    }
    ObjectNode now = read(keys);
    List<JsonNode> problems =
        now.path("problems")
            .valueStream()
            .filter(problem -> !problem.path("planned").asBoolean())
            .toList();
    if (isJson) {
      out().println(now);
    } else {
      problems.forEach(this::printProblem);
    }
    if (!isReady(now)) {
      return CommandFailure.UNAVAILABLE;
    }
    return problems.isEmpty() ? ExitCode.OK : CommandFailure.FAILED;
  }

  private void printProblem(JsonNode problem) {
    out().println(problem.path("text").asText() + " " + problem.path("remedy").asText());
  }

  private static ObjectNode read(RemoteKeys keys) throws IOException {
    ObjectNode all = JsonNodeFactory.instance.objectNode();
    JsonNode node = keys.ask("/");
    if (node.path("node").asText().equals("worker")) {
      throw new CommandFailure(
          keys.liveUrl("/")
              + " is a worker, which does not know the state of the cluster. Set KITTEN_URL to "
              + node.path("master").asText("a master")
              + ".",
          CommandFailure.NOT_FOUND);
    }
    for (String part : List.of("problems", "workers", "rebalance")) {
      all.set(part, keys.ask("/" + part));
    }
    Stream.of("replicas", "masters", "takeover", "usable_bytes")
        .filter(node::has)
        .forEach(part -> all.set(part, node.get(part)));
    return all;
  }

  /** Whether all keys can be read and written. */
  private static boolean isReady(ObjectNode now) {
    return now.path("problems").findValuesAsText("type").stream().noneMatch("not-ready"::equals);
  }

  private void print(RemoteKeys keys, ObjectNode now) {
    if (isJson) {
      out().println(now);
      return;
    }
    out().println("Cluster at " + keys.liveUrl("/"));
    if (isReady(now)) {
      out().println("All keys can be read and written.");
    }
    printCopies(now);
    now.path("problems").forEach(this::printProblem);
    out().println();
    printWorkers(out(), now.path("workers"));
    if (now.path("replicas").asInt(1) > 1) {
      out()
          .println("Slots and keys count at the worker that leads them; data includes all copies.");
    }
    printSpace(now.path("workers"));
    String progress = ClusterWork.describe(now.path("rebalance"));
    if (!progress.isEmpty()) {
      out().printf("%n%s%n", progress);
    }
    out().flush();
  }

  static void printWorkers(PrintWriter out, JsonNode workers) {
    out.printf(
        "%-6s  %-8s  %5s  %12s  %9s  %-20s  %s%n",
        "worker", "state", "slots", "keys", "data", "disk free", "address");
    for (JsonNode worker : workers) {
      out.printf(
          "%6d  %-8s  %5d  %,12d  %9s  %-20s  %s%n",
          worker.path("index").asInt(),
          worker.path("state").asText(),
          worker.path("slots").asInt(),
          worker.path("cluster_keys").asLong(),
          // Also the copies that it does not lead.
          size(worker.at("/space/values").asLong(worker.path("cluster_bytes").asLong())),
          disk(worker),
          worker.path("url").asText());
    }
  }

  private void printCopies(JsonNode now) {
    int copies = now.path("replicas").asInt(1);
    out()
        .println(
            "The cluster keeps "
                + (copies == 1 ? "one copy" : copies + " copies")
                + " of each value.");
    if (copies == 1 && hosts(now.path("workers")) >= 3) {
      out().println("So that any machine may fail, run `kittenfs cluster copies 3`.");
    }
    if (now.has("usable_bytes")) {
      out()
          .println("There is room for about " + size(now.path("usable_bytes").asLong()) + " more.");
    }
    if (now.has("masters")) {
      out()
          .println(
              now.path("masters").properties().stream()
                  .map(master -> master.getKey() + " (" + master.getValue().asText() + ")")
                  .collect(Collectors.joining(", ", "Masters: ", ".")));
      if (!now.path("takeover").asBoolean()) {
        out()
            .println(
                "A standby takes over only with three copies, and once all workers are upgraded.");
      }
    }
  }

  private static long hosts(JsonNode workers) {
    return workers
        .valueStream()
        .map(worker -> NodeUrl.parse(worker.path("url").asText()).host())
        .distinct()
        .count();
  }

  /** Workers of earlier releases, and those that have not reported yet, are left out. */
  private void printSpace(JsonNode workers) {
    String separator = System.lineSeparator();
    for (JsonNode worker : workers) {
      JsonNode space = worker.path("space");
      if (space.isObject()) {
        out()
            .printf(
                "%sDisk of worker %d: %s values, %s kept for undo, %s logs, %s being freed, %s other%n",
                separator,
                worker.path("index").asInt(),
                size(space.path("values").asLong()),
                size(space.path("kept").asLong()),
                size(space.path("logs").asLong()),
                size(space.path("reclaiming").asLong()),
                size(space.path("other").asLong()));
        separator = "";
      }
    }
  }

  private static String disk(JsonNode worker) {
    return worker.path("disk_total").isNull()
        ? "unknown"
        : size(worker.path("disk_free").asLong())
            + " of "
            + size(worker.path("disk_total").asLong());
  }

  /** Such as 1.2 GB. */
  static String size(long bytes) {
    String[] units = {"B", "kB", "MB", "GB", "TB", "PB"};
    double number = bytes;
    int unit = 0;
    while (number >= 999.5 && unit < units.length - 1) {
      number /= 1000;
      unit++;
    }
    return String.format(
        Locale.ROOT, number < 9.95 && unit > 0 ? "%.1f %s" : "%.0f %s", number, units[unit]);
  }
}
