package io.kittenfs.store.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.fixture.Effort;
import io.kittenfs.store.value.BlobId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reader gets no damaged byte, whatever its buffer, so that another copy can send the rest. */
class NoDamagedByteTest {
  private static final int SIZE = 2 * GrowingBlob.BLOCK_BYTES;

  @Test
  void forAnyRangeAndBuffer(@TempDir Path directory) throws IOException {
    Random random = new Random(Effort.seed());
    for (int round = 0; round < 50; round++) {
      BlobId id = BlobId.random(random);
      Path path = directory.resolve(id.hex());
      int damaged = random.nextInt(SIZE);
      try (GrowingBlob blob = new GrowingBlob(path, id, SIZE);
          FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
        blob.append(ByteBuffer.allocate(GrowingBlob.BLOCK_BYTES));
        blob.append(ByteBuffer.allocate(GrowingBlob.BLOCK_BYTES));
        file.write(ByteBuffer.wrap(new byte[] {1}), damaged);
      }
      try (BlobReader reader = GrowingBlob.read(path, id)) {
        int first = random.nextInt(damaged + 1);
        reader.select(first, random.nextInt(damaged, SIZE) + 1 - first);
        ByteBuffer buffer = ByteBuffer.allocate(random.nextInt(1000, 300_000));
        assertThatThrownBy(
                () -> {
                  while (reader.read(buffer.clear()) >= 0) {
                    assertThat(buffer.flip().mismatch(ByteBuffer.allocate(buffer.limit())))
                        .isEqualTo(-1);
                  }
                })
            .isInstanceOf(IOException.class);
      }
    }
  }
}
