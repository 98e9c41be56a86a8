package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.SpaceGuard;
import io.kittenfs.fixture.Samples;
import io.kittenfs.http.server.LoopbackSettings;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.log.Fsync;
import io.kittenfs.machine.SystemMachine;
import io.kittenfs.master.events.EventHistory;
import io.kittenfs.master.events.StatsHistory;
import io.kittenfs.master.health.BackupReports;
import io.kittenfs.master.health.ConnectionFaults;
import io.kittenfs.master.membership.Liveness;
import io.kittenfs.master.membership.MasterTimes;
import io.kittenfs.master.membership.ProcessProbe;
import io.kittenfs.master.node.Heartbeats;
import io.kittenfs.master.node.MasterNode;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.master.node.MasterStore;
import io.kittenfs.master.standby.JoinSettings;
import io.kittenfs.master.standby.Seeds;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.tls.TlsFiles;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.wire.UsageStats;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.Heartbeat;
import io.kittenfs.wire.cluster.HeartbeatReply;
import io.kittenfs.wire.cluster.Traffic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** While a process is probed, or an index waited for, the master's store is free to be closed. */
class HeartbeatsTest {
  private static final UUID WORKER = UUID.randomUUID();

  @TempDir Path data;
  private final FakeClock clock = new FakeClock();
  private final NodeClient client =
      new NodeClient(
          Optional::empty,
          Optional.empty(),
          new SystemMachine().connect(new NodeTls(TlsFiles.NONE)),
          new SystemScheduler());
  private MasterNode node;

  @BeforeEach
  void open() throws IOException {
    open(Duration.ZERO);
  }

  private void open(Duration graceTime) throws IOException {
    node =
        new MasterNode(
            new MasterStore.Dependencies(
                new MasterSettings(
                    LoopbackSettings.anyPort(),
                    data,
                    TestEngine.choice(),
                    Fsync.OFF,
                    0,
                    MasterTimes.DEFAULT.withGrace(graceTime),
                    false,
                    true,
                    MasterSettings.REPLACE_AFTER,
                    OptionalInt.empty(),
                    SlotTable.SLOTS,
                    MasterSettings.KEEP_DELETED,
                    JoinSettings.NONE,
                    BackupReports.NONE),
                Engine.choose(TestEngine.choice(), data.resolve("native")),
                new SpaceGuard(() -> Long.MAX_VALUE, 0),
                clock,
                UUID::randomUUID,
                new EventHistory(clock),
                new StatsHistory(clock, () -> Traffic.NONE),
                new Seeds("http://127.0.0.1:1", List.of()),
                client,
                () -> {},
                new ConnectionFaults(
                    worker -> CompletableFuture.completedFuture(null),
                    List::of,
                    () -> 0,
                    Duration.ofDays(1)),
                new SystemScheduler()));
    node.open();
  }

  @AfterEach
  void close() throws IOException {
    node.close();
    client.close();
  }

  private static Heartbeat heartbeat(String process, long incarnation) {
    return Samples.heartbeat(
        WORKER,
        process,
        incarnation,
        null,
        "http://a:1",
        Instant.EPOCH,
        UsageStats.NONE,
        ClusterView.EMPTY);
  }

  private HeartbeatReply register(ProcessProbe probe, String process, long incarnation) {
    return new Heartbeats(node, probe).answer(heartbeat(process, incarnation));
  }

  /** Closes the store on another thread, and waits until that is done. */
  private void closeMeanwhile() {
    CompletableFuture<Void> closed =
        CompletableFuture.runAsync(() -> {
          try {
            node.close();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
    await().until(closed::isDone);
    closed.join();
  }

  @Test
  void aCloseDoesNotWaitForAProbe() {
    ProcessProbe closing =
        (url, worker, process) -> {
          closeMeanwhile();
          return ProcessProbe.ProcessState.GONE;
        };
    assertThat(register(closing, "first", 1).index()).isZero();
    assertThatThrownBy(() -> register(closing, "second", 2))
        .isInstanceOfSatisfying(
            KittenException.class,
            closed -> assertThat(closed.code()).isEqualTo(ErrorCode.UNAVAILABLE));
  }

  @Test
  void whoeverAnswersNoProbeIsWaitedForUntilItIsSuspect() {
    ProcessProbe busy = (url, worker, process) -> ProcessProbe.ProcessState.NONE;
    assertThat(register(busy, "first", 1).index()).isZero();
    clock.move(Liveness.SUSPECT_AFTER.minusMillis(1));
    assertThat(register(busy, "second", 2).index()).isNull();
    clock.move(Duration.ofMillis(1));
    assertThat(register(busy, "second", 2).index()).isZero();
  }

  @Test
  void whatAProbeFoundCountsAfterAClear() {
    ProcessProbe clearing =
        (url, worker, process) -> {
          boolean cleared =
              node.withStore(store -> {
                store.registrar().clear();
                return true;
              });
          assertThat(cleared).isTrue();
          return ProcessProbe.ProcessState.GONE;
        };
    assertThat(register(clearing, "first", 1).index()).isZero();
    HeartbeatReply reply = register(clearing, "second", 2);
    assertThat(reply.index()).isEqualTo(1);
    assertThat(reply.session())
        .isEqualTo(node.<String>withStore(store -> store.directory().session()));
  }

  @Test
  void anIndexThatIsNotYetGivenKeepsNobodyWaiting() throws IOException {
    node.close();
    data = data.resolve("empty");
    open(Duration.ofSeconds(3));
    assertThat(
            node.<Optional<Integer>>withStore(
                store -> store.registrar().reserveIndex("http://b:1")))
        .isEmpty();
  }
}
