package io.kittenfs.worker.groups.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.model.cluster.Member;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.transport.NamedRecipients;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.transport.TestClients;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Requests about whole copies name the cluster and the worker for which they are meant. */
class ScrubRequestsNameTheirRecipientTest {
  private static final UUID CLUSTER = UUID.randomUUID();
  private static final UUID WORKER = UUID.randomUUID();
  private static final int GROUP = Member.MAX_INDEX + 1;

  @Test
  void allOfThemDo() throws IOException {
    try (NodeClient client = TestClients.of(() -> Optional.of(CLUSTER));
        NamedRecipients server = new NamedRecipients()) {
      ScrubRequests members = new ScrubRequests(client.http());
      Map<String, NamedRecipients.Call> calls =
          Map.of(
              "digest", node -> members.digest(node, GROUP, 1),
              "quarantine", node -> members.quarantine(node, GROUP, 1),
              "scrub", node -> members.scrub(node, GROUP));

      assertThat(server.named(calls, NodeAddress.of(server.url(), WORKER)))
          .hasSize(3)
          .containsOnly(CLUSTER + " " + WORKER);
    }
  }
}
