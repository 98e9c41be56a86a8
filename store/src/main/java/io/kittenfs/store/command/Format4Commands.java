package io.kittenfs.store.command;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.Refusal;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Precondition;
import io.kittenfs.store.record.ExpiryTime;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.SlotState;
import io.kittenfs.store.record.StoredRecord;
import java.util.Optional;

/**
 * The commands with which 1.0.0 and earlier builds deleted, kept and restored values, when a key
 * had one former value at most. This release submits none of them.
 *
 * <p>They stay because Raft logs are stored data: after an upgrade, a copy applies what it has not
 * applied yet, and must reach the same rows as the copies that did so before. So their effect must
 * never change. The same holds for a {@link PutCommand} that no {@link RetiringCommand} wraps.
 */
public final class Format4Commands {
  private Format4Commands() {}

  /**
   * Deletes a key if the condition holds. The deletion allocates a version number, so that a value
   * that is put later, in this store or in the slot's next owner, has a higher version than the
   * deleted one. Unless the deleted value is kept for undo, an earlier value that was kept for the
   * key is deleted, too.
   *
   * @param slot the slot of the key
   * @param hash the hash of the key
   * @param condition must hold, or the key is not deleted
   * @param nowMillis the leader's clock, in milliseconds since 1970
   */
  public record DeleteCommand(int slot, KeyHash hash, Precondition condition, long nowMillis)
      implements StoreCommand<Optional<Metadata>> {

    @Override
    public Optional<Metadata> apply(StoreTransaction transaction) {
      SlotState state = transaction.view().requireWritable(slot);
      ExpiryTime time = transaction.view().expiryTime(nowMillis);
      Optional<StoredRecord> before = transaction.view().record(slot, state.generation(), hash);
      Optional<History> history =
          before.map(
              record -> new History(transaction, slot, record.metadata().key(), before, time));
      Optional<Metadata> present = history.flatMap(History::present).map(StoredRecord::metadata);
      condition.require(present);
      Retention retention = transaction.retention();
      if (retention.holds() && present.isPresent()) {
        requireNoOtherHeldValue(
            transaction.view().heldInFormat4(slot, state.generation(), hash), present.get());
      }

      Optional<StoredRecord> forgotten =
          retention.keeps()
              ? Optional.empty()
              : transaction.removeKept(slot, state.generation(), hash);
      if (history.isPresent()) {
        history.get().delete(transaction.nextVersion(time.millis()));
      } else if (forgotten.isPresent()) {
        transaction.logChange(slot, state, hash);
      }
      return present.or(() -> forgotten.map(StoredRecord::metadata));
    }
  }

  /**
   * Does what another command does, and keeps the value that it deletes or replaces, so that {@link
   * UndoCommand} can bring it back.
   *
   * @param change a {@link PutCommand}, a {@link DatedPutCommand} or a {@link DeleteCommand}
   */
  public record KeepingCommand<R>(StoreCommand<R> change) implements StoreCommand<R> {
    @Override
    public R apply(StoreTransaction transaction) {
      return change.apply(transaction.withRetention(Retention.ofFormat4(Layer.KEPT)));
    }

    @Override
    public Optional<StoreCommand<?>> wrapped() {
      return Optional.of(change);
    }
  }

  /**
   * Applies another command, and holds the value that it deletes or replaces in {@link Layer#HELD}.
   * Unlike {@link KeepingCommand}, it is refused with CONFLICT if a value that is already held
   * would be lost.
   */
  public record HoldingCommand<R>(StoreCommand<R> change) implements StoreCommand<R> {
    @Override
    public R apply(StoreTransaction transaction) {
      return change.apply(transaction.withRetention(Retention.ofFormat4(Layer.HELD)));
    }

    @Override
    public Optional<StoreCommand<?>> wrapped() {
      return Optional.of(change);
    }
  }

