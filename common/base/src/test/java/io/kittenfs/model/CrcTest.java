package io.kittenfs.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The CRC of a whole follows from those of its parts. */
class CrcTest {
  private static byte[] sum(String algorithm, byte[] bytes, int from, int to) {
    Checksum sum = Checksum.of(algorithm);
    sum.sink().update(bytes, from, to - from);
    return sum.result().get();
  }

  @ParameterizedTest
  @ValueSource(strings = {"crc32", "crc32c", "crc64nvme"})
  void whereverItIsSplit(String algorithm) {
    byte[] bytes = new byte[70_001];
    new Random(1).nextBytes(bytes);
    Crc crc = Crc.of(algorithm).orElseThrow();
    for (int split : List.of(0, 1, 4096, 70_000, bytes.length)) {
      assertThat(
              crc.concat(
                  sum(algorithm, bytes, 0, split),
                  sum(algorithm, bytes, split, bytes.length),
                  bytes.length - split))
          .isEqualTo(sum(algorithm, bytes, 0, bytes.length));
    }
  }
}
