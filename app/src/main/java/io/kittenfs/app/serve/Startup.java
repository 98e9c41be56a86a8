package io.kittenfs.app.serve;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.app.home.Home;
import io.kittenfs.app.home.NodeFlags;
import io.kittenfs.app.home.ThisProgram;
import io.kittenfs.cli.S3Options;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.master.MasterServer;
import io.kittenfs.master.membership.MasterTimes;
import io.kittenfs.master.standby.Role;
import io.kittenfs.model.ChosenKeys;
import io.kittenfs.model.NodeUrl;
import io.kittenfs.worker.WorkerServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;

/** Starts the nodes of {@code kittenfs serve}, and reports on that. */
final class Startup {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final Duration SLOW_POLL_INTERVAL = Duration.ofMillis(200);

  /** What passes sooner is not worth a message. */
  private static final Duration QUIET = Duration.ofSeconds(5);

  private final Placement placement;
  private final NodeFlags flags;
  private final Home home;
  private final NodeSettings nodes;
  private final ProcessNodes running;
  private final PrintWriter out;
  private final PrintWriter errors;

  /** Completed with the exit code when a worker must stop. */
  private final CompletableFuture<Integer> end = new CompletableFuture<>();

  Startup(Placement placement, NodeSettings nodes, ProcessNodes running, CommandLine command) {
    this.placement = placement;
    this.flags = nodes.flags();
    this.home = flags.home();
    this.nodes = nodes;
    this.running = running;
    this.out = command.getOut();
    this.errors = command.getErr();
  }

  /**
   * What the directory had before this start.
   *
   * @param isNew whether it had nothing
   * @param generatesSecret whether it had no secret, and none was given
   */
  record Before(boolean isNew, boolean hadSecret, boolean hadJoined, boolean generatesSecret) {}

  /** Runs a master and workers, and returns when they serve all keys. */
  void serve(Home.Node place, Before before) throws IOException {
    Optional<String> list = placement.join().map(join -> join.flag(flags.hasTls()));
    MasterServer master = startMaster(place, list, before.isNew());
    String url = flags.url(NodeUrl.parse(master.url()).port());
    if (placement.own().isPresent() && !before.hadJoined()) {
      await(
          () ->
              Optional.of(master.role())
                  .filter(role -> role.kind() == Role.Kind.STARTING)
                  .map(Role::reason));
    }
    for (Home.Node worker : home.workers(flags.isOpen() ? place.port() + 1 : 0)) {
      startWorker(worker, url + list.map(others -> "," + others).orElse(""));
    }
    await(master::whyNotReady);
    if (end.isDone()) {
      return;
    }
    out.printf("KittenFS is ready: %s/%n", url);
    out.printf(
        "Data is in %s%s%n%n",
        home.directory().toAbsolutePath().normalize(), before.isNew() ? " (new)" : "");
    FirstSteps steps = new FirstSteps(out, nodes);
    if (list.isPresent()) {
      steps.printCopies(master.view(), url);
    }
    Optional<ChosenKeys> root = S3Options.root(nodes.variables());
    if (root.isPresent()) {
      steps.printRoot(url, root.get().accessKey());
    } else if (Files.exists(home.secret())) {
      boolean needsToken =
          (!before.hadSecret() || !before.hadJoined())
              && master.role().kind() == Role.Kind.ACTING
              && master.view().tokens().isEmpty();
      steps.printUse(url, list.orElse(url), before.generatesSecret() || needsToken);
    } else {
      out.printf("  %s -T FILE %s/kv/   stores a file%n%n", ThisProgram.curl(), url);
    }
    if (flags.isOpen() && home.hasCertificate() && Files.exists(home.secret())) {
      steps.printJoin(list.orElse(url), before.generatesSecret());
    }
  }

  /** Runs workers for the cluster of another machine, and a standby master where it can. */
  void join(boolean isPlain) throws IOException {
    String master =
        placement
            .join()
            .orElseThrow()
            .flag(
                flags.hasTls()
                    || (!isPlain && home.hasOwnSecretFile() && Files.exists(home.secret())));
    List<Home.Node> workers = home.workers(placement.workerPort());
    List<WorkerServer> started = new ArrayList<>();
    for (Home.Node worker : workers) {
      started.add(startWorker(worker, master));
    }
    Optional<String> standby =
        placement.masterPort() != 0 && (flags.isOpen() || placement.isBeyondThisMachine())
            ? startStandby(master)
            : Optional.empty();
    await(
        () ->
            started.stream()
                .filter(worker -> worker.view().cluster() == null)
                .findAny()
                .map(worker -> "Waiting for " + master + " to accept this machine."));
    if (end.isDone()) {
      return;
    }
    workers.forEach(
        worker -> out.printf("A worker at %s joins %s.%n", flags.url(worker.port()), master));
    standby.ifPresent(url -> out.printf("This machine answers everything at %s/%n", url));
    out.println();
    new FirstSteps(out, nodes).printCopies(started.get(0).view(), standby.orElse(master));
  }

  /** After the workers, so that they keep their ports. */
  private Optional<String> startStandby(String master) throws IOException {
    Home.Node place = home.masters(placement.masterPort()).get(0);
    try {
      MasterServer unused = startMaster(place, Optional.of(master), false);
      return Optional.of(flags.url(place.port()));
    } catch (KittenException e) {
      errors.println(
          "Warning: this machine runs no standby master, and cannot take over: "
              + (e.code() == ErrorCode.CONFLICT
                  ? "port " + place.port() + " is taken."
                  : e.getMessage()));
      return Optional.empty();
    }
  }

  private MasterServer startMaster(Home.Node place, Optional<String> join, boolean isNewCluster)
      throws IOException {
    MasterServer.Settings settings =
        nodes.master(
            place, join.map(urls -> "--join=" + urls).orElse("--new-cluster=" + isNewCluster));
    return running.startMaster(
        join.isPresent() ? settings : settings.withTimes(MasterTimes.ONE_MACHINE));
  }

  @CanIgnoreReturnValue
  private WorkerServer startWorker(Home.Node worker, String masters) throws IOException {
    return running.startWorker(
        nodes.worker(worker, masters),
        reason -> {
          errors.println("This worker must stop: " + reason);
          end.complete(ExitCode.USAGE);
        });
  }

  /** Waits until there is no obstacle, and prints each one that lasts. */
  private void await(Supplier<Optional<String>> obstacle) {
    Duration pause = placement.join().isPresent() ? SLOW_POLL_INTERVAL : POLL_INTERVAL;
    Multiset<String> polls = HashMultiset.create();
    for (Optional<String> now = obstacle.get();
        now.isPresent() && !end.isDone();
        now = obstacle.get()) {
      if (polls.add(now.get(), 1) == QUIET.dividedBy(pause)) {
        errors.println(now.get());
      }
      Uninterruptibles.sleepUninterruptibly(pause);
    }
  }

  /** Waits until a worker must stop, and returns the exit code. */
  int awaitEnd() {
    if (!end.isDone()) {
      out.println("Ctrl-C stops it.");
    }
    return end.join();
  }
}
