package io.kittenfs.master.registry;

import io.kittenfs.fixture.Samples;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.wire.UsageStats;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.GroupReport;
import io.kittenfs.wire.cluster.Heartbeat;
import io.kittenfs.wire.cluster.SlotReport;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** The stored state of a worker, and its heartbeats. */
public final class FakeMember {
  final UUID uuid = UUID.randomUUID();
  String url;
  Integer index;
  long incarnation = 1;
  String process = UUID.randomUUID().toString();
  ClusterView view = ClusterView.EMPTY;
  Integer format;
  boolean running = true;
  List<SlotRange> claims;

  /** The report of slots that it sends instead of its {@link #claims}; null to send those. */
  SlotReport report;

  /** How it votes in replicated groups; null while it does not. */
  public Member.Vote vote;

  /** Its reports on its copies of replicated groups. */
  public List<GroupReport> groups = List.of();

  /** A new worker at this address. */
  public FakeMember(String url) {
    this.url = url;
  }

  /** Claims all slots that this registry assigned to it. */
  public void claimAll(RegistryFixture master) {
    claims = master.slots().table().rangesOf(index);
    register(master);
  }

  /** Reports all slots that this registry assigned to it as lost. */
  public void loseAll(RegistryFixture master) {
    report =
        new SlotReport(
            List.of(), master.slots().table().rangesOf(index), List.of(), Set.of(), null);
    register(master);
  }

  void restart() {
    incarnation++;
    process = UUID.randomUUID().toString();
    running = true;
  }

  /** Sets the report on a copy for the next heartbeats. */
  public void report(GroupReport report) {
    groups =
        Stream.concat(
                groups.stream().filter(last -> last.group() != report.group()), Stream.of(report))
            .toList();
  }

  /** The present heartbeat. */
  public Heartbeat heartbeat() {
    return new Heartbeat(
        uuid,
        process,
        incarnation,
        index,
        url,
        Instant.EPOCH,
        UsageStats.NONE,
        view,
        null,
        report == null && claims != null ? Samples.slotReport(claims) : report,
        null,
        vote,
        groups,
        null,
        null,
        null,
        null,
        null,
        format,
        null,
        null,
        null);
  }

  /**
   * Registers with a master whose grace period is over. Earlier processes of this worker are gone.
   */
  public RegisterOutcome register(RegistryFixture master) {
    return register(master, true);
  }

  RegisterOutcome register(RegistryFixture master, boolean mayAssign) {
    RegisterOutcome outcome = submit(master, null, mayAssign);
    if (outcome instanceof RegisterOutcome.Probe earlier) {
      outcome = submit(master, earlier.process(), mayAssign);
    }
    if (outcome instanceof RegisterOutcome.Registered registered) {
      index = registered.index();
      view = master.view();
    }
    return outcome;
  }

  RegisterOutcome submit(RegistryFixture master, String silent, boolean mayAssign) {
    return master.apply(registration(silent, mayAssign));
  }

  Register registration(String silent, boolean mayAssign) {
    return new Register(heartbeat(), silent, mayAssign, UUID.randomUUID());
  }

  /** Whether the present heartbeat would change nothing. */
  boolean isKnownTo(RegistryFixture master) {
    RegistrySnapshot now = master.snapshot();
    return registration(null, true).applyTo(now).state() == now;
  }
}
