package io.kittenfs.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.files.OpenFiles;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Waiting requests leave memory and connections for others. */
class WaitLimitTest {
  private static final long LARGE_HEAP = 1L << 34;

  private static List<WaitLimit.Place> fill(WaitLimit limit, int memory, boolean isAnonymous) {
    return Stream.generate(() -> limit.tryEnter(memory, isAnonymous))
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {256, 1024, 4096, 65_536, 1 << 20})
  void twoNodesWithTwoConnectionsForEachWaitStayBelowTheLimit(int files) {
    OpenFiles open = new OpenFiles(OptionalInt.of(files));
    int waits = fill(new WaitLimit(LARGE_HEAP, open), 1, false).size();
    assertThat(2 * 2 * waits).isPositive().isLessThan(open.maxConnections().orElseThrow());
  }

  @Test
  void requestsWithoutATokenGetATenth() {
    WaitLimit limit = new WaitLimit(LARGE_HEAP, new OpenFiles(OptionalInt.of(4096)));
    for (int round = 0; round < 2; round++) {
      List<WaitLimit.Place> anonymous = fill(limit, 1, true);
      List<WaitLimit.Place> others = fill(limit, 32, false);
      assertThat(anonymous).hasSize(61);
      assertThat(others).hasSize(614 - 61);
      anonymous.forEach(WaitLimit.Place::leave);
      others.forEach(WaitLimit.Place::leave);
    }
  }

  @Test
  void theHeapLimitsThemToo() {
    WaitLimit limit = new WaitLimit(1_000_000, new OpenFiles(OptionalInt.empty()));
    assertThat(fill(limit, 32, false)).hasSize(3);
    assertThat(fill(limit, 1, false)).hasSize(4);
  }
}
