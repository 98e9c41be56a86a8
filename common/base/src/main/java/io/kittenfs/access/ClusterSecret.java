package io.kittenfs.access;

import static io.kittenfs.error.KittenException.invalid;

import com.google.common.hash.HashCode;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import io.kittenfs.error.KittenException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secret that the nodes of a cluster share. It gives all rights. This class does not keep the
 * text, and never shows any of it. Immutable.
 */
public final class ClusterSecret {
  /** The minimum length of a secret, in characters. */
  public static final int MIN_LENGTH = 32;

  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;

  private final HashCode sha256;
  private final String nodeCredentials;
  private final SecretKey sealKey;
  private final HashFunction signer;

  private ClusterSecret(String text) {
    this.sha256 = Credential.hashOf(text);
    byte[] key = text.getBytes(StandardCharsets.UTF_8);
    this.nodeCredentials =
        "Kitten-Node " + Hashing.hmacSha256(key).hashString("node", StandardCharsets.UTF_8);
    this.signer =
        Hashing.hmacSha256(
            Hashing.hmacSha256(key).hashString("sign", StandardCharsets.UTF_8).asBytes());
    this.sealKey =
        new SecretKeySpec(
            Hashing.hmacSha256(key).hashString("backup", StandardCharsets.UTF_8).asBytes(), "AES");
  }

  /**
   * The secret with this text.
   *
   * @throws KittenException INVALID_REQUEST when it is too short, or could not be sent as a
   *     password
   */
  public static ClusterSecret of(String text) {
    if (text.length() < MIN_LENGTH) {
      throw invalid("The store's secret must have at least " + MIN_LENGTH + " characters.");
    }
    if (!text.chars().allMatch(letter -> letter > ' ' && letter < 0x7f)) {
      throw invalid(
          "The store's secret must be one line of ASCII letters, digits and symbols,"
              + " without spaces.");
    }
    return new ClusterSecret(text);
  }

  /**
   * The value of {@code Authorization} by which a node proves to others that it is of this cluster.
   */
  public String nodeCredentials() {
    return nodeCredentials;
  }

  /** Whether a node of this cluster sent this value of {@code Authorization}. */
  public boolean matchesNodeCredentials(String authorization) {
    // A constant-time comparison, so that the timing reveals nothing.
    return MessageDigest.isEqual(
        nodeCredentials.getBytes(StandardCharsets.US_ASCII),
        authorization.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Derives a secret for one purpose. The derived secret reveals nothing about this one. */
  public ClusterSecret forPurpose(String purpose) {
    return new ClusterSecret(sign(purpose));
  }

  /** The HMAC of a text, in hex. */
  public String sign(String text) {
    return signer.hashString(text, StandardCharsets.UTF_8).toString();
  }

  /** Whether this is the SHA-256 of the secret itself. */
  public boolean hasHash(HashCode hash) {
    // A constant-time comparison, so that the timing reveals nothing.
    return sha256.equals(hash);
  }

  /**
   * Encrypts with AES-GCM, so that only this secret can read or change the result.
   *
   * @param random must be unpredictable
   */
  public byte[] seal(byte[] plain, RandomGenerator random) {
    byte[] nonce = new byte[NONCE_BYTES];
    random.nextBytes(nonce);
    try {
      return Bytes.concat(nonce, cipher(Cipher.ENCRYPT_MODE, nonce).doFinal(plain));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every Java has AES-GCM.", e);
    }
  }

  /** Reverses {@link #seal}. Empty if another secret has sealed the bytes, or they were changed. */
  public Optional<byte[]> unseal(byte[] sealed) {
    if (sealed.length < NONCE_BYTES + TAG_BYTES) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          cipher(Cipher.DECRYPT_MODE, sealed)
              .doFinal(sealed, NONCE_BYTES, sealed.length - NONCE_BYTES));
    } catch (AEADBadTagException e) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every Java has AES-GCM.", e);
    }
  }

  private Cipher cipher(int mode, byte[] beginningWithNonce) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        sealKey,
        new GCMParameterSpec(TAG_BYTES * Byte.SIZE, beginningWithNonce, 0, NONCE_BYTES));
    return cipher;
  }
}
