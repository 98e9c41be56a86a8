package io.kittenfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.files.SpaceGuard;
import io.kittenfs.leveldb.EngineChoice;
import io.kittenfs.model.Key;
import io.kittenfs.model.Precondition;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.store.blob.ValueWriter;
import io.kittenfs.store.runtime.StoreOptions;
import io.kittenfs.wire.WorkerFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A record has only fields that all workers can read. */
class FieldsDuringAnUpgradeTest {
  private static final Key KEY = Key.of("box/a");
  private static final RepresentationFields OLD = RepresentationFields.ofType("text/x");
  private static final RepresentationFields NEW =
      OLD.with(RepresentationFields.S3_EXPIRES, "0")
          .with(RepresentationFields.S3_CHECKSUM, "crc32=AAAAAA==");

  @Test
  void thoseOfS3WaitForFormat5(@TempDir Path directory) throws IOException {
    AtomicInteger format = new AtomicInteger(WorkerFormat.S3_FIELDS - 1);
    try (Store store =
        TestStores.open(
            directory,
            EngineChoice.AUTO,
            new StoreOptions(4, true, StoreOptions.DEFAULT_INLINE_MAX)
                .withCommonFormat(format::get),
            Instant::now,
            new SpaceGuard(() -> Long.MAX_VALUE, 0))) {
      assertThat(store.put(KEY, request(store, NEW)).metadata().fields()).isEqualTo(OLD);
      format.incrementAndGet();
      assertThat(store.put(KEY, request(store, NEW)).metadata().fields()).isEqualTo(NEW);
      // A client may repeat a request that a node of 1.0.0 has received without them.
      assertThat(request(store, NEW).digest()).isEqualTo(request(store, OLD).digest());
    }
  }

  private static PutRequest request(Store store, RepresentationFields fields) {
    try (ValueWriter writer = store.newValue()) {
      return new PutRequest(writer.finish(), fields, new Precondition.None(), Optional.empty());
    }
  }
}
