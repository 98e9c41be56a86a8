package io.kittenfs.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.Explanation;
import io.kittenfs.cluster.Jitter;
import io.kittenfs.cluster.RoutedKeys;
import io.kittenfs.cluster.StandInWorker;
import io.kittenfs.cluster.local.LocalWorker;
import io.kittenfs.cluster.local.LocalWorkers;
import io.kittenfs.cluster.map.MapCache;
import io.kittenfs.cluster.map.UnreachableWorkers;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.NotLeaderException;
import io.kittenfs.error.NotOwnerException;
import io.kittenfs.feed.Subscriptions;
import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.fixture.Samples;
import io.kittenfs.http.Bulkheads;
import io.kittenfs.http.Json;
import io.kittenfs.http.Overload;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import io.kittenfs.http.server.HttpService;
import io.kittenfs.http.server.LoopbackSettings;
import io.kittenfs.keys.InMemoryKeys;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.Key;
import io.kittenfs.model.ListScope;
import io.kittenfs.model.cluster.Group;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.model.cluster.PeerId;
import io.kittenfs.model.cluster.SlotTable;
import io.kittenfs.store.keys.BodyRules;
import io.kittenfs.store.keys.StoreKeys;
import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.transport.TestClients;
import io.kittenfs.wire.GapsPage;
import io.kittenfs.wire.KeyReplica;
import io.kittenfs.wire.ListingPage;
import io.kittenfs.wire.UpgradeGate;
import io.kittenfs.wire.UsagePage;
import io.kittenfs.wire.cluster.ClusterMap;
import io.kittenfs.wire.cluster.ClusterView;
import io.kittenfs.wire.feed.ChangeHints;
import io.kittenfs.wire.feed.EventPage;
import io.kittenfs.wire.feed.EventRequest;
import io.kittenfs.wire.feed.FeedPage;
import io.kittenfs.wire.feed.FeedRequest;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Requests for keys with several copies, through a node that has no copy or is a follower. */
class KeysOfReplicatedGroupsTest {
  private static final int GROUP = 65_536;
  private static final UUID CLUSTER = new UUID(0, 1);
  private static final NodeAddress NOBODY =
      NodeAddress.of(new NodeUrl("127.0.0.1", LeasedPorts.next()), UUID.randomUUID());

