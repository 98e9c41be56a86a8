package io.kittenfs.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.cluster.local.LocalWorker;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.cluster.map.MapCache;
import io.kittenfs.cluster.map.UnreachableWorkers;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.fixture.GenerousWaits;
import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.fixture.Samples;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.Key;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.transport.AdjustableClock;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.transport.NodeStream;
import io.kittenfs.transport.TestClients;
import io.kittenfs.wire.cluster.ClusterMap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;

/** A client of a cluster with stand-in workers, and a clock that tests can set. */
abstract class ClusterClientFixture {
  static final Key KEY = Key.of("a b/+é");
  static final int GROUP = 65_536;
  static final UUID CLUSTER = UUID.randomUUID();

  private final NodeClient nodes = TestClients.of(() -> Optional.of(CLUSTER));
  final MapCache maps = new MapCache();
  final AdjustableClock clock = new AdjustableClock();
  final Map<Integer, Instant> saidToBeDown = new ConcurrentHashMap<>();
  final UnreachableWorkers down =
      new UnreachableWorkers(
          clock, index -> Optional.ofNullable(saidToBeDown.get(index)), Duration.ofSeconds(5));

  final ClusterClient client = clientWith(GenerousWaits.TIMEOUT);

  /** For requests that wait in vain, while every member is asked several times. */
  final ClusterClient lessPatient = clientWith(Duration.ofMillis(1500));

  /**
   * For requests that wait in vain: long enough that the pauses between attempts grow to the end.
   */
  final ClusterClient impatient = clientWith(Duration.ofMillis(400));

  /** Passes over a member that is silent for a second. The other clients wait for it. */
  final ClusterClient skippingSilentMembers =
      client(new LocalWorkers(), GenerousWaits.TIMEOUT, Duration.ofSeconds(1));

  ClusterClient clientWith(Duration timeout) {
    return client(new LocalWorkers(), timeout, GenerousWaits.TIMEOUT);
  }

  /** The client of a node that is a worker itself. */
  ClusterClient clientOf(LocalWorker worker) {
    LocalWorkers local = new LocalWorkers();
    local.add(worker);
    return client(local, GenerousWaits.TIMEOUT, GenerousWaits.TIMEOUT);
  }

  private ClusterClient client(LocalWorkers local, Duration timeout, Duration brief) {
    OwnerClient calls = new OwnerClient(nodes.http(), brief);
    return new ClusterClient(
        nodes, maps, List::of, local, down, new Jitter(new Random(1)), timeout, calls);
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  /** A map in which the first of these workers owns everything. */
  static ClusterMap map(long version, NodeAddress... workers) {
    SortedMap<Integer, String> urls = new TreeMap<>();
    SortedMap<Integer, UUID> uuids = new TreeMap<>();
    for (int i = 0; i < workers.length; i++) {
      urls.put(i, workers[i].url().toString());
      uuids.put(i, workers[i].worker().orElseThrow());
    }
    return Samples.clusterMap(
        version, urls, uuids, Collections.nCopies(1024, 0), Collections.nCopies(1024, 1L));
  }

  /**
   * A map in which a replicated group of these workers owns everything.
   *
   * @param leader the leader in term 7; null when unknown
   */
  static ClusterMap mapOfGroup(long version, Integer leader, NodeAddress... workers) {
    ClusterMap solo = map(version, workers);
    ClusterMap.MappedGroup group =
        new ClusterMap.MappedGroup(
            Group.Kind.REPLICATED,
            List.copyOf(solo.workers().keySet()),
            leader,
            leader == null ? null : 7L,
            1024);
    return new ClusterMap(
        version,
        solo.workers(),
        solo.uuids(),
        Collections.nCopies(1024, leader),
        solo.epochs(),
        new TreeMap<>(Map.of(GROUP, group)),
        Collections.nCopies(1024, GROUP),
        3);
  }

  String send(KvRequest request) {
    return send(client, request);
  }

  static String send(ClusterClient client, KvRequest request) {
    try (NodeStream answer = client.send(request, worker -> {}).orElseThrow()) {
      return answer.status()
          + " "
          + new String(answer.body().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  static KvRequest put(String value) {
    return KvRequest.of("PUT", KEY)
        .withBody(ReplayableBody.of(value.getBytes(StandardCharsets.UTF_8)));
  }

  static KvRequest get() {
    return KvRequest.of("GET", KEY);
  }

  static void assertRefused(ThrowingCallable call, ErrorCode code, String... texts) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            KittenException.class,
            e -> {
              assertThat(e.code()).isEqualTo(code);
              assertThat(e.getMessage()).contains(texts);
            });
  }

  static NodeAddress somebodyAt(NodeUrl url) {
    return NodeAddress.of(url, UUID.randomUUID());
  }

  static NodeAddress nobody() {
    return somebodyAt(new NodeUrl("127.0.0.1", LeasedPorts.next()));
  }
}
