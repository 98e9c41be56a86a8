package io.kittenfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.kv.DescribedRoutes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class DescribedRoutesOfAMasterTest {
  @TempDir Path data;

  @RegisterExtension final MasterFixture master = new MasterFixture(() -> data.resolve("one"));

  @Test
  void areThoseThatItHas() throws IOException {
    assertThat(DescribedRoutes.of("master"))
        .isEqualTo(DescribedRoutes.ofInterest(master.server().routes()));
  }
}
