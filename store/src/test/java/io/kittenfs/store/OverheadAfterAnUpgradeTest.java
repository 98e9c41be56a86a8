package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.bucket.Usage;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.wire.Releases;
import io.kittenfs.wire.UsagePage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bucket has the same usage after an upgrade as in a new store that gets its objects. */
class OverheadAfterAnUpgradeTest {
  private static final int OBJECTS = 600;

  @TempDir private Path directory;

  private Store filled(String name, AtomicInteger format) throws IOException {
    Store store =
        TestStores.open(
            directory.resolve(name),
            new StoreOptions(1, true, StoreOptions.DEFAULT_INLINE_MAX),
            LogOfAnOldStore.inFormat(format::get),
            InstantSource.system());
    store.slots().gaps().catchUp();
    for (int i = 0; i < OBJECTS; i++) {
      try (ValueWriter writer = store.newValue()) {
        store.put(
            Key.of("box/" + i),
            new PutRequest(
                writer.finish(),
                RepresentationFields.ofType("a/b"),
                new Precondition.None(),
                Optional.empty()));
      }
    }
    return store;
  }

  private static Usage usage(Store store) {
    return await().until(() -> store.buckets().usage("", 1), UsagePage::counted).of("box");
  }

  @Test
  void earlierObjectsAddTheirOverhead() throws IOException {
    AtomicInteger format = new AtomicInteger(5);
    try (Store restored = filled("restored", new AtomicInteger(Releases.FORMAT));
        Store upgraded = filled("upgraded", format)) {
      assertThat(usage(restored).overheadBytes()).isGreaterThan(200L * OBJECTS);
      format.set(6);
      upgraded.slots().gaps().catchUp();
      assertThat(usage(upgraded).overheadBytes()).isZero();

      format.set(Releases.FORMAT);

      await().until(() -> usage(upgraded).equals(usage(restored)));
    }
  }
}
