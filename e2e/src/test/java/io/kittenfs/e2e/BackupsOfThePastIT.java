package io.kittenfs.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.Iterables;
import io.kittenfs.e2e.dev.DevCluster;
import io.kittenfs.http.Reply;
import io.kittenfs.http.request.KeyPath;
import io.kittenfs.model.RepresentationFields;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.eclipse.jetty.http.HttpDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups that an earlier release has made restore completely. */
class BackupsOfThePastIT {
  @TempDir private Path directory;

  @Test
  void aFullAndAnIncrementalOne() throws Exception {
    String archive = getClass().getResource("/stores/data-61637424.tar.gz").getPath();
    assertThat(
            EndedProcess.of(
                    List.of(
                        "tar", "-xzf", archive, "-C", directory.toString(), "data-61637424/backup"))
                .exitCode())
        .isZero();
    Path backups = directory.resolve("data-61637424/backup");
    JsonNode keys =
        new ObjectMapper().readTree(backups.resolve("manifest.json").toFile()).at("/chains/1/keys");
    assertThat(keys).isNotEmpty();

    try (DevCluster cluster = DevCluster.start(directory, 1)) {
      EndedProcess restore =
          EndedProcess.of(
              AppJar.command(
                      Map.of("KITTEN_URL", cluster.master().url()),
                      "restore",
                      "full.tar",
                      "incremental.tar")
                  .directory(backups.toFile()));
      assertThat(restore.exitCode()).as(restore.output()).isZero();

      for (Map.Entry<String, JsonNode> key : keys.properties()) {
        JsonNode saved = key.getValue();
        Reply value = cluster.master().send("GET", KeyPath.target(key.getKey()));
        if (saved.has("expires")
            && HttpDateTime.parse(saved.path("expires").asText())
                .toInstant()
                .isBefore(Instant.now())) {
          continue;
        }
        for (String name :
            Iterables.concat(
                RepresentationFields.STORED_FIELD_NAMES, List.of("Repr-Digest", "Expires"))) {
          assertThat(value.header(name))
              .as("%s of %s", name, key.getKey())
              .isEqualTo(saved.path(name.toLowerCase(Locale.ROOT)).asText(null));
        }
      }
    }
  }
}
