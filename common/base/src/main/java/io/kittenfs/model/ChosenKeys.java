package io.kittenfs.model;

import com.google.common.hash.HashCode;
import io.kittenfs.error.KittenException;

/** An access key and a secret key that an operator has chosen. */
public record ChosenKeys(String accessKey, String secretKey) {
  /** Throws a {@link KittenException} with INVALID_REQUEST for keys that clients could not send. */
  public ChosenKeys {
    if (!canBeAccessKey(accessKey)) {
      throw KittenException.invalid(
          "An access key has 3 to 128 ASCII characters, without spaces and without / : , or =.");
    }
    if (secretKey == null || !secretKey.matches("\\P{Cntrl}{8,256}")) {
      throw KittenException.invalid("A secret key has 8 to 256 characters, in one line.");
    }
  }

  /** The hash of both as a user name and a password. */
  public HashCode hash() {
    return AccessToken.hashOf(accessKey + ":" + secretKey);
  }

  @Override
  public String toString() {
    return accessKey;
  }

  /** Whether clients could send this access key. */
  public static boolean canBeAccessKey(String text) {
    return text != null && text.matches("[!-~&&[^/:,=]]{3,128}");
  }
}
