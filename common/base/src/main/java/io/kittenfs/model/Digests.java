package io.kittenfs.model;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Map;

/** Starts digests with algorithms that every Java has. */
public final class Digests {
  /**
   * Prototypes that are only cloned, never updated. A small write needs six digests, and a search
   * of the providers takes longer than the hashing.
   */
  private static final Map<String, MessageDigest> PROTOTYPES =
      Map.of("SHA-256", find("SHA-256"), "SHA-512/256", find("SHA-512/256"));

  private Digests() {}

  /** A new digest, such as {@code SHA-256}. */
  public static MessageDigest of(String algorithm) {
    MessageDigest blank = PROTOTYPES.get(algorithm);
    try {
      return blank == null ? find(algorithm) : (MessageDigest) blank.clone();
    } catch (CloneNotSupportedException e) {
      return find(algorithm);
    }
  }

  private static MessageDigest find(String algorithm) {
    try {
      return MessageDigest.getInstance(algorithm);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has " + algorithm, e);
    }
  }
}
