package io.kittenfs.access.admin;

import com.google.common.primitives.Bytes;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.tasks.Scheduler;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Encrypts and decrypts the bodies that {@code mc admin} protects with its secret key. A body has a
 * salt (32 bytes), the cipher suite (1 byte), a nonce (8 bytes), and then fragments that each end
 * in an authentication tag. Thread-safe.
 */
final class SealedBodies {
  private static final int SALT_BYTES = 32;
  private static final int NONCE_BYTES = 8;
  private static final int HEAD_BYTES = SALT_BYTES + 1 + NONCE_BYTES;
  private static final int FRAGMENT_BYTES = 16 << 10;
  private static final int TAG_BYTES = 16;
  private static final int KEY_BYTES = 32;
  private static final int ARGON_KIB = 64 << 10;
  private static final int PBKDF2_ROUNDS = 8192;

  /** The heap that Argon2 and an idle node need together. */
  private static final long MIN_HEAP_BYTES = 110 << 20;

  /** The cipher suites, in the order of their numbers on the wire. */
  private enum CipherSuite {
    ARGON_AES,
    ARGON_CHACHA,
    PBKDF2_AES
  }

  private final RandomGenerator random;
  private final long maxHeapBytes;
  private final Bulkhead argon2Limit;

  SealedBodies(RandomGenerator random, long maxHeapBytes, Scheduler scheduler) {
    this.random = random;
    this.maxHeapBytes = maxHeapBytes;
    this.argon2Limit = Bulkhead.forPasswordHashes(scheduler);
  }

  /**
   * Encrypts a body. PBKDF2 avoids the 64 MiB of memory that Argon2 needs, but only MinIO's library
   * for Go can read it.
   */
  byte[] seal(byte[] plain, String secret, boolean isForGoClient) {
    byte[] head = new byte[HEAD_BYTES];
    random.nextBytes(head);
    head[SALT_BYTES] =
        (byte)
            List.of(CipherSuite.values())
                .indexOf(isForGoClient ? CipherSuite.PBKDF2_AES : CipherSuite.ARGON_AES);
    return Bytes.concat(head, encryptOrDecrypt(Cipher.ENCRYPT_MODE, head, plain, secret));
  }

  byte[] open(byte[] sealed, String secret) {
    if (sealed.length < HEAD_BYTES + TAG_BYTES
        || Byte.toUnsignedInt(sealed[SALT_BYTES]) >= CipherSuite.values().length) {
      throw undecryptableError();
    }
    return encryptOrDecrypt(
        Cipher.DECRYPT_MODE, sealed, Arrays.copyOfRange(sealed, HEAD_BYTES, sealed.length), secret);
  }

  private byte[] encryptOrDecrypt(int cipherMode, byte[] head, byte[] input, String secret) {
    CipherSuite suite = CipherSuite.values()[head[SALT_BYTES]];
    int step = FRAGMENT_BYTES + (cipherMode == Cipher.DECRYPT_MODE ? TAG_BYTES : 0);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      byte[] key = deriveKey(suite, Arrays.copyOf(head, SALT_BYTES), secret);
      // Each fragment authenticates a flag that marks the last fragment, and the tag of an empty
      // fragment with the number 0.
      byte[] first = cipher(Cipher.ENCRYPT_MODE, suite, key, head, 0).doFinal();
      for (int from = 0; from < input.length; from += step) {
        Cipher cipher = cipher(cipherMode, suite, key, head, from / step + 1);
        cipher.updateAAD(
            Bytes.concat(new byte[] {(byte) (from + step >= input.length ? 0x80 : 0)}, first));
        out.writeBytes(cipher.doFinal(input, from, Math.min(step, input.length - from)));
      }
    } catch (GeneralSecurityException e) {
      throw undecryptableError();
    }
    return out.toByteArray();
  }

  private static Cipher cipher(
      int mode, CipherSuite suite, byte[] key, byte[] head, int fragmentNumber)
      throws GeneralSecurityException {
    byte[] nonce =
        ByteBuffer.allocate(NONCE_BYTES + Integer.BYTES)
            .order(ByteOrder.LITTLE_ENDIAN)
            .put(head, SALT_BYTES + 1, NONCE_BYTES)
            .putInt(fragmentNumber)
            .array();
    boolean isChaCha = suite == CipherSuite.ARGON_CHACHA;
    Cipher cipher = Cipher.getInstance(isChaCha ? "ChaCha20-Poly1305" : "AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(key, isChaCha ? "ChaCha20" : "AES"),
        isChaCha ? new IvParameterSpec(nonce) : new GCMParameterSpec(8 * TAG_BYTES, nonce));
    return cipher;
  }

  private byte[] deriveKey(CipherSuite suite, byte[] salt, String secret)
      throws GeneralSecurityException {
    if (suite == CipherSuite.PBKDF2_AES) {
      return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
          .generateSecret(new PBEKeySpec(secret.toCharArray(), salt, PBKDF2_ROUNDS, 8 * KEY_BYTES))
          .getEncoded();
    }
    if (maxHeapBytes < MIN_HEAP_BYTES) {
      throw S3Error.notImplemented("this command of mc admin with a heap of less than 128 MB");
    }
    try (Bulkhead.Place turn = argon2Limit.place()) {
      turn.take();
      return argon2(salt, secret);
    }
  }

  private static byte[] argon2(byte[] salt, String secret) {
    Argon2BytesGenerator generator = new Argon2BytesGenerator();
    generator.init(
        new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
            .withSalt(salt)
            .withIterations(1)
            .withMemoryAsKB(ARGON_KIB)
            .withParallelism(4)
            .build());
    byte[] key = new byte[KEY_BYTES];
    generator.generateBytes(secret.getBytes(StandardCharsets.UTF_8), key);
    return key;
  }

  private static S3Error undecryptableError() {
    return new S3Error(
        400,
        "XMinioAdminConfigBadJSON",
        "The body is not encrypted with the secret key of this request.");
  }
}
