package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.ClusterSecret;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.http.server.LoopbackSettings;
import io.kittenfs.leveldb.TestEngine;
import io.kittenfs.log.Fsync;
import io.kittenfs.master.health.BackupReports;
import io.kittenfs.master.membership.MasterTimes;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.master.standby.JoinSettings;
import io.kittenfs.model.cluster.SlotTable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A master whose disk is nearly full still takes the changes that lead out of that state. */
class FullDiskTest {
  @TempDir Path data;
  private final HttpClient http = HttpClient.newHttpClient();

  private MasterServer start(Optional<ClusterSecret> secret) throws IOException {
    return MasterServer.start(
        new MasterSettings(
            LoopbackSettings.anyPort().withSecret(secret),
            data,
            TestEngine.choice(),
            Fsync.OFF,
            Long.MAX_VALUE,
            MasterTimes.DEFAULT.withGrace(Duration.ZERO),
            false,
            true,
            MasterSettings.REPLACE_AFTER,
            OptionalInt.empty(),
            SlotTable.SLOTS,
            MasterSettings.KEEP_DELETED,
            JoinSettings.NONE,
            BackupReports.NONE),
        InstantSource.system());
  }

  @Test
  void aWorkerCanBeAdded() throws IOException, InterruptedException {
    try (MasterServer master = start(Optional.empty())) {
      HttpRequest.Builder reserve =
          HttpRequest.newBuilder(URI.create(master.url() + "/add_worker?url=http://127.0.0.1:1"));
      assertThat(status(reserve.POST(BodyPublishers.noBody()))).isEqualTo(200);
      assertThat(status(HttpRequest.newBuilder(URI.create(master.url() + "/workers"))))
          .isEqualTo(200);
    }
  }

  @Test
  void aTokenCanBeDeletedAllTheSame() throws IOException, InterruptedException {
    try (MasterServer master = start(Optional.of(GuardedRoutes.CLUSTER))) {
      HttpRequest.Builder tokens =
          HttpRequest.newBuilder(URI.create(master.url() + "/tokens/unknown"))
              .header("Authorization", "Bearer " + GuardedRoutes.SECRET);
      assertThat(status(tokens.DELETE())).isEqualTo(404);
    }
  }

  private int status(HttpRequest.Builder request) throws IOException, InterruptedException {
    return http.send(request.build(), BodyHandlers.discarding()).statusCode();
  }
}
