package io.kittenfs.store.command;

import io.kittenfs.store.record.BucketShare;
import io.kittenfs.store.record.CountProgress;
import io.kittenfs.store.record.Formats;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.RowKeys;
import io.kittenfs.store.record.StoredRecord;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

/** The steps that count the usage of a store's buckets; see {@link CountProgress}. */
public final class CountCommand {
  /** The most rows that a step reads, because a step holds up the writes behind it. */
  private static final int MAX_ROWS = 512;

  private static final long MAX_BYTES = 2 << 20;

  private CountCommand() {}

  /**
   * Begins a count. The first count of an empty store is complete at once.
   *
   * @param isAgain whether to begin even if a count has begun before
   */
  public record Begin(boolean isAgain) implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      if (isAgain || !transaction.view().countProgress().hasBegun()) {
        transaction.putCountProgress(
            !isAgain && transaction.isEmpty()
                ? CountProgress.COMPLETE
                : new CountProgress(RowKeys.counters()));
      }
      return null;
    }
  }

  /**
   * Takes the next step of a count. The command reads the rows itself, since a list of rows in the
   * command could be outdated.
   */
  public record Step() implements StoreCommand<Void> {
    @Override
    public Void apply(StoreTransaction transaction) {
      CountProgress progress = transaction.view().countProgress();
      if (!progress.hasBegun() || progress.isComplete()) {
        return null;
      }
      boolean removes = progress.next()[0] == RowKeys.counters()[0];
      Optional<byte[]> rest =
          removes
              ? walk(
                  transaction,
                  RowKeys.counters(),
                  progress,
                  (key, row) -> transaction.removeRow(key))
              : walk(
                  transaction,
                  RowKeys.records(),
                  progress,
                  (key, row) -> count(transaction, key, row));
      transaction.putCountProgress(
          rest.map(CountProgress::new)
              .orElse(removes ? new CountProgress(RowKeys.records()) : CountProgress.COMPLETE));
      return null;
    }
  }

  private static void count(StoreTransaction transaction, byte[] key, byte[] row) {
    Layer layer = Layer.of(RowKeys.generationOf(key));
    if (BucketShare.countsAgainstQuota(layer)) {
      transaction.usage().count(layer, Formats.decode(row, StoredRecord::decode), true);
    }
  }

  /**
   * Passes the rows of one counting step to {@code reader}. Returns the key of the row at which the
   * next step starts; empty if no rows are left.
   */
  private static Optional<byte[]> walk(
      StoreTransaction transaction,
      byte[] family,
      CountProgress from,
      BiConsumer<byte[], byte[]> reader) {
    LongSummaryStatistics read = new LongSummaryStatistics();
    AtomicReference<byte[]> rest = new AtomicReference<>();
    transaction.scan(
        family,
        from.next(),
        (key, row) -> {
          if (read.getCount() == MAX_ROWS || read.getSum() >= MAX_BYTES) {
            rest.set(key);
            return false;
          }
          reader.accept(key, row);
          read.accept(row.length);
          return true;
        });
    return Optional.ofNullable(rest.get());
  }
}
