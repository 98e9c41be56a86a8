package io.kittenfs.app.serve;

import io.kittenfs.access.ChosenKeys;
import io.kittenfs.app.home.Home;
import io.kittenfs.app.home.NodeFlags;
import io.kittenfs.app.home.ThisProgram;
import io.kittenfs.cli.S3Options;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.wire.cluster.DiskFault;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;

/** What {@code kittenfs serve} prints about its server. */
final class StartReport implements KittenServer.Listener {
  private static final String HOW_TO_STOP = "Ctrl-C stops it.";

  private final ServerSettings settings;
  private final NodeFlags flags;
  private final Home home;
  private final NodeSettings nodes;
  private final PrintWriter out;
  private final PrintWriter errors;

  /** Completed with the exit code when a worker must stop. */
  private final CompletableFuture<Integer> exitCodeOnStop = new CompletableFuture<>();

  StartReport(ServerSettings settings, NodeSettings nodes, CommandLine command) {
    this.settings = settings;
    this.flags = nodes.flags();
    this.home = flags.home();
    this.nodes = nodes;
    this.out = command.getOut();
    this.errors = command.getErr();
  }

  /**
   * What the directory had before this start.
   *
   * @param isNew whether it had nothing
   * @param generatesSecret whether it had no secret, and none was given
   */
  record StateBeforeStart(
      boolean isNew, boolean hadSecret, boolean hadJoined, boolean generatesSecret) {}

  /**
   * Prints the report of a server that serves all keys.
   *
   * @param joinUrls the masters of {@code --join}, with commas between them
   */
  void printReady(
      KittenServer server, Placement placement, Optional<String> joinUrls, StateBeforeStart before)
      throws IOException {
    String url = flags.url(server.address().port());
    out.printf("KittenFS is ready: %s/%n", url);
    out.printf(
        "Data is in %s%s%n%n",
        nodes.disks().usedDirectoriesByNumber().values().stream()
            .map(directory -> directory.toAbsolutePath().normalize().toString())
            .collect(Collectors.joining(", ")),
        before.isNew() ? " (new)" : "");
    FirstSteps steps = new FirstSteps(out, nodes);
    if (joinUrls.isPresent()) {
      steps.printCopies(server.view(), url);
    } else if (nodes.disks().directoriesForWorkers().size() > 1) {
      printDisks(
          server.view().copies(),
          nodes.disks().directoriesForWorkers().size(),
          server.hasAllDisks());
    }
    Optional<ChosenKeys> root = S3Options.rootUserKeys(nodes.variables());
    if (root.isPresent()) {
      steps.printRootLogin(url, root.get().accessKey());
    } else if (Files.exists(home.secret())) {
      boolean needsToken =
          (!before.hadSecret() || !before.hadJoined())
              && placement.createsFirstToken()
              && server.view().tokens().isEmpty();
      String local = placement.localUrl(flags, server.address().port());
      steps.printClientSetup(
          url, local, joinUrls.orElse(url), before.generatesSecret() || needsToken);
    } else {
      out.printf("  %s -T FILE %s/kv/   stores a file%n%n", ThisProgram.curlCommand(), url);
    }
    if (flags.isOpen() && home.hasCertificate() && Files.exists(home.secret())) {
      steps.printJoinCommand(joinUrls.orElse(url), before.generatesSecret());
    }
    out.println(HOW_TO_STOP);
  }

  private void printDisks(int copies, int disks, boolean hasAllDisks) {
    if (copies > 1 && !hasAllDisks) {
      out.printf(
          "It keeps %d copies of each object, but a disk is missing or bad, so no other may fail. kittenfs status names the next step.%n%n",
          copies);
    } else if (copies > 1 && disks >= copies) {
      out.printf("It keeps %d copies of each object, so any one disk may fail.%n%n", copies);
    } else {
      errors.println(
          "Warning: each object has one copy, so a lost disk loses its share of every bucket. To survive that, "
              + (disks < 3 ? "add a third disk, and " : "")
              + "run: kittenfs cluster copies 3");
    }
  }

  /** Prints the report of a server that the master of another machine has accepted. */
  void printJoined(KittenServer server, String masterUrl) {
    server
        .workerAddresses()
        .forEach(
            worker -> out.printf("A disk at %s joins %s.%n", flags.url(worker.port()), masterUrl));
    Optional<String> standby = server.role().map(role -> flags.url(server.address().port()));
    standby.ifPresent(url -> out.printf("This machine answers everything at %s/%n", url));
    out.println();
    new FirstSteps(out, nodes).printCopies(server.view(), standby.orElse(masterUrl));
    out.println(HOW_TO_STOP);
  }

  @Override
  public void hasNoStandby(KittenException cause) {
    errors.println(
        "Warning: this machine runs no standby master, and cannot take over: "
            + (cause.code() == ErrorCode.CONFLICT
                ? "port " + settings.master().orElseThrow().http().port() + " is taken."
                : cause.getMessage()));
  }

  @Override
  public void goesOnWithout(Path worker, String reason) {
    errors.println("Warning: " + worker + " is not in use; the other disks serve. " + reason);
  }

  @Override
  public void diskChanged(Path directory, Optional<DiskFault> fault) {
    errors.println(
        fault
            .map(it -> "Warning: " + it.text() + " " + it.remedy())
            .orElse("The disk " + directory + " works again."));
  }

  @Override
  public void waits(String obstacle) {
    errors.println(obstacle);
  }

  @Override
  public void mustStop(String reason) {
    errors.println("This server must stop: " + reason);
    exitCodeOnStop.complete(ExitCode.USAGE);
  }

  /** Waits until a worker must stop, and returns the exit code. */
  int awaitEnd() {
    return exitCodeOnStop.join();
  }
}
