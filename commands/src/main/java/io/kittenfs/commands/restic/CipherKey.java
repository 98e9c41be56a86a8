package io.kittenfs.commands.restic;

import com.google.common.io.ByteSource;
import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.engines.AESEngine;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;

/**
 * Encrypts with AES-256 in counter mode, and authenticates with Poly1305-AES. The result is the
 * nonce, the ciphertext and the tag. The components are those of restic's JSON. Thread-safe.
 */
record CipherKey(MacKey mac, byte[] encrypt) {
  static final int KEY_BYTES = 64;

  private static final int BLOCK_BYTES = 16;

  /** How many bytes encryption adds. */
  static final int OVERHEAD = 2 * BLOCK_BYTES;

  /** Java uses the processor's AES instructions only after many calls, so steps are short. */
  private static final int STEP_BYTES = 8 << 10;

  record MacKey(byte[] k, byte[] r) {}

  /** Divides {@link #KEY_BYTES} bytes into the parts of a key. */
  static CipherKey of(byte[] bytes) {
    return new CipherKey(
        new MacKey(Arrays.copyOfRange(bytes, 32, 48), Arrays.copyOfRange(bytes, 48, 64)),
        Arrays.copyOf(bytes, 32));
  }

  /**
   * Writes the encrypted form of some bytes.
   *
   * @param random must be unpredictable
   */
  void seal(ByteSource plain, OutputStream out, RandomGenerator random) throws IOException {
    seal(plain, out, random, newCipher());
  }

  /** The same with a cipher from {@link #newCipher}, which no other thread uses meanwhile. */
  void seal(ByteSource plain, OutputStream out, RandomGenerator random, Cipher cipher)
      throws IOException {
    byte[] nonce = new byte[BLOCK_BYTES];
    random.nextBytes(nonce);
    out.write(nonce);
    Poly1305 tag = newTag(nonce);
    applyCipher(
        cipher,
        nonce,
        plain,
        (bytes, length) -> {
          tag.update(bytes, 0, length);
          out.write(bytes, 0, length);
        });
    out.write(finish(tag));
  }

  /** Whether this key has sealed the bytes, and nothing has changed them. */
  boolean isAuthentic(ByteSource sealed) throws IOException {
    long size = sealed.size();
    if (size < OVERHEAD) {
      return false;
    }
    Poly1305 tag = newTag(nonceOf(sealed));
    inSteps(ciphertextOf(sealed), (bytes, length) -> tag.update(bytes, 0, length));
    return MessageDigest.isEqual(finish(tag), sealed.slice(size - BLOCK_BYTES, BLOCK_BYTES).read());
  }

  /** Reverses {@link #seal}. Returns false, and writes nothing, unless the bytes are authentic. */
  boolean unseal(ByteSource sealed, OutputStream out) throws IOException {
    if (!isAuthentic(sealed)) {
      return false;
    }
    applyCipher(
        newCipher(),
        nonceOf(sealed),
        ciphertextOf(sealed),
        (bytes, length) -> out.write(bytes, 0, length));
    return true;
  }

  private static byte[] nonceOf(ByteSource sealed) throws IOException {
    return sealed.slice(0, BLOCK_BYTES).read();
  }

  private static ByteSource ciphertextOf(ByteSource sealed) throws IOException {
    return sealed.slice(BLOCK_BYTES, sealed.size() - OVERHEAD);
  }

  private interface Step {
    void take(byte[] bytes, int length) throws IOException;
  }

  private static void inSteps(ByteSource source, Step step) throws IOException {
    byte[] bytes = new byte[Math.clamp(source.size(), 1, STEP_BYTES)];
    try (InputStream in = source.openStream()) {
      for (int count = in.read(bytes); count > 0; count = in.read(bytes)) {
        step.take(bytes, count);
      }
    }
  }

  /** In counter mode, encrypting and decrypting are the same. */
  private void applyCipher(Cipher cipher, byte[] nonce, ByteSource source, Step results)
      throws IOException {
    byte[] result = new byte[Math.clamp(source.size(), 1, STEP_BYTES)];
    begin(cipher, nonce);
    inSteps(
        source,
        (bytes, length) -> {
          try {
            results.take(result, cipher.update(bytes, 0, length, result));
          } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Counter mode keeps the length.", e);
          }
        });
  }

  static Cipher newCipher() {
    try {
      return Cipher.getInstance("AES/CTR/NoPadding", "SunJCE");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every Java has AES in counter mode.", e);
    }
  }

  private void begin(Cipher cipher, byte[] nonce) {
    try {
      cipher.init(
          Cipher.ENCRYPT_MODE, new SecretKeySpec(encrypt, "AES"), new IvParameterSpec(nonce));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("The key and the nonce have their sizes.", e);
    }
  }

  private Poly1305 newTag(byte[] nonce) {
    Poly1305 tag = new Poly1305(AESEngine.newInstance());
    tag.init(new ParametersWithIV(new KeyParameter(Bytes.concat(mac.r(), mac.k())), nonce));
    return tag;
  }

  private static byte[] finish(Poly1305 tag) {
    byte[] bytes = new byte[BLOCK_BYTES];
    tag.doFinal(bytes, 0);
    return bytes;
  }
}
