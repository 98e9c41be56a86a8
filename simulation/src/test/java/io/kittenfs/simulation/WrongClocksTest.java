package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nothing is deleted by a clock that the others contradict. */
class WrongClocksTest {
  @TempDir private Path directory;

  @Test
  void theRulesOfAMasterThatIsAheadWait() throws IOException {
    Scenario.playOnMachines(
        directory,
        3,
        test -> {
          new WrongClocks(test.cluster()).play(Duration.ofDays(8), false);

          assertThat(test.ask("GET", "/events").text())
              .contains("lifecycle-waits", "clocks/ deleted 1 key");
        });
  }

  @ParameterizedTest
  @CsvSource({"8, false", "8, true", "-8, false"})
  void aWorkerWithTheOnlyCopyKeepsIt(int days, boolean startsWithIt) throws IOException {
    Scenario.play(
        directory,
        1,
        3,
        test -> new WrongClocks(test.cluster()).play(Duration.ofDays(days), startsWithIt));
  }
}
