package io.kittenfs.store.transfer;

import io.kittenfs.error.KittenException;
import io.kittenfs.store.blob.StagedValues;
import io.kittenfs.store.command.ImportCommand;
import io.kittenfs.store.record.Counters;
import io.kittenfs.store.runtime.Submitter;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;

/**
 * Fills a new generation of a slot beside the visible one, and then makes it visible in one step.
 * If it is closed before that, the slot does not change. Not thread-safe.
 */
public final class StoreImport implements Closeable {
  private final Submitter submitter;
  private final int slot;
  private final int generation;
  private final RecordReceiver receiver;
  private boolean ended;

  /**
   * The size of an import.
   *
   * @param records the number of records
   * @param bytes the sum of the sizes of their values
   */
  public record ImportTotals(long records, long bytes) {}

  public StoreImport(Submitter submitter, StagedValues values, int slot) {
    this.submitter = submitter;
    this.slot = slot;
    this.generation = submitter.submit(new ImportCommand.Begin(slot));
    this.receiver =
        new RecordReceiver(
            values,
            batch ->
                submitter.submit(
                    new ImportCommand.Write(slot, generation, batch, submitter.nowMillis())));
  }

  /**
   * Receives the stream of a {@link StoreExport}.
   *
   * @throws IOException when the stream breaks off
   * @throws KittenException BAD_GATEWAY when it is damaged, DISK_FULL when there is no room
   */
  public void readFrom(InputStream stream) throws IOException {
    receiver.readFrom(stream);
  }

  /**
   * Replaces the content of the slot with the imported records.
   *
   * @param mayReplaceKeys whether the slot may contain keys now
   * @throws KittenException CONFLICT when it contains keys and {@code mayReplaceKeys} is false;
   *     nothing was changed
   */
  public ImportTotals commit(boolean mayReplaceKeys) {
    Counters counters =
        submitter.submit(new ImportCommand.Commit(slot, generation, mayReplaceKeys));
    ended = true;
    submitter.wakeJanitor();
    return new ImportTotals(counters.keys(), counters.bytes());
  }

  /** Drops the import unless it was committed. Idempotent. */
  @Override
  public void close() {
    if (!ended) {
      ended = true;
      receiver.close();
      abort();
    }
  }

  /** Drops the new generation. If the store is closed or has failed, its next opening drops it. */
  private void abort() {
    try {
      submitter.submit(new ImportCommand.Abort(slot, generation));
      submitter.wakeJanitor();
    } catch (KittenException e) {
      // Readers never see the new generation, whether it is dropped now or at the next opening.
    }
  }
}
