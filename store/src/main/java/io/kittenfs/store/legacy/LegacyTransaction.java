package io.kittenfs.store.legacy;

import io.kittenfs.log.Transaction;
import io.kittenfs.model.Key;
import io.kittenfs.model.ObjectLock;
import io.kittenfs.model.Origin;
import io.kittenfs.model.bucket.LockRule;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.store.command.ChangeListener;
import io.kittenfs.store.command.History;
import io.kittenfs.store.command.LockTimes;
import io.kittenfs.store.command.NewLocks;
import io.kittenfs.store.command.PutCommand;
import io.kittenfs.store.command.RestoreCommand;
import io.kittenfs.store.command.StoreCommand;
import io.kittenfs.store.command.StoreTransaction;
import io.kittenfs.store.command.Timelines;
import io.kittenfs.store.command.UsageChanges;
import io.kittenfs.store.command.VersionInsertion;
import io.kittenfs.store.command.WriteContext;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.HistoryEntry;
import io.kittenfs.store.record.IndexState;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;
import java.util.Set;

/**
 * The transaction of a command from an old log, or in a store that is not yet upgraded. Each
 * override is what an earlier format did instead, and must never change.
 */
public final class LegacyTransaction extends StoreTransaction {
  private static final int FLAT_COMMAND = 7;

  private final int commandFormat;

  /** A store acts as format 6 defines from the command on that begins its gaps. */
  private final boolean hasFormat6;

  private LegacyTransaction(
      Transaction txn,
      ChangeListener listener,
      WriteContext context,
      int commandFormat,
      boolean hasFormat6) {
    super(txn, listener, context, hasFormat6 ? new UsageChanges(txn) : new Format5.Usage(txn));
    this.commandFormat = commandFormat;
    this.hasFormat6 = hasFormat6;
  }

  /** The {@link StoreTransaction.Factory} for logs of all formats. */
  public static StoreTransaction begin(
      StoreCommand<?> command, Transaction txn, ChangeListener listener) {
    StoreView store = new StoreView(txn::get);
    int commandFormat = command instanceof LegacyWrite<?> old ? old.format() : FLAT_COMMAND;
    boolean hasFormat6 = store.gapState().isPresent();
    return commandFormat == FLAT_COMMAND && hasFormat6 && hasFormat5(store)
        ? new StoreTransaction(txn, listener, command.context())
        : new LegacyTransaction(txn, listener, command.context(), commandFormat, hasFormat6);
  }

  private static boolean hasFormat5(StoreView store) {
    return store.indexState() != IndexState.NONE
        || store.countProgress().hasBegun()
        || store.rulesVersion() > 0;
  }

  @Override
  protected boolean mustMoveExactly(Layer layer) {
    return hasFormat5(view()) ? super.mustMoveExactly(layer) : layer == Layer.EVENTS;
  }

  @Override
  public History newHistory(
      int slot, Key key, Optional<StoredRecord> row, ExpiryTime time, WriteContext context) {
    if (commandFormat == LegacyWrite.FORMAT_4) {
      return new Format4History(this, slot, key, row, time, context);
    }
    return hasFormat6
        ? super.newHistory(slot, key, row, time, context)
        : new History(this, slot, key, row, time, context) {
          // Format 5 has no twins, so its leader put a copy of the version instead.
          @Override
          protected StoredRecord restoreVersion(HistoryEntry old, long version) {
            throw RestoreCommand.changedMeanwhile();
          }
        };
  }

  @Override
  protected Timelines timelines() {
    return hasFormat6 ? super.timelines() : new Format5.NoTimelines();
  }

  @Override
  protected NewLocks newLocks(LockRule rule, LockTimes times, long nowMillis) {
    return hasFormat6
        ? super.newLocks(rule, times, nowMillis)
        : new Format5.LocksWithoutMinimum(rule, times, nowMillis);
  }

  @Override
  protected VersionInsertion newInsertion(PutCommand put, GivenVersion version) {
    return new VersionInsertion(this, put, version) {
      @Override
      protected StoredRecord checkLock(NewLocks locks, StoredRecord given) {
        return commandFormat == LegacyWrite.FORMAT_6
            ? locks.checkLockFromBackup(given)
            : super.checkLock(locks, given);
      }

      @Override
      protected long freeIdAfter(KeyHistory entries, long id) {
        return commandFormat == LegacyWrite.FORMAT_6 ? id + 1 : super.freeIdAfter(entries, id);
      }

      @Override
      protected boolean replacesPresentValue() {
        return false;
      }

      @Override
      protected Origin origin() {
        return hasFormat6
            ? super.origin()
            : new Origin(version.id().value(), Set.of(), put.context().author(), "");
      }

      @Override
      protected void raiseLock(History history, HistoryEntry existingEntry, ObjectLock backupLock) {
        if (hasFormat6) {
          super.raiseLock(history, existingEntry, backupLock);
        }
      }

      @Override
      protected void requireNoLockBelow(History history) {
        if (hasFormat6) {
          super.requireNoLockBelow(history);
        }
      }
    };
  }
}
