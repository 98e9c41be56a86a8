package io.kittenfs.store.blob;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.MessageDigest;
import java.util.Random;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The digest does not depend on the pieces in which a value arrives, or on free cores. */
class ParallelDigestTest {
  @ParameterizedTest
  @CsvSource({
    "0, 1",
    "300000, 1",
    "262144, 65536",
    "524288, 65536",
    "3000001, 7919",
    "3000001, 700000"
  })
  void itIsThatOfAllBytes(int size, int piece) throws Exception {
    assertDigest(size, piece, 0);
    assertDigest(size, piece, 1);
  }

  private static void assertDigest(int size, int piece, int freeCores) throws Exception {
    Semaphore cores = new Semaphore(freeCores);
    byte[] value = new byte[size];
    new Random(size).nextBytes(value);
    ParallelDigest md5 = new ParallelDigest(MessageDigest.getInstance("MD5"), cores);
    for (int done = 0; done < size; done += piece) {
      md5.update(value, done, Math.min(piece, size - done));
    }
    assertThat(md5.digest()).isEqualTo(MessageDigest.getInstance("MD5").digest(value));
    md5.release();
    assertThat(cores.availablePermits()).isEqualTo(freeCores);
  }
}
