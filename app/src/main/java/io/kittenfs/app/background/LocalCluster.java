package io.kittenfs.app.background;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.client.KittenClient;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.wire.cluster.RebalanceStatus;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The workers that run in the background on this machine, and their master. */
final class LocalCluster {
  /** Number of workers that start at the same time: more would only slow each other down. */
  private static final int PARALLELISM = 8;

  private static final Duration FIRST_PROGRESS_REPORT = Duration.ofSeconds(2);

  private final Background background;
  private final String masterUrl;
  private final RemoteKeys cluster;

  /**
   * @param masterUrl URL of a running master
   */
  LocalCluster(Background background, String masterUrl) throws IOException {
    this.background = background;
    this.masterUrl = masterUrl;
    this.cluster = background.client(masterUrl);
  }

  /** Ports of the cluster's workers on this machine, except those that run in the foreground. */
  List<Integer> ports() throws IOException {
    List<Integer> ports = new ArrayList<>();
    for (WorkerStatus worker : cluster.workers()) {
      NodeUrl url = NodeUrl.parse(worker.url());
      BackgroundNode node = background.node("worker", url.port());
      if (url.host().equals("127.0.0.1")
          && Files.exists(node.data())
          && (node.process().isPresent() || !node.isPortTaken())) {
        ports.add(url.port());
      }
    }
    ports.sort(Comparator.naturalOrder());
    return ports;
  }

  /** Starts workers, several at a time. New ones get their indices in the order of their ports. */
  void start(List<Integer> ports) throws IOException {
    Set<String> known =
        cluster.workers().stream().map(WorkerStatus::url).collect(Collectors.toSet());
    String flag = "--master=" + masterUrl;
    List<BackgroundNode> nodes =
        ports.stream().map(port -> background.node("worker", port)).toList();
    for (BackgroundNode node : nodes) {
      String url = background.url(node.port());
      if (known.contains(url)) {
        continue;
      }
      if (Files.exists(node.data())) {
        // A worker with data may have an index, which it must register before new workers get
        // theirs.
        background.start(node, flag);
      } else {
        cluster.ask(Call.of("GET", "/add_worker").with("url", url));
      }
    }
    for (int number = 0; number < nodes.size() + PARALLELISM; number++) {
      if (number >= PARALLELISM) {
        background.awaitReady(nodes.get(number - PARALLELISM), true);
      }
      if (number < nodes.size()) {
        background.launch(nodes.get(number), flag);
      }
    }
  }

  /**
   * Waits until all keys can be read and written, or until only workers that were not started are
   * missing.
   */
  void awaitAllKeysAvailable() throws IOException {
    Duration timeout = background.timeout();
    Stopwatch waited = Stopwatch.createStarted();
    Duration report = FIRST_PROGRESS_REPORT;
    for (Optional<String> problem = readinessProblem();
        problem.isPresent();
        problem = readinessProblem()) {
      Duration elapsed = waited.elapsed();
      if (elapsed.compareTo(timeout.dividedBy(3)) >= 0 && lacksWorkers()) {
        background
            .out()
            .printf(
                "Warning: %s%nThese keys may be on workers that were not started: %s/workers%n",
                problem.get(), masterUrl);
        return;
      }
      if (elapsed.compareTo(timeout) >= 0) {
        throw new CommandFailure(
            "Some keys of the cluster are still unavailable after "
                + timeout.toSeconds()
                + " seconds: "
                + problem.get());
      }
      if (elapsed.compareTo(report) >= 0) {
        report = report.multipliedBy(2);
        background
            .out()
            .printf(
                "waiting, %d of at most %d seconds: %s%n",
                elapsed.toSeconds(), timeout.toSeconds(), problem.get());
      }
      Uninterruptibles.sleepUninterruptibly(Background.POLL_INTERVAL);
    }
    background.out().println("All keys can be read and written: /kv is ready on all nodes.");
  }

  private Optional<String> readinessProblem() throws IOException {
    try {
      cluster.ask(Call.of("GET", "/ready"));
      return Optional.empty();
    } catch (CommandFailure e) {
      return Optional.of(e.getMessage());
    }
  }

  private boolean lacksWorkers() throws IOException {
    return cluster.workers().stream().anyMatch(worker -> worker.state() == MemberState.DOWN);
  }

  /** Describes how many copies of each value the cluster keeps. */
  String describeCopies() throws IOException {
    String missing = cluster.ask("/rebalance", RebalanceStatus.class).missing();
    return missing == null
        ? "each value has "
            + cluster.withClient(KittenClient::status).replicas()
            + " copies, on as many workers"
        : missing;
  }
}
