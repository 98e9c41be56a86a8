package io.kittenfs.store.command;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.wire.cluster.SavedRegistry;
import java.util.Arrays;

/**
 * Replaces the registry of the masters if it has the expected version. Repeating it changes
 * nothing.
 */
@SuppressWarnings("ArrayRecordComponent")
public record SaveRegistryCommand(long expected, long version, byte[] content)
    implements StoreCommand<Void> {
  @Override
  public Void apply(StoreTransaction transaction) {
    SavedRegistry stored = transaction.view().registry();
    if (stored.version() == version && Arrays.equals(stored.content(), content)) {
      return null;
    }
    if (stored.version() != expected) {
      throw new Refusal(
          ErrorCode.PRECONDITION_FAILED, "Another server has saved the catalog meanwhile.");
    }
    transaction.putRegistry(version, content);
    return null;
  }
}
