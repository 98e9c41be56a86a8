package io.kittenfs.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.kv.DescribedRoutes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DescribedRoutesOfAWorkerTest {
  @Test
  void areThoseThatItHas(@TempDir Path directory) throws IOException {
    try (TestWorker worker = TestWorker.alone(directory)) {
      assertThat(DescribedRoutes.of("worker"))
          .isEqualTo(DescribedRoutes.ofInterest(worker.routes()));
    }
  }
}
