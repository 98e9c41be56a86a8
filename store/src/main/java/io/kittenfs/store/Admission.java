package io.kittenfs.store;

import io.kittenfs.error.KittenException;
import io.kittenfs.model.Key;
import io.kittenfs.model.bucket.Usage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The decision of a {@link QuotaGuard} about some writes. Their room stays reserved until the
 * caller closes this admission, once the writes have ended. Used by one thread at a time.
 */
public final class Admission implements AutoCloseable {
  private final Map<Key, KittenException> refusals = new HashMap<>();
  private final List<Runnable> releases = new ArrayList<>();

  Admission() {}

  void refuse(Key key, KittenException why) {
    refusals.put(key, why);
  }

  void releaseOnClose(QuotaAccount account, Usage size) {
    releases.add(() -> account.release(size));
  }

  /**
   * Throws if the write of this key was refused.
   *
   * @throws KittenException QUOTA_EXCEEDED, or UNAVAILABLE if it is unknown whether it fits
   */
  public void require(Key key) {
    KittenException refusal = refusals.get(key);
    if (refusal != null) {
      throw refusal;
    }
  }

  @Override
  public void close() {
    releases.forEach(Runnable::run);
    releases.clear();
  }
}
