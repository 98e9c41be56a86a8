package io.kittenfs.master.node;

import io.kittenfs.error.KittenException;
import io.kittenfs.master.membership.ProbeResult;
import io.kittenfs.master.membership.ProcessProbe;
import io.kittenfs.master.registry.RegisterOutcome;
import io.kittenfs.master.registry.RegistrationRefusedException;
import io.kittenfs.wire.cluster.Heartbeat;
import io.kittenfs.wire.cluster.HeartbeatReply;
import java.util.Optional;

/**
 * Answers heartbeats. Probes of other processes, which may take a second, run without holding the
 * master's store open, so that neither a close nor other heartbeats wait for them. Safe for use by
 * many threads.
 */
public final class Heartbeats {
  private final MasterNode node;
  private final ProcessProbe probe;

  public Heartbeats(MasterNode node, ProcessProbe probe) {
    this.node = node;
    this.probe = probe;
  }

  /**
   * Registers a worker, or records that it is alive.
   *
   * @throws RegistrationRefusedException when it may not register; nothing has changed
   * @throws KittenException UNAVAILABLE when the store is closed, or was closed meanwhile
   */
  public HeartbeatReply answer(Heartbeat heartbeat) {
    Optional<ProbeResult> probed = Optional.empty();
    while (true) {
      Optional<ProbeResult> found = probed;
      HeartbeatOutcome answer =
          node.withStore(store -> store.heartbeats().answer(heartbeat, found));
      if (answer instanceof HeartbeatOutcome.Reply given) {
        return given.reply();
      }
      RegisterOutcome.Probe earlier = ((HeartbeatOutcome.Probe) answer).process();
      ProcessProbe.ProcessState sign =
          probe.poll(earlier.url(), heartbeat.uuid(), earlier.process());
      probed = Optional.of(new ProbeResult(earlier.url(), earlier.process(), sign));
    }
  }
}
