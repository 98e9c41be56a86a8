package io.kittenfs.commands.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.api.ClusterProblem;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.StandardOutput;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.model.cluster.ProblemType;
import io.kittenfs.model.cluster.SpaceUse;
import io.kittenfs.text.DiskDirectory;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.backup.BackupStatus;
import io.kittenfs.wire.cluster.RebalanceStatus;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** Shows the state of a cluster. */
@Command(
    name = "status",
    description =
        "Shows whether all objects can be read and written, and the state of the disks. It fails only if some objects cannot; with --check, it fails for any problem.")
public final class Status extends ClientCommand {
  private static final Duration PAUSE = Duration.ofSeconds(2);

  @Option(names = "--json", description = "Print a JSON object for programs.")
  private boolean isJson;

  @Option(names = "--watch", description = "Show the status again every two seconds, until Ctrl-C.")
  private boolean isWatched;

  @Option(
      names = "--check",
      description =
          "For cron: print only problems, and fail if there are any. Ignores work that you have started, such as making three copies.")
  private boolean printsOnlyProblems;

  @Option(
      names = "--details",
      description =
          "Also show each disk's port, how many parts of the store it has, and when its data was last checked.")
  private boolean hasDetails;

  public Status(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    if (printsOnlyProblems) {
      return check(keys);
    }
    while (isWatched) {
      Report now = read(keys);
      if (!isJson) {
        clearScreen();
      }
      print(keys, now);
      StandardOutput.check();
      Uninterruptibles.sleepUninterruptibly(PAUSE);
    }
    Report now = read(keys);
    print(keys, now);
    return isReady(now) ? ExitCode.OK : CommandFailure.UNAVAILABLE;
  }

  private int check(RemoteKeys keys) throws IOException {
    if (isWatched) {
      throw usageError("--check and --watch exclude each other.");
    }
    Report now = read(keys);
    List<ClusterProblem> problems =
        now.problems().stream().filter(problem -> !problem.planned()).toList();
    if (isJson) {
      out().println(WireJson.text(now));
    } else {
      printProblems(problems);
    }
    if (!isReady(now)) {
      return CommandFailure.UNAVAILABLE;
    }
    return problems.isEmpty() ? ExitCode.OK : CommandFailure.FAILED;
  }

  /** Prints each cause with its remedy. Of its consequences, only those for objects matter. */
  private void printProblems(List<ClusterProblem> problems) {
    for (ClusterProblem problem : problems) {
      if (!problem.secondary()) {
        printProblem(problem);
      } else if (problem.type().equals(ProblemType.NOT_READY.wireName())) {
        out().println(problem.text());
      } else if (problem.type().equals(ProblemType.COPIES_MISSING.wireName())) {
        out().println("Some objects lack a copy.");
      }
    }
  }

  private void printProblem(ClusterProblem problem) {
    out().println(problem.text() + " " + problem.remedy());
  }

  /** What {@code --json} prints. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Report(
      List<ClusterProblem> problems,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ClusterProblem> warnings,
      List<WorkerStatus> workers,
      RebalanceStatus rebalance,
      int replicas,
      Map<String, String> masters,
      Boolean takeover,
      Long usableBytes,
      Integer fillsFirst,
      UUID cluster,
      BackupStatus backups) {}

  /** The part of {@code GET /} that a report needs. A member is null if it is unknown. */
  private record State(
      Integer replicas,
      Map<String, String> masters,
      Boolean takeover,
      Long usableBytes,
      Integer fillsFirst,
      UUID cluster,
      BackupStatus backups) {}

  private static Report read(RemoteKeys keys) throws IOException {
    State status = keys.status(State.class);
    Map<Boolean, List<ClusterProblem>> isWarning =
        Stream.of(
                keys.ask(
                    Call.of("GET", "/problems").with("warnings", true), ClusterProblem[].class))
            .collect(Collectors.partitioningBy(it -> ProblemType.isWarning(it.type())));
    return new Report(
        isWarning.get(false),
        isWarning.get(true),
        keys.workers(),
        keys.ask("/rebalance", RebalanceStatus.class),
        Objects.requireNonNullElse(status.replicas(), 1),
        status.masters(),
        status.takeover(),
        status.usableBytes(),
        status.fillsFirst(),
        status.cluster(),
        status.backups());
  }

  /** Whether all keys can be read and written. */
  private static boolean isReady(Report report) {
    return report.problems().stream()
        .map(ClusterProblem::type)
        .noneMatch(ProblemType.NOT_READY.wireName()::equals);
  }

  private void print(RemoteKeys keys, Report report) {
    if (isJson) {
      out().println(WireJson.text(report));
      return;
    }
    out().println("Store at " + keys.urlOnLastAnsweringNode("/"));
    if (isReady(report)) {
      out().println("All objects can be read and written.");
    }
    printCopies(report);
    Optional.ofNullable(report.backups()).map(Status::describe).ifPresent(out()::println);
    printProblems(report.problems());
    report.warnings().forEach(this::printProblem);
    out().println();
    if (hasDetails) {
      printWorkers(out(), report.workers());
    } else {
      printDisks(report.workers());
    }
    if (report.replicas() > 1) {
      out().println("Each object counts at one disk; data includes all copies.");
    }
    printSpace(report.workers());
    if (hasDetails) {
      printChecks(report.workers());
    }
    String progress = ClusterWork.describe(report.rebalance());
    if (!progress.isEmpty()) {
      out().printf("%n%s%n", progress);
    }
    out().flush();
  }

