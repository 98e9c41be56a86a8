package io.kittenfs.worker;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.kittenfs.log.LogPosition;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.store.blob.BlobContent;
import io.kittenfs.store.blob.BlobPeers;
import io.kittenfs.transport.NamedRecipients;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.transport.TestClients;
import io.kittenfs.worker.blobs.HttpBlobPeers;
import io.kittenfs.worker.blobs.ReplicaAddresses;
import io.kittenfs.worker.blobs.SenderLimit;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests between members of a group name the cluster and the worker for which they are meant. */
class MembersNameWhomTheyAskTest {
  private static final UUID CLUSTER = UUID.randomUUID();
  private static final UUID WORKER = UUID.randomUUID();
  private static final byte[] BYTES = {1};
  private static final BlobContent BLOB = GroupMember.blob(BYTES);

  private final NodeClient client = TestClients.of(() -> Optional.of(CLUSTER));
  private NamedRecipients server;

  @BeforeEach
  void start() throws IOException {
    server = new NamedRecipients();
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
  }

  /** All calls, by the name of their method. */
  private static Map<String, Consumer<BlobPeers>> calls() {
    Map<String, Consumer<BlobPeers>> calls = new TreeMap<>();
    calls.put("replicate", to -> GroupMember.replicate(to, BLOB, BYTES));
    calls.put("discard", to -> to.discard(BLOB.id()));
    calls.put("fetch", to -> to.fetch(BLOB.id(), bytes -> {}));
    calls.put("isDropped", to -> to.isDropped(BLOB.id(), LogPosition.NONE));
    calls.put("isLost", to -> to.isLost(BLOB.id(), false));
    calls.put("purgeUndoValues", to -> to.purgeUndoValues(1));
    calls.put("fetchRows", MembersNameWhomTheyAskTest::fetchRows);
    calls.put(
        "commandsAtLeader",
        to -> to.commandsAtLeader().handle((commands, refused) -> commands).join());
    return calls;
  }

  private static void fetchRows(BlobPeers to) {
    try {
      to.fetchRows(bytes -> {});
    } catch (IOException e) {
      // Only the request is checked.
    }
  }

  private NamedRecipients.Call sent(Consumer<BlobPeers> call) {
    return node ->
        call.accept(
            new HttpBlobPeers(
                client.http(),
                GroupMember.GROUP,
                () -> new ReplicaAddresses(1, List.of(node), List.of(), List.of()),
                () -> Optional.of(node),
                () -> true,
                new SenderLimit(),
                () -> false,
                any -> Optional.empty()));
  }

  @Test
  void everyRequestNamesClusterAndWorker() {
    TreeSet<String> asking =
        Arrays.stream(BlobPeers.class.getDeclaredMethods())
            .map(Method::getName)
            .filter(name -> !List.of("hasOthers", "areFull").contains(name))
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(calls().keySet()).isEqualTo(asking);
    assertThat(
            server.named(
                Maps.transformValues(calls(), this::sent), NodeAddress.of(server.url(), WORKER)))
        .hasSameSizeAs(asking)
        .containsOnly(CLUSTER + " " + WORKER);
  }
}
