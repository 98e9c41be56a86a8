package io.kittenfs.model;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Starts digests with algorithms that every Java has. */
public final class Digests {
  private Digests() {}

  /** A new digest, such as {@code SHA-256}. */
  public static MessageDigest of(String algorithm) {
    try {
      return MessageDigest.getInstance(algorithm);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has " + algorithm, e);
    }
  }
}
