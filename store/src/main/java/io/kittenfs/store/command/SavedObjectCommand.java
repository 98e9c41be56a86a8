package io.kittenfs.store.command;

import com.google.common.base.Preconditions;
import io.kittenfs.model.Origin;
import io.kittenfs.store.record.PutOutcome;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;

/**
 * Stores a value from a backup like an ordinary write, but records the token that originally stored
 * the value as its author. The token of the restoring request is recorded as {@link Origin#added}.
 *
 * @param storedBy empty if that is unknown
 * @param put a {@link DatedPutCommand}
 */
public record SavedObjectCommand(String storedBy, StoreCommand<PutOutcome> put)
    implements StoreCommand<PutOutcome> {
  /** Checks what is read from a log. */
  public SavedObjectCommand {
    Preconditions.checkArgument(put instanceof DatedPutCommand, "not a saved object");
  }

  @Override
  public PutOutcome apply(StoreTransaction transaction) {
    PutOutcome stored = put.apply(transaction);
    String sender = transaction.retention().author();
    if (!sender.isEmpty() || !storedBy.isEmpty()) {
      PutCommand value = (PutCommand) ((DatedPutCommand) put).put();
      int generation = transaction.view().slot(value.slot()).generation();
      StoredRecord record =
          transaction.view().record(value.slot(), generation, value.hash()).orElseThrow();
      Origin origin =
          record
              .metadata()
              .origin()
              .withBackupOrigin(storedBy, new Origin.BackupRestore(sender, value.nowMillis()));
      transaction.writeKeepingValue(
          value.slot(), generation, value.hash(), record, record.withOrigin(origin));
    }
    return stored;
  }

  @Override
  public Optional<StoreCommand<?>> wrapped() {
    return Optional.of(put);
  }
}
