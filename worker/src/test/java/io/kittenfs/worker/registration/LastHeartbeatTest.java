package io.kittenfs.worker.registration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.cluster.Jitter;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.fixture.Samples;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.transport.TestClients;
import io.kittenfs.wire.UsageStats;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.cluster.Heartbeat;
import io.kittenfs.wire.cluster.HeartbeatReply;
import io.kittenfs.wire.cluster.MoveProgress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.io.TempDir;

/** After a worker has said that it stops, no heartbeat says otherwise. */
class LastHeartbeatTest {
  private static final WorkerReport SERVING =
      new WorkerReport(
          null, MoveProgress.NONE, null, List.of(), null, null, null, null, null, null);

  /** So short that another heartbeat becomes due while the last one is on its way. */
  private static final Duration INTERVAL = Duration.ofMillis(1);

  private final UUID cluster = UUID.randomUUID();
  @TempDir private Path directory;

  private HeartbeatReply reply(Heartbeat heartbeat) {
    Member member =
        Samples.member(0, heartbeat.uuid(), heartbeat.url(), heartbeat.createdAt(), false);
    return Samples.heartbeatReply(0, new ClusterView(cluster, 1, 1, List.of(member)));
  }

  @RepeatedTest(10)
  void aHeartbeatThatIsDueMeanwhileIsNotSent() throws Exception {
    try (StubMaster master = new StubMaster(this::reply);
        NodeClient client = TestClients.of(Optional::empty)) {
      WorkerIdentity identity =
          WorkerIdentity.start(directory, "java", InstantSource.system(), UUID::randomUUID);
      try (Registration registration =
          new Registration(
              identity,
              client,
              new MasterChoice(List.of(master.url()), identity, client, new LocalWorkers()),
              new RegistrationHooks(
                  () -> new NodeUrl("127.0.0.1", 3001),
                  () -> UsageStats.NONE,
                  () -> SERVING,
                  reply -> {},
                  why -> {}),
              Registration.HeartbeatTiming.every(INTERVAL, new Jitter(new Random(1))),
              new WorkerClock(InstantSource.system(), System::nanoTime),
              new SystemScheduler())) {
        registration.start();
        await().until(() -> master.heard.size() > 2);
      }
      assertThat(master.heard.stream().dropWhile(heartbeat -> heartbeat.moves() != null).skip(1))
          .isEmpty();
    }
  }
}