  /**
   * Brings back the value that a key had before it was last deleted or replaced, with its fields
   * and times, and keeps the present value in its place. So a second undo reverts the first.
   * Returns the new metadata; empty if nothing is kept for the key.
   *
   * @param slot the slot of the key
   * @param hash the hash of the key
   * @param condition must hold for the present value, or nothing changes
   * @param nowMillis the leader's clock, in milliseconds since 1970
   */
  public record UndoCommand(int slot, KeyHash hash, Precondition condition, long nowMillis)
      implements StoreCommand<Optional<Metadata>> {

    @Override
    public Optional<Metadata> apply(StoreTransaction transaction) {
      SlotState state = transaction.view().requireWritable(slot);
      ExpiryTime time = transaction.view().expiryTime(nowMillis);
      int generation = state.generation();
      Optional<StoredRecord> before = transaction.view().record(slot, generation, hash);
      condition.require(
          before.filter(record -> !time.hasExpired(record)).map(StoredRecord::metadata));
      Optional<StoredRecord> kept =
          transaction
              .view()
              .record(Layer.KEPT, slot, generation, hash)
              .or(() -> transaction.view().heldInFormat4(slot, generation, hash))
              .filter(record -> !time.hasExpired(record));
      if (kept.isEmpty()) {
        return Optional.empty();
      }
      History history =
          History.of(
              transaction.withRetention(Retention.ofFormat4(Layer.KEPT)),
              slot,
              kept.get().metadata().key(),
              nowMillis);
      StoredRecord restored = kept.get().withVersion(transaction.nextVersion(nowMillis));
      transaction.usage().enforceQuotas();
      transaction.remove(
          transaction.view().record(Layer.KEPT, slot, generation, hash).isPresent()
              ? Layer.KEPT
              : Layer.HELD,
          slot,
          generation,
          hash);
      return Optional.of(history.store(restored, true).metadata());
    }
  }

  /** Refuses a put within a {@link HoldingCommand} that would lose the value that it replaces. */
  static void requireSafePut(Optional<StoredRecord> held, Metadata present, boolean willExpire) {
    if (willExpire) {
      throw PutCommand.safeWriteTtlRefusal();
    }
    requireNoOtherHeldValue(held, present);
  }

  /**
   * Refuses the change if a different value is already held for the key. Format 4 can hold only one
   * value per key, and either of the two might be needed later.
   */
  private static void requireNoOtherHeldValue(Optional<StoredRecord> held, Metadata present) {
    if (held.isPresent() && !isSame(held.get().metadata(), present)) {
      throw new Refusal(
          ErrorCode.CONFLICT,
          "This key was deleted or replaced at "
              + held.get().metadata().written()
              + ", and that value is still held. The right safe_write can change it again when"
              + " --keep-deleted has passed; use a new key. Nothing was changed.");
    }
  }

  private static boolean isSame(Metadata one, Metadata other) {
    return one.digest().equals(other.digest())
        && one.fields().equals(other.fields())
        && one.expires().equals(other.expires());
  }

  /**
   * Keeps a deleted or replaced value for undo. If a value is already held for the key, that one
   * stays instead, and a command that holds values restarts its retention time.
   */
  static void keep(StoreTransaction transaction, History history, int slot, StoredRecord value) {
    Retention retention = transaction.retention();
    int generation = transaction.view().slot(slot).generation();
    KeyHash hash = value.metadata().key().hash();
    Optional<StoredRecord> held = transaction.view().heldInFormat4(slot, generation, hash);
    if (held.isEmpty()) {
      if (retention.holds()) {
        transaction.remove(Layer.KEPT, slot, generation, hash);
      }
      history.add(retention.keptIn().orElseThrow(), value);
    } else if (retention.holds()) {
      transaction.writeKeepingValue(
          slot,
          Layer.HELD.generationNumber(generation),
          hash,
          held.get(),
          held.get().withVersion(value.metadata().version()));
    }
  }
}
