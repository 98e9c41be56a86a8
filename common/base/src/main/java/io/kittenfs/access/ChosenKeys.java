package io.kittenfs.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.hash.HashCode;
import io.kittenfs.error.KittenException;
import java.util.random.RandomGenerator;

/**
 * An access key and a secret key that an operator has chosen.
 *
 * @param login the hash of a password. S3 cannot check a signature with it, so the secret key is
 *     then random. Null, and not written, if the secret key is the password
 */
public record ChosenKeys(
    String accessKey,
    String secretKey,
    @JsonInclude(JsonInclude.Include.NON_NULL) PasswordHash login) {
  /** Keys whose secret key is also the password. */
  public ChosenKeys(String accessKey, String secretKey) {
    this(accessKey, secretKey, null);
  }

  /**
   * Creates the keys of a stored token. Unlike the root user's access key, this access key must not
   * contain a slash.
   */
  public static ChosenKeys forToken(String accessKey, String secretKey) {
    requireAccessKey(accessKey);
    return new ChosenKeys(accessKey, secretKey);
  }

  /**
   * Creates keys with a random secret key, and a password that is no key for S3. Slow, because it
   * computes a {@link PasswordHash}.
   */
  public static ChosenKeys forLogin(String name, String password, RandomGenerator random) {
    requireAccessKey(name);
    return new ChosenKeys(name, Credential.newTokenText(random), PasswordHash.of(password, random));
  }

  /** Throws a {@link KittenException} with INVALID_REQUEST for keys that clients could not send. */
  public ChosenKeys {
    requireAccessKey(accessKey == null ? null : accessKey.replace('/', '-'));
    if (!canBeSecretKey(secretKey)) {
      throw KittenException.invalid(
          "A password or secret key has 8 to 256 characters, in one line.");
    }
  }

  /**
   * The SHA-256 of the access key and the secret key, joined by a colon like a user name and a
   * password.
   */
  public HashCode hash() {
    return Credential.hashOf(accessKey + ":" + secretKey);
  }

  @Override
  public String toString() {
    return accessKey;
  }

  private static void requireAccessKey(String text) {
    if (!canBeAccessKey(text)) {
      throw KittenException.invalid(
          "An access key has 3 to 128 ASCII characters, without spaces and without / : , or =.");
    }
  }

  static boolean canBeSecretKey(String text) {
    return text != null && text.matches("\\P{Cntrl}{8,256}");
  }

  /** Whether a stored token can have this access key. */
  public static boolean canBeAccessKey(String text) {
    return text != null && text.matches("[!-~&&[^/:,=]]{3,128}");
  }
}
