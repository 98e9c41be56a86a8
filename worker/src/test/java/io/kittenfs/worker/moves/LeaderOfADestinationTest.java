package io.kittenfs.worker.moves;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kittenfs.cluster.map.MapCache;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.NotLeaderException;
import io.kittenfs.http.Problem;
import io.kittenfs.http.server.HttpService;
import io.kittenfs.http.server.LoopbackSettings;
import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.transport.CancellableCalls;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.transport.TestClients;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * A source that is refused by a former leader learns the new one, because a released slot has no
 * owner until then.
 */
class LeaderOfADestinationTest {
  private static final int GROUP = Member.MAX_INDEX + 1;
  private static final UUID FORMER = UUID.randomUUID();
  private static final UUID NEXT = UUID.randomUUID();

  @Test
  void whoLeadsByNowIsAskedNext() {
    MapCache maps = new MapCache();
    try (HttpService former =
            HttpService.start(
                LoopbackSettings.anyPort(),
                () -> NodeIdentity.ofWorker(FORMER, Optional.empty()),
                routes ->
                    routes.post(
                        "/local/slots/own",
                        exchange ->
                            Problem.of(new NotLeaderException(GROUP, 2, OptionalInt.of(3)))
                                .with("leader_url", "http://127.0.0.1:1")
                                .with("leader_uuid", NEXT)
                                .write(exchange),
                        "version",
                        "group"));
        NodeClient client = TestClients.of(Optional::empty)) {
      Destination destination =
          new HttpDestination(
              client.http(),
              NodeAddress.of(NodeUrl.parse(former.url()), FORMER),
              GROUP,
              new CancellableCalls(),
              refusal -> maps.learnLeader(GROUP, refusal));
      assertThrows(
          KittenException.class,
          () -> destination.takeOwnership(List.of(new SlotArrival(7, 2, 5)), 9, 0));
    }
    assertThat(maps.leader(GROUP))
        .contains(NodeAddress.of(NodeUrl.parse("http://127.0.0.1:1"), NEXT));
  }
}
