package io.kittenfs.store.command;

import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Origin;
import io.kittenfs.store.record.PutOutcome;
import io.kittenfs.store.record.StoredRecord;

/**
 * Stores a value from a backup like an ordinary write, but records the token that originally stored
 * the value as its author. The token of the restoring request is recorded as {@link Origin#added}.
 *
 * @param storedBy empty if that is unknown
 */
public record SavedObject(String storedBy) implements Placement {
  @Override
  public PutOutcome store(PutCommand put, StoreTransaction transaction) {
    PutOutcome stored = put.storeAsPresent(transaction);
    String sender = put.context().author();
    if (!sender.isEmpty() || !storedBy.isEmpty()) {
      KeyHash hash = put.key().hash();
      int generation = transaction.view().slot(put.slot()).generation();
      StoredRecord record = transaction.view().record(put.slot(), generation, hash).orElseThrow();
      Origin origin =
          record
              .metadata()
              .origin()
              .withBackupOrigin(storedBy, new Origin.BackupRestore(sender, put.nowMillis()));
      transaction.writeKeepingValue(
          put.slot(), generation, hash, record, record.withOrigin(origin));
    }
    return stored;
  }
}
