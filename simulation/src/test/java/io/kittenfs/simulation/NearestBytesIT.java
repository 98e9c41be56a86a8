package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.kittenfs.fixture.BitRot;
import io.kittenfs.fixture.FilesBelow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whose disk a large value is read from, and for how long a cache keeps it. */
class NearestBytesIT {
  private static final String LARGE = "large".repeat(20_000);

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void eachCopySendsItsOwnFileAndRepairsIt(int placesAfterLeader) throws IOException {
    Scenario.playOnMachines(
        directory,
        3,
        test -> {
          test.put("key", LARGE);
          test.pause(Duration.ofSeconds(5));
          int member =
              (test.ask("GET", "/explain/key").json().at("/owner/index").asInt()
                      + placesAfterLeader)
                  % 3;
          Path file = FilesBelow.blobs(test.worker(member).disk().data()).get(0);
          HashCode intact = contentOf(file);
          test.journal().allowErrors("is damaged");

          for (Consumer<Path> fault :
              List.<Consumer<Path>>of(
                  BitRot::flip, lost -> assertThat(lost.toFile().delete()).isTrue())) {
            fault.accept(file);
            assertThat(test.ask(member, "GET", "/kv/key").text()).isEqualTo(LARGE);
            test.pause(Duration.ofSeconds(10));
            assertThat(contentOf(file)).isEqualTo(intact);
          }
          assertThat(test.worker(member).disk().cachedFiles()).isEmpty();
        });
  }

  private static HashCode contentOf(Path file) {
    try {
      return MoreFiles.asByteSource(file).hash(Hashing.sha256());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDeletedValueLeavesTheCacheWithinTenMinutes(boolean ownerDies) throws IOException {
    Scenario.play(
        directory,
        1,
        2,
        test -> {
          String key = test.keyOf(0);
          test.put(key, LARGE);
          assertThat(test.ask(1, "GET", "/kv/" + key).text()).isEqualTo(LARGE);
          test.pause(Duration.ofMinutes(ownerDies ? 0 : 9));
          assertThat(test.worker(1).disk().cachedFiles()).hasSize(1);

          assertThat(test.ask(0, "DELETE", "/kv/" + key + "?forever=true").status()).isEqualTo(204);
          assertThat(test.ask(1, "GET", "/kv/" + key).status()).isEqualTo(404);
          if (ownerDies) {
            test.kill(0);
          }
          test.pause(Duration.ofMinutes(10));
          assertThat(test.worker(1).disk().cachedFiles()).isEmpty();
        });
  }
}
