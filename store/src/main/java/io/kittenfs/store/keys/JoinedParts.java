package io.kittenfs.store.keys;

import io.kittenfs.error.KittenException;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.model.Key;
import io.kittenfs.store.Store;
import io.kittenfs.store.blob.OpenValue;
import io.kittenfs.wire.ValuePart;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * The concatenation of values of a store, as a body. Used to copy parts whose files cannot be
 * linked.
 */
final class JoinedParts extends ReplayableBody {
  private final Store store;
  private final List<ValuePart> parts;

  JoinedParts(Store store, List<ValuePart> parts) {
    this.store = store;
    this.parts = parts;
  }

  @Override
  public long contentLength() {
    return -1;
  }

  /**
   * Writes all parts in their order.
   *
   * @throws KittenException UNAVAILABLE when a part has changed or is gone
   */
  @Override
  public void writeTo(OutputStream out) throws IOException {
    for (ValuePart part : parts) {
      try (OpenValue value = store.get(Key.of(part.key())).orElseThrow(part::changedError)) {
        part.requireUnchanged(value.metadata());
        value.writeTo(out, 0, value.metadata().size());
      }
    }
  }
}
