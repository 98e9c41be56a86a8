package io.kittenfs.access;

import com.google.common.hash.HashCode;
import io.kittenfs.error.KittenException;
import java.security.GeneralSecurityException;
import java.text.Normalizer;
import java.util.random.RandomGenerator;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * A password as PBKDF2 with HMAC-SHA-256. Making or checking one takes a core for up to a second,
 * so callers limit how many run at once. Immutable.
 *
 * @param salt in hex, as is the hash
 */
public record PasswordHash(int rounds, String salt, String hash) {
  /** The number of iterations that OWASP recommends. */
  private static final int ROUNDS = 600_000;

  /** Hashes a new password, with a salt from an unpredictable source. */
  static PasswordHash of(String password, RandomGenerator random) {
    if (!canBePassword(password)) {
      throw KittenException.invalid("A password has 8 to 256 characters, in one line.");
    }
    byte[] bytes = new byte[16];
    random.nextBytes(bytes);
    String salt = HashCode.fromBytes(bytes).toString();
    return new PasswordHash(ROUNDS, salt, derive(password, ROUNDS, salt).toString());
  }

  /** Whether a text has the length and the characters of a password. */
  public static boolean canBePassword(String text) {
    return ChosenKeys.canBeSecretKey(text);
  }

  /** Whether it is the hash of this password. */
  public boolean matches(String password) {
    // A constant-time comparison, so that the timing reveals nothing.
    return canBePassword(password)
        && derive(password, rounds, salt).equals(HashCode.fromString(hash));
  }

  private static HashCode derive(String password, int rounds, String salt) {
    // Keyboards differ in how they send a letter with an accent.
    char[] letters = Normalizer.normalize(password, Normalizer.Form.NFC).toCharArray();
    try {
      return HashCode.fromBytes(
          SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
              .generateSecret(
                  new PBEKeySpec(letters, HashCode.fromString(salt).asBytes(), rounds, 256))
              .getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every Java has PBKDF2.", e);
    }
  }
}
