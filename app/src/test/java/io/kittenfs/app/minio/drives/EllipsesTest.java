package io.kittenfs.app.minio.drives;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import io.kittenfs.error.KittenException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ranges name the directories that MinIO would use. */
class EllipsesTest {
  @ParameterizedTest
  @CsvSource({
    "data, data",
    "d{1...3}, d1 d2 d3",
    "d{9...10}/x, d9/x d10/x",
    "d{08...10}, d08 d09 d10",
    "d{0...1}, d0 d1",
    "d{9...b}, d9 da db",
    "r{1...2}/d{1...2}, r1/d1 r1/d2 r2/d1 r2/d2",
    "d{x}, d{x}"
  })
  void aNameIsExpanded(String name, String directories) {
    assertThat(Ellipses.expand(Path.of(name)))
        .isEqualTo(Splitter.on(' ').splitToStream(directories).map(Path::of).toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"d{1..4}", "d{4...1}", "d{1...999999}", "d{a...z}", "http://minio{1...4}/data"})
  void anotherRangeIsRefused(String name) {
    assertThatThrownBy(() -> Ellipses.expand(Path.of(name))).isInstanceOf(KittenException.class);
  }

  @Test
  void aStoreWithSuchANameStays(@TempDir Path parent) throws IOException {
    Path store = parent.resolve("d{1...4}");
    Files.createDirectories(store.resolve("worker"));
    assertThat(Ellipses.expand(store)).containsExactly(store);
  }
}
