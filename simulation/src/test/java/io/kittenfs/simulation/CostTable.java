package io.kittenfs.simulation;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import io.kittenfs.app.Main;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.kv.ApiDescription;
import io.kittenfs.s3.Operation;
import io.kittenfs.simulation.CostMeter.Cost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The file {@code costs.txt}, and the operations that must have a row in it. */
final class CostTable {

  private static final Pattern JOB =
      Pattern.compile("(?:new TaskQueue\\([^\"\n;]*|\\.job\\()\"([a-z-]+)\"");

  private CostTable() {}

  /**
   * What an operation may cost.
   *
   * @param limit empty if it is not measured
   * @param exceptions empty text, or the rules that it is exempt from, and why
   */
  record Row(Optional<Cost> limit, String exceptions) {

    boolean isExemptFrom(String rule) {
      return exceptions.contains(rule + ": ");
    }
  }

  /** By operation. */
  static Map<String, Row> read() throws IOException {
    Map<String, Row> rows = new LinkedHashMap<>();
    for (String line : lines(CostTable.class, "costs.txt")) {
      if (!line.isEmpty() && !line.startsWith("#")) {
        List<String> cells = Splitter.on('|').trimResults().splitToList(line);
        Optional<Cost> limit =
            cells.get(1).isEmpty()
                ? Optional.empty()
                : Optional.of(
                    new Cost(
                        Long.parseLong(cells.get(1)),
                        Long.parseLong(cells.get(2)),
                        Long.parseLong(cells.get(3))));
        rows.put(cells.get(0), new Row(limit, cells.get(4)));
      }
    }
    return rows;
  }

  private static List<String> lines(Class<?> beside, String name) throws IOException {
    return Resources.readLines(Resources.getResource(beside, name), StandardCharsets.UTF_8);
  }

  /** The operations of S3, the described routes of {@code /kv}, the commands and the jobs. */
  static Set<String> required() throws IOException {
    Set<String> all = new TreeSet<>();
    Stream.of(Operation.values()).forEach(operation -> all.add("s3 " + operation));
    String path = "";
    for (String line : lines(ApiDescription.class, "openapi.yaml")) {
      if (line.matches("  /.*:")) {
        path = line.substring(2, line.length() - 1);
      } else if (line.matches("    (get|put|post|patch|delete):") && path.startsWith("/kv")) {
        all.add(Ascii.toUpperCase(line.substring(4, line.length() - 1)) + " " + path);
      }
    }
    Main.commandLine(CommandContext.ofProcess(Map.of()))
        .getSubcommands()
        .keySet()
        .forEach(command -> all.add("kittenfs " + command));
    jobs().forEach(job -> all.add("job " + job));
    return all;
  }

  /** The names of the task queues in the sources of the nodes. */
  static Set<String> jobs() throws IOException {
    Set<String> jobs = new TreeSet<>();
    for (String module :
        List.of(
            "common/base",
            "common/cluster",
            "store",
            "raft",
            "kv",
            "s3",
            "worker",
            "master",
            "app")) {
      try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          JOB.matcher(Files.readString(file)).results().forEach(found -> jobs.add(found.group(1)));
        }
      }
    }
    return jobs;
  }
}
