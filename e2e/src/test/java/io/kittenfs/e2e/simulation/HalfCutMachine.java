package io.kittenfs.e2e.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.e2e.simulation.SimulatedClient.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The ways in which a machine is half cut off, and what must hold then in a calm cluster with three
 * copies. Raft's connections stay open unless a link is cut, so no election helps.
 */
final class HalfCutMachine {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /** Enough to be in each group. */
  private static final int KEYS = 12;

  /** What fails. */
  enum Cut {
    /** Other machines cannot call its master. */
    MASTER_PORT,
    /** Other machines cannot call its worker. */
    WORKER_PORT,
    /** Other machines can call neither, as with a default firewall. */
    INCOMING,
    /** It cannot call the workers of other machines. */
    CALLS_TO_WORKERS,
    /** It can call no node of other machines. */
    OUTGOING,
    /** Nothing but Raft passes, in either direction. */
    ALL_BUT_RAFT,
    /** Nothing passes between it and one other machine. */
    LINK
  }

  private final SimulatedCluster cluster;
  private final Host worker;
  private final Host neighbor;

  /**
   * @param worker that of the machine
   * @param neighbor the worker of another machine, at the far end of a link that is cut
   */
  HalfCutMachine(SimulatedCluster cluster, Host worker, Host neighbor) {
    this.cluster = cluster;
    this.worker = worker;
    this.neighbor = neighbor;
  }

  /** The nodes of a worker's machine; users call the first. A single master is on none. */
  private List<Host> machineOf(Host member) {
    return cluster.masters().size() > 1 ? cluster.machineOf(member) : List.of(member);
  }

  /** Begins the fault. */
  void begin(Cut cut, Duration length) {
    cluster.note(
        "the machine of %s has the fault %s for %d ms; its neighbor is %s"
            .formatted(worker, cut, length.toMillis(), neighbor));
    List<Host> own = machineOf(worker);
    List<Host> others = cluster.nodes().stream().filter(node -> !own.contains(node)).toList();
    switch (cut) {
      case MASTER_PORT -> close(others, among(own, cluster.masters()), length);
      case WORKER_PORT -> close(others, List.of(worker), length);
      case INCOMING -> close(others, own, length);
      case CALLS_TO_WORKERS -> close(own, among(others, cluster.workers()), length);
      case OUTGOING -> close(own, others, length);
      case ALL_BUT_RAFT -> {
        close(others, own, length);
        close(own, others, length);
      }
      case LINK ->
          own.forEach(
              one ->
                  machineOf(neighbor)
                      .forEach(far -> cluster.network().partition(one, far, length)));
    }
  }

  private static List<Host> among(List<Host> nodes, List<Host> kind) {
    return nodes.stream().filter(kind::contains).toList();
  }

  private void close(List<Host> callers, List<Host> servers, Duration length) {
    callers.forEach(
        caller ->
            servers.forEach(
                server -> cluster.network().closePort(caller, server.url().port(), length)));
  }

  /** Begins the fault, and checks every machine after ten seconds. The fault lasts. */
  void check(Cut cut) {
    begin(cut, Duration.ofHours(1));
    cluster.client().pause(LIMIT);
    // The healthy ones first, because requests to the others may take long.
    cluster.workers().stream().filter(member -> mustServe(member, cut)).forEach(this::assertServes);
    cluster.workers().forEach(this::assertHealthRoutesAreTrue);
  }

  /** With more machines, some group may be led by one end of a link without the other. */
  private boolean mustServe(Host member, Cut cut) {
    return cut == Cut.LINK
        ? cluster.workers().size() == 3 || !List.of(worker, neighbor).contains(member)
        : !member.equals(worker);
  }

  private void assertServes(Host member) {
    Host node = machineOf(member).get(0);
    assertThat(firstFailure(node)).as("a request to %s after %s", node, LIMIT).isEmpty();
    Reply probe = cluster.client().ask(node, "GET", "/ready/here");
    assertThat(probe.status()).as("the probe of %s: %s", node, probe).isEqualTo(200);
  }

  private void assertHealthRoutesAreTrue(Host member) {
    Host node = machineOf(member).get(0);
    assertThat(cluster.client().ask(node, "GET", "/health").status()).isEqualTo(200);
    Optional<Reply> failure = firstFailure(node);
    if (failure.isPresent()) {
      assertThat(cluster.client().ask(node, "GET", "/ready/here").status())
          .as("the probe of %s, which answers %s", node, failure.get())
          .isEqualTo(503);
      Reply problems = cluster.client().ask(node, "GET", "/problems");
      if (problems.status() == 200) {
        assertThat(problems.json().findValuesAsText("type"))
            .as("the problems at %s, which answers %s", node, failure.get())
            .contains("not-ready");
      }
    }
  }

  private Optional<Reply> firstFailure(Host node) {
    return IntStream.range(0, 2 * KEYS)
        .mapToObj(
            step ->
                step < KEYS
                    ? cluster.client().put(node, "once/half-cut-" + step, "value")
                    : cluster.client().ask(node, "GET", "/kv/once/half-cut-" + (step - KEYS)))
        .filter(reply -> reply.status() / 100 != 2)
        .findFirst();
  }
}
