package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.wire.cluster.SavedRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store replaces the registry of the masters only if it has the expected version. */
class StoredRegistryTest {
  @TempDir private Path directory;

  @Test
  void ofTwoWritesOneWinsAndCanBeRepeated() throws IOException {
    SavedRegistry first = new SavedRegistry(7, new byte[SavedRegistry.MAX_BYTES]);
    try (Store store = TestStores.open(directory)) {
      store.registry().replace(0, first);
      store.registry().replace(0, first);
      assertThatThrownBy(() -> store.registry().replace(0, new SavedRegistry(7, new byte[1])))
          .isInstanceOfSatisfying(
              KittenException.class,
              e -> assertThat(e.code()).isEqualTo(ErrorCode.PRECONDITION_FAILED));
    }
    try (Store store = TestStores.open(directory)) {
      assertThat(store.registry().read())
          .usingRecursiveComparison()
          .withEqualsForType(Arrays::equals, byte[].class)
          .isEqualTo(first);
      assertThat(store.stats().keys()).isZero();
    }
  }
}
