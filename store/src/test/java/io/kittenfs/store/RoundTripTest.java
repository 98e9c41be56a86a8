package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Seeds;
import io.kittenfs.model.Key;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.record.PutOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Any key and any bytes are returned unchanged. */
class RoundTripTest {
  /** A char takes at most three bytes, and a pair of them four. */
  private static final int KEY_CHARS = 300;

  @TempDir Path directory;

  @Test
  void anyKeyAndAnyBytes() throws IOException {
    try (Store store = TestStores.open(directory.resolve("store"))) {
      Seeds.each(
          1000,
          choices ->
              check(store, choices.text(1, KEY_CHARS), choices.bytes(choices.between(0, 5000))));
    }
  }

  private static void check(Store store, String key, byte[] value) throws IOException {
    PutOutcome stored = TestStores.put(store, key, value, new Precondition.None());
    assertThat(stored.metadata().size()).isEqualTo(value.length);
    assertThat(TestStores.get(store, key).orElseThrow()).isEqualTo(value);
    Metadata metadata = store.metadata(Key.of(key)).orElseThrow();
    assertThat(metadata).isEqualTo(stored.metadata());
    assertThat(metadata.key().text()).isEqualTo(key);
    assertThat(store.list(key, Optional.empty(), 1).entries().get(0).key().text()).isEqualTo(key);
    assertThat(KeyHash.ofHex(metadata.key().hash().toString())).isEqualTo(Key.of(key).hash());
  }
}
