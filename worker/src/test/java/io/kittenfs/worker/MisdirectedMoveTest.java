package io.kittenfs.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.cluster.NodeAddress;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.model.cluster.SlotArrival;
import io.kittenfs.transport.CancellableCalls;
import io.kittenfs.transport.NodeClient;
import io.kittenfs.transport.TestClients;
import io.kittenfs.worker.moves.Destination;
import io.kittenfs.worker.moves.HttpDestination;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restarted workers may get each other's addresses. The answer of one about a move must not be
 * taken for that of the other, because a source takes a slot back when its destination does not
 * know the move.
 */
class MisdirectedMoveTest {
  @Test
  void onlyTheWorkerThatIsMeantSaysThatItDoesNotKnowAMove(@TempDir Path directory) {
    try (TwoWorkers workers = new TwoWorkers(directory);
        NodeClient client = TestClients.of(Optional::empty)) {
      assertThat(own(client, workers.second, workers.second)).isEmpty();
      assertThatThrownBy(() -> own(client, workers.second, workers.first))
          .isInstanceOfSatisfying(
              KittenException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.BAD_GATEWAY));
    }
  }

  private static List<SlotArrival> own(NodeClient client, TestWorker asked, TestWorker meant) {
    UUID uuid = UUID.fromString(meant.get("/health").json().path("uuid").asText());
    Destination destination =
        new HttpDestination(
            client.http(),
            NodeAddress.of(NodeUrl.parse(asked.url()), uuid),
            Integer.parseInt(asked.get("/getindex").text().strip()),
            new CancellableCalls(),
            refusal -> {});
    return destination.takeOwnership(List.of(new SlotArrival(7, 2, 5)), 9, 0);
  }
}
