package io.kittenfs.commands;

import static io.kittenfs.commands.ValueCopy.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A value arrives whole and in order, and a failure shows which side has failed. */
class ValueCopyTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  private static byte[] value(int size) {
    byte[] value = new byte[size];
    new Random(size).nextBytes(value);
    return value;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, BLOCK_BYTES, BLOCK_BYTES + 1, 2 * BLOCK_BYTES, 9 * BLOCK_BYTES - 1})
  void allBytesArriveWhateverSizeIsExpected(int size) throws IOException {
    byte[] value = value(size);
    for (long expected : new long[] {size, size / 2, Long.MAX_VALUE}) {
      out.reset();

      ValueCopy.copy(new ByteArrayInputStream(value), expected, out);

      assertThat(Arrays.mismatch(out.toByteArray(), value)).isEqualTo(-1);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3 * BLOCK_BYTES + 1})
  void aFailureOfTheSourceIsOneOfTheCommand(int size) throws IOException {
    InputStream broken = InputStream.nullInputStream();
    broken.close();
    InputStream in = new SequenceInputStream(new ByteArrayInputStream(value(size)), broken);

    assertThatThrownBy(() -> ValueCopy.copy(in, size + 1L, out))
        .isInstanceOf(CommandFailure.class)
        .hasMessageContaining("broke off");
    assertThat(Arrays.mismatch(out.toByteArray(), value(size))).isIn(-1, out.size());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3 * BLOCK_BYTES + 1})
  void aFailureOfTheLastWriteIsThrownAsItIs(int size) {
    IOException full = new IOException("No space left on device");
    OutputStream disk =
        new OutputStream() {
          private int room = size - 1;

          @Override
          public void write(int one) throws IOException {
            write(new byte[1], 0, 1);
          }

          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            room -= length;
            if (room < 0) {
              throw full;
            }
          }
        };

    assertThatThrownBy(() -> ValueCopy.copy(new ByteArrayInputStream(value(size)), size, disk))
        .isSameAs(full);
  }
}
