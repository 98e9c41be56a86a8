package io.kittenfs.simulation;

import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.simulation.checks.TestedCluster;
import io.kittenfs.tasks.Scheduler;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;

/** A simulated cluster, as its clients see it. Their requests go into the journal. */
record SimulatedAccess(SimulatedCluster cluster) implements TestedCluster {
  @Override
  public List<String> nodes() {
    return cluster.nodes().stream().map(host -> host.url().toString()).toList();
  }

  @Override
  public Reply send(String node, String method, String target, String body, String... headers) {
    Reply reply = cluster.client().exchange(NodeUrl.parse(node), method, target, body, headers);
    cluster.note(
        method + " " + node + target + ": " + (reply.status() < 300 ? reply.status() : reply));
    return reply;
  }

  @Override
  public boolean keepsDecisions() {
    return cluster.masters().size() > 1;
  }

  @Override
  public Scheduler scheduler() {
    return cluster.test();
  }

  @Override
  public Random random() {
    return cluster.simulator().random();
  }

  @Override
  public InstantSource clock() {
    return cluster.clock();
  }
}
