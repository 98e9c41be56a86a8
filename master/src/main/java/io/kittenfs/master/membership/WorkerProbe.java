package io.kittenfs.master.membership;

import io.kittenfs.error.KittenException;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.transport.NodeUnreachableException;
import io.kittenfs.wire.cluster.NodeHealth;
import java.time.Duration;
import java.util.UUID;

/** A probe that asks the worker for its health. */
public final class WorkerProbe implements ProcessProbe {
  private static final Duration DEADLINE = Duration.ofSeconds(1);

  private final NodeClient client;

  /** Sends requests through this client. */
  public WorkerProbe(NodeClient client) {
    this.client = client;
  }

  @Override
  public ProcessState poll(String url, UUID worker, String processId) {
    try {
      NodeHealth health = client.health(NodeAddress.of(NodeUrl.parse(url), worker), DEADLINE);
      boolean same = worker.equals(health.uuid()) && processId.equals(health.process());
      return same ? ProcessState.LIVES : ProcessState.GONE;
    } catch (NodeUnreachableException e) {
      return e.neverSent() || e.isWrongNode() ? ProcessState.GONE : ProcessState.NONE;
    } catch (KittenException e) {
      return ProcessState.NONE;
    }
  }
}
