package io.kittenfs.commands.snapshots;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Effort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each snapshot restores whole until it is due, whatever happens to the runs and their target. */
class RemovalUnderFaultsIT {
  static LongStream seeds() {
    return LongStream.iterate(Effort.seed(), seed -> seed + 1)
        .limit(Math.max(300, Effort.share(1_500)));
  }

  @ParameterizedTest(name = "-Dkittenfs.seed={0}")
  @MethodSource("seeds")
  void sixtyDays(long seed, @TempDir Path directory) throws IOException {
    assertThat(new SixtyDays(directory, new Choices(seed)).run()).as("removed").isPositive();
  }
}
