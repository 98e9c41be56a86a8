package io.kittenfs.access.http;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import io.kittenfs.access.Credential;
import io.kittenfs.access.PasswordHash;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.http.Bulkhead;

/**
 * Compares passwords with their slow hashes, and keeps the results in memory. So only the first
 * request with a password pays for the hash. Thread-safe.
 */
final class HashedPasswords {
  private final Bulkhead limit;

  /** By a fast hash of the slow hash and the password, so a new password finds no old result. */
  private final Cache<HashCode, Boolean> results =
      CacheBuilder.newBuilder().maximumSize(10_000).build();

  /**
   * @param limit limits how many passwords are hashed at once
   */
  HashedPasswords(Bulkhead limit) {
    this.limit = limit;
  }

  /**
   * Reports that a password needs its slow hash first. As UNAVAILABLE, it moves a request from a
   * thread that must not block to one that may.
   */
  static final class UncheckedPasswordException extends Refusal {
    private static final long serialVersionUID = 1L;

    private final transient Runnable check;

    private UncheckedPasswordException(Runnable check) {
      super(ErrorCode.UNAVAILABLE, "The password must be checked again. Repeat the request.");
      this.check = check;
    }

    /** Computes the hash, which blocks. Throws UNAVAILABLE if too many others wait for one. */
    void checkPassword() {
      check.run();
    }
  }

  /**
   * Whether a password has this hash. Does not block.
   *
   * @throws UncheckedPasswordException if that is not known yet
   */
  boolean matches(PasswordHash hash, String password) {
    if (!PasswordHash.canBePassword(password)) {
      return false;
    }
    HashCode key = Credential.hashOf(hash.hash() + ":" + password);
    Boolean result = results.getIfPresent(key);
    if (result == null) {
      throw new UncheckedPasswordException(() -> check(key, hash, password));
    }
    return result;
  }

  private void check(HashCode key, PasswordHash hash, String password) {
    try (Bulkhead.Place place = limit.place()) {
      place.take();
      // A program's parallel requests all wait here, and only the first needs the hash.
      if (results.getIfPresent(key) == null) {
        results.put(key, hash.matches(password));
      }
    }
  }
}
