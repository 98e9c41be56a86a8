package io.kittenfs.master.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.files.SpaceGuard;
import io.kittenfs.fixture.Samples;
import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.log.Fsync;
import io.kittenfs.log.LocalLog;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.wire.UsageStats;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.SlotReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A heartbeat that would change nothing is answered without a command in the registry's log. */
class HeartbeatWithoutNewsTest {
  private static final RegisterOutcome FIRST = new RegisterOutcome.Registered(0);

  @TempDir Path directory;
  private final FakeMember worker = new FakeMember("http://a:1");
  private Database database;
  private LocalLog log;
  private Registry registry;

  @BeforeEach
  void register() throws IOException {
    database =
        Registry.openDatabase(
            directory.resolve("db"),
            Engine.choose(TestEngine.choice(), directory.resolve("native")));
    log =
        new LocalLog(database, new RegistryStateMachine(), Fsync.OFF, "log", new SystemScheduler());
    registry =
        new Registry(
            database,
            log,
            new SpaceGuard(() -> Long.MAX_VALUE, 0),
            () -> {},
            null,
            new SystemScheduler());
    worker.report = Samples.slotReport(List.of(new SlotRange(0, 9, 2)));
    assertThat(registry.change(worker.registration(null, true))).isEqualTo(FIRST);
    worker.index = 0;
    worker.view = registry.snapshot().view();
  }

  @AfterEach
  void close() throws IOException {
    log.close();
    database.close();
  }

  private Optional<RegisterOutcome> known() {
    return registry.outcomeIfUnchanged(worker.registration(null, true));
  }

  private Optional<RegisterOutcome> knownWith(SlotReport report) {
    worker.report = report;
    return known();
  }

  private static SlotReport report(int slots, long epoch, Integer group) {
    return new SlotReport(
        List.of(new SlotRange(0, slots, epoch)), List.of(), List.of(), Set.of(), group);
  }

  @Test
  void whatItsOwnGroupClaimedBeforeIsNoNews() {
    assertThat(knownWith(null)).contains(FIRST);
    assertThat(knownWith(report(9, 2, null))).contains(FIRST);
    assertThat(knownWith(report(9, 2, 0))).contains(FIRST);
  }

  @Test
  void oneThatAsksAgainForItsIndexIsToldTheSame() {
    worker.index = null;
    worker.view = ClusterView.EMPTY;
    assertThat(known()).contains(FIRST);

    worker.vote = new Member.Vote(new PeerId(0, "0000000a"), 5000, 1);
    assertThat(known()).isEmpty();

    worker.restart();
    assertThat(known()).containsInstanceOf(RegisterOutcome.Probe.class);
  }

  @Test
  void aSnapshotStaysTheSameObjectUntilSomethingChanges() {
    RegistrySnapshot before = registry.snapshot();
    registry.saveFigures(Map.of(0, new SavedFigures(UsageStats.NONE, Instant.EPOCH)));
    assertThat(registry.change(worker.registration(null, true))).isEqualTo(FIRST);
    assertThat(registry.snapshot()).isSameAs(before);

    assertThat(registry.change(new ReserveIndex("http://a:1"))).isOne();
    assertThat(registry.snapshot()).isNotSameAs(before);
  }

  @Test
  void whatItsOwnGroupDidNotClaimBeforeIsNews() {
    assertThat(knownWith(report(9, 3, null))).isEmpty();
    assertThat(knownWith(report(10, 2, 0))).isEmpty();
  }

  @Test
  void whatItClaimsForAGroupThatItDoesNotLeadIsNoNews() {
    assertThat(knownWith(report(9, 3, 1))).contains(FIRST);
    assertThat(knownWith(report(9, 3, 65_536))).contains(FIRST);
  }
}
