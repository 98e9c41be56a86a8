package io.kittenfs.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.files.OpenFiles;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A database keeps more tables open where the process may have more files. */
class OpenTablesTest {
  @ParameterizedTest
  @CsvSource({"1024, 1000", "20000, 1666", "65536, 4000", "1048576, 4000"})
  void theNumberFollowsTheLimitOfFiles(int limit, int tables) {
    assertThat(NativeEngine.maxOpenTables(new OpenFiles(OptionalInt.of(limit)))).isEqualTo(tables);
  }

  @Test
  void withAnUnknownLimitOnlyMappedTablesStayOpen() {
    assertThat(NativeEngine.maxOpenTables(new OpenFiles(OptionalInt.empty()))).isEqualTo(1000);
  }
}