  private static String describe(BackupStatus backups) {
    if (backups.state() == BackupStatus.State.OFF) {
      return "The store makes no backups by itself; KITTEN_BACKUP_TO turns them on.";
    }
    BackupStatus.Backup last = backups.last();
    return (last == null
            ? "No complete backup is known yet."
            : "The last complete backup is of %s. It has %s, and added %s."
                .formatted(
                    Display.timeInSeconds(last.time()),
                    Display.count(last.objects(), "object"),
                    Display.size(last.addedBytes())))
        + (backups.state() == BackupStatus.State.RUNNING ? " A backup is running." : "");
  }

  private void printDisks(List<WorkerStatus> workers) {
    out()
        .printf(
            "%-4s  %-8s  %12s  %9s  %-20s  %s%n",
            "disk", "state", "objects", "data", "free", "machine");
    for (WorkerStatus worker : workers) {
      out()
          .printf(
              "%4d  %-8s  %,12d  %9s  %-20s  %s%n",
              worker.index(),
              worker.state().wireName(),
              worker.clusterKeys(),
              formatDataSize(worker),
              formatFreeSpace(worker),
              NodeUrl.parse(worker.url()).host()
                  + (worker.directory() == null
                      ? ""
                      : "  " + DiskDirectory.of(worker.directory())));
    }
  }

  /** The size of a worker's data, including the copies that it does not lead. */
  private static String formatDataSize(WorkerStatus worker) {
    return Display.size(worker.space() == null ? worker.clusterBytes() : worker.space().values());
  }

  static void printWorkers(PrintWriter out, List<WorkerStatus> workers) {
    boolean hasSeveralDisks = countHosts(workers) < workers.size();
    out.printf(
        "%-6s  %-8s  %5s  %12s  %9s  %-20s  %s%n",
        "disk", "state", "parts", "objects", "data", "disk free", "address");
    for (WorkerStatus worker : workers) {
      out.printf(
          "%6d  %-8s  %5d  %,12d  %9s  %-20s  %s%n",
          worker.index(),
          worker.state().wireName(),
          worker.slots(),
          worker.clusterKeys(),
          formatDataSize(worker),
          formatFreeSpace(worker),
          hasSeveralDisks && worker.directory() != null
              ? worker.url() + "  " + DiskDirectory.of(worker.directory())
              : worker.url());
    }
  }

  private void printCopies(Report report) {
    int copies = report.replicas();
    out()
        .println(
            (report.workers().size() < copies
                    ? "The store has too few disks to keep "
                    : "The store keeps ")
                + (copies == 1 ? "one copy" : copies + " copies")
                + " of each object.");
    if (copies == 1 && countHosts(report.workers()) >= 3) {
      out().println("So that any machine may fail, run `kittenfs cluster copies 3`.");
    } else if (copies == 1 && report.workers().size() > 1 && countHosts(report.workers()) == 1) {
      out()
          .println(
              "A lost disk loses its share of every bucket. With three disks, `kittenfs cluster copies 3` prevents that.");
    }
    if (report.usableBytes() != null) {
      out()
          .println(
              "There is room for about "
                  + Display.size(report.usableBytes())
                  + " more."
                  + describeDiskThatFillsFirst(report));
    }
    if (report.masters() != null) {
      out()
          .println(
              report.masters().entrySet().stream()
                  .map(master -> master.getKey() + " (" + master.getValue() + ")")
                  .collect(Collectors.joining(", ", "Masters: ", ".")));
      if (!report.takeover()) {
        out().println("A standby takes over only with three copies.");
      }
    }
  }

  private static String describeDiskThatFillsFirst(Report report) {
    return report.workers().stream()
        .filter(worker ->
            report.workers().size() > 1 && Objects.equals(worker.index(), report.fillsFirst()))
        .map(worker -> " Disk " + worker.index() + " fills first.")
        .collect(Collectors.joining());
  }

  private static long countHosts(List<WorkerStatus> workers) {
    return workers.stream().map(worker -> NodeUrl.parse(worker.url()).host()).distinct().count();
  }

  /** Prints how each disk is used. Workers that have not reported yet are left out. */
  private void printSpace(List<WorkerStatus> workers) {
    String separator = System.lineSeparator();
    for (WorkerStatus worker : workers) {
      SpaceUse space = worker.space();
      if (space != null) {
        out()
            .printf(
                "%sDisk %d: %s objects, %s kept for undo, %s logs, %s being freed, %s other%n",
                separator,
                worker.index(),
                Display.size(space.values()),
                Display.size(space.kept()),
                Display.size(space.logs()),
                Display.size(space.reclaiming()),
                Display.size(space.other()));
        separator = "";
      }
    }
  }

  private void printChecks(List<WorkerStatus> workers) {
    out().println();
    for (WorkerStatus worker : workers) {
      out()
          .printf(
              "Disk %d: %s%n",
              worker.index(),
              worker.verifiedAt() == null
                  ? "no complete check of all data is known"
                  : "the last check of all data finished at "
                      + worker.verifiedAt().truncatedTo(ChronoUnit.SECONDS));
    }
  }

  private static String formatFreeSpace(WorkerStatus worker) {
    return worker.diskTotal() == null
        ? "unknown"
        : Display.size(worker.diskFree()) + " of " + Display.size(worker.diskTotal());
  }
}