  private final NodeClient nodes = TestClients.of(() -> Optional.of(CLUSTER));
  private final MapCache maps = new MapCache();
  private final Map<Integer, Instant> saidToBeDown = new ConcurrentHashMap<>();
  private final List<AutoCloseable> running = new ArrayList<>();

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable each : running) {
      each.close();
    }
    nodes.close();
  }

  private StandInWorker worker(StandInWorker.Way... ways) {
    StandInWorker worker = new StandInWorker(ways);
    running.add(worker);
    return worker;
  }

  private RawClient nodeWith(LocalWorker... workers) {
    LocalWorkers local = new LocalWorkers();
    List.of(workers).forEach(local::add);
    UnreachableWorkers down =
        new UnreachableWorkers(
            InstantSource.system(),
            index -> Optional.ofNullable(saidToBeDown.get(index)),
            ClusterClient.TIMEOUT);
    ClusterClient client =
        new ClusterClient(nodes, maps, List::of, local, down, new Jitter(new Random(1)));
    Bulkheads limits = Bulkheads.forHeap(1 << 30, new Overload(new SystemScheduler()));
    HttpService service =
        HttpService.start(
            LoopbackSettings.anyPort(),
            () -> NodeIdentity.ofMaster(Optional.empty()),
            routes ->
                new KvRoutes(
                        new RoutedKeys(client),
                        new Subscriptions(client.feeds(), limits.waiters(), client.scheduler()),
                        new Explanation(client)::document,
                        limits,
                        InstantSource.system(),
                        new SystemScheduler())
                    .addTo(routes, UpgradeGate.OPEN));
    running.add(0, service);
    return new RawClient(service.port());
  }

  /** Answers as the leader of a group that has the keys mood and moved. */
  private static StandInWorker.Way owner() {
    InMemoryKeys keys = new InMemoryKeys(InstantSource.system());
    for (String key : List.of("mood", "moved")) {
      keys.put(Key.of(key), PutOptions.ofType("text/plain"), ReplayableBody.of(new byte[1]));
    }
    ValueHandler values = new ValueHandler(keys);
    return exchange -> {
      exchange.header(NodeIdentity.CLUSTER_HEADER, "any");
      Key key = Key.of(exchange.query().get("key").orElseThrow());
      if (exchange.method().equals("PUT")) {
        values.put(exchange, key);
      } else {
        values.get(exchange, key);
      }
    };
  }

  private RawClient nodeWithoutCopy() {
    return nodeWith();
  }

  /** Three workers have all slots, and this one leads. */
  private void learn(int leader, NodeAddress... workers) {
    List<Member> members = new ArrayList<>();
    List<PeerId> peers = new ArrayList<>();
    for (int i = 0; i < workers.length; i++) {
      UUID uuid = workers[i].worker().orElseThrow();
      members.add(Samples.member(i, uuid, workers[i].url().toString(), Instant.EPOCH, false));
      peers.add(new PeerId(i, "0000000a"));
    }
    SlotTable.Builder slots = SlotTable.EMPTY.toBuilder();
    for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
      slots.set(slot, GROUP, 3);
    }
    Group group =
        Group.replicated(GROUP, new UUID(0, 2), peers, 0).led(new Group.Leader(leader, 7));
    maps.learn(
        ClusterMap.of(
            new ClusterView(
                CLUSTER, 1, workers.length, members, slots.build(), List.of(group), 3)));
  }

  private static StandInWorker.Way copy(
      int index, String role, long applied, KeyReplica.Blob blob) {
    return exchange -> {
      assertThat(exchange.query().get("group")).contains(Integer.toString(GROUP));
      Json.write(
          exchange, 200, new KeyReplica(index, role, 3, "\"5\"", "ab", 9L, applied, null, blob));
    };
  }

  @Test
  void anExplanationTellsWhatEachCopyHasAndWhichCannotBeAsked() {
    StandInWorker leader = worker(copy(0, "leader", 10, KeyReplica.Blob.PRESENT));
    StandInWorker follower = worker(copy(1, "follower", 8, KeyReplica.Blob.MISSING));
    learn(0, leader.address(), follower.address(), NOBODY);

    JsonNode told = nodeWithoutCopy().send("GET", "/explain/mood").json();

    assertThat(told.path("group").asInt()).isEqualTo(GROUP);
    assertThat(told.path("epoch").asInt()).isEqualTo(3);
    assertThat(told.path("owner").path("index").asInt()).isZero();
    assertThat(told.has("problem")).isFalse();
    JsonNode copies = told.path("copies");
    assertThat(copies.path(0))
        .hasToString(
            "{'index':0,'role':'leader','epoch':3,'etag':'\\\"5\\\"','digest':'ab','size':9,'applied':10,'lag':0,'blob':'present'}"
                .replace('\'', '"'));
    assertThat(copies.path(1).path("lag").asInt()).isEqualTo(2);
    assertThat(copies.path(1).path("blob").asText()).isEqualTo("missing");
    assertThat(copies.path(2).path("index").asInt()).isEqualTo(2);
    assertThat(copies.path(2).path("problem").asText()).contains("cannot be reached");
    assertThat(copies.size()).isEqualTo(3);
  }

  @Test
  void clientsAreNeverSentToAnotherNode() {
    StandInWorker follower = worker(StandInWorker.notLeader());
    learn(0, NOBODY, follower.address(), NOBODY);
    saidToBeDown.put(0, Instant.EPOCH);
    saidToBeDown.put(2, Instant.EPOCH);
    RawClient client = nodeWithoutCopy();

    for (Reply refused :
        List.of(client.send("GET", "/kv/mood"), client.sendText("PUT", "/kv/mood", "happy"))) {
      assertThat(refused.status()).isEqualTo(503);
      assertThat(refused.header("Retry-After")).isEqualTo("1");
      assertThat(refused.detail())
          .isEqualTo(
              "Part "
                  + Key.of("mood").slot()
                  + " is in disk set 65536 on disks 0, 1, 2; disks 0 and 2 are down, so there is"
                  + " no majority. Nothing was stored.");
    }
  }

  @Test
  void anOutdatedMapCostsOneRequestMore() {
    StandInWorker now = worker(owner());
    StandInWorker before =
        worker(
            StandInWorker.successor(1, now.address(), 4),
            StandInWorker.leader(1, now.address(), 8));
    RawClient client = nodeWithoutCopy();

    learn(0, before.address(), now.address(), NOBODY);
    assertThat(client.send("GET", "/kv/moved").status()).isEqualTo(200);
    assertThat(before.requests).as("refusals").hasSize(1);
    assertThat(client.sendText("PUT", "/kv/mood", "happy").json().path("size").asInt())
        .isEqualTo(5);
    assertThat(before.requests).as("refusals").hasSize(2);
    assertThat(now.requests).hasSize(2);
  }

  /** Worker 0 with this copy of every slot, which explains nothing. */
  private record OneCopy(boolean answers, StoreKeys copy) implements LocalWorker {
    @Override
    public GapsPage gaps(int group, String prefix) {
      throw new UnsupportedOperationException();
    }

    @Override
    public UsagePage usage(int group, String firstBucket, int limit) {
      throw new UnsupportedOperationException();
    }

    @Override
    public EventPage events(int group, EventRequest request) {
      throw new UnsupportedOperationException();
    }

    @Override
    public FeedPage changes(int group, FeedRequest request) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<ChangeHints> hints(int group, long afterLogIndex) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean hasIndex(int worker) {
      return worker == 0;
    }

    @Override
    public ListingPage page(
        int group, ListScope scope, Optional<Key> after, int limit, long maxBytes) {
      throw new NotLeaderException(group, 8, OptionalInt.of(1));
    }

    @Override
    public boolean answersFor(int slot) {
      return answers;
    }

    @Override
    public KeyOperations keys(int slot) {
      if (copy == null) {
        throw new NotOwnerException(slot, 0, OptionalInt.empty());
      }
      return copy;
    }

    @Override
    public KeyReplica explain(Key key, OptionalInt group) {
      throw new UnsupportedOperationException();
    }
  }

  @Test
  void aFollowerForwardsToTheLeaderThatItsCopyNames() {
    StandInWorker leader = worker(owner());
    learn(0, NOBODY, leader.address(), NOBODY);
    StoreKeys following =
        new StoreKeys(
            use -> {
              throw new NotLeaderException(GROUP, 8, OptionalInt.of(1));
            },
            BodyRules.withImports(Long.MAX_VALUE, Optional.empty()));
    LocalWorker here = new OneCopy(true, following);
    RawClient client = nodeWith(here);

    assertThat(client.sendText("PUT", "/kv/mood", "happy").json().path("size").asInt())
        .isEqualTo(5);
    assertThat(client.send("GET", "/kv/mood").status()).isEqualTo(200);
    assertThat(leader.requests).hasSize(2);
  }

  @Test
  void aNodeWhoseCopyTakesNoRequestsForwardsToAnotherMember() {
    StandInWorker leader = worker(owner());
    learn(0, NOBODY, leader.address(), NOBODY);
    AtomicInteger refusals = new AtomicInteger();
    StoreKeys stopped =
        new StoreKeys(
            use -> {
              refusals.incrementAndGet();
              throw new KittenException(ErrorCode.UNAVAILABLE, "The log stopped.");
            },
            BodyRules.withImports(Long.MAX_VALUE, Optional.empty()));
    LocalWorker here = new OneCopy(true, stopped);
    RawClient client = nodeWith(here);

    assertThat(client.sendText("PUT", "/kv/mood", "happy").json().path("size").asInt())
        .isEqualTo(5);
    assertThat(client.send("GET", "/kv/mood").status()).isEqualTo(200);
    assertThat(leader.requests).hasSize(2);
    // Each was tried here without waiting, and then once more, though the map names this node as
    // the leader.
    assertThat(refusals).hasValue(4);
  }

  @Test
  void aNodeWhoseCopyIsClosedForwardsToAnotherMember() {
    StandInWorker leader = worker(owner());
    learn(0, NOBODY, leader.address(), NOBODY);
    LocalWorker here = new OneCopy(false, null);
    RawClient client = nodeWith(here);

    assertThat(client.sendText("PUT", "/kv/mood", "happy").json().path("size").asInt())
        .isEqualTo(5);
  }
}
