package io.kittenfs.commands.cp;

import com.google.common.base.Strings;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.Sequence;
import io.kittenfs.commands.selection.KeyVersions;
import io.kittenfs.commands.selection.UndoLimits;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.InternalKeys;
import java.io.IOException;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * The place in the cluster to which {@code cp} or {@code mv} writes. The checks that need a listing
 * are skipped for a token that may not list.
 *
 * @param to the key or folder that the user has named
 * @param isSure whether {@code --yes} was given
 */
record TargetKeys(ClientCommand command, RemoteKeys keys, String to, boolean isSure) {
  /** Reads an argument; {@code kv:} alone is the top level. */
  static TargetKeys of(
      ClientCommand command, RemoteKeys keys, String targetArgument, boolean skipsConfirmation)
      throws IOException {
    String to =
        ClientCommand.key(targetArgument).isEmpty() ? "" : command.keyOrFolder(targetArgument);
    if (to.startsWith("//") && !skipsConfirmation) {
      throw command.usageError("Write kv:KEY without //. For keys that do begin so, add --yes.");
    }
    if (!skipsConfirmation) {
      command.requireNoBlankName(keys, to);
    }
    TargetKeys target = new TargetKeys(command, keys, to, skipsConfirmation);
    target.requireNotReserved(RemoteKeys.folder(to));
    return target;
  }

  void requireNotReserved(String keyOrFolder) {
    if (InternalKeys.isInReservedFolder(keyOrFolder)) {
      throw command.usageError(InternalKeys.RESERVED_FOLDER_MESSAGE);
    }
  }

  /**
   * Whether the target is a folder or the top level. A single value then keeps its name and is
   * stored below it.
   */
  boolean isFolder() {
    return to.equals(RemoteKeys.folder(to));
  }

  /**
   * Refuses a target such as {@code kv:photos} if only a folder has that name, because the user has
   * probably forgotten the final slash. Call it when a single value is copied.
   */
  void requireNoFolderOfThatName() throws IOException {
    try {
      if (!isFolder() && !isSure && !keys.isEmpty(to + "/") && keys.find(to).isEmpty()) {
        throw command.usageError(
            "kv:%1$s is a folder. Write kv:%1$s/ to put the object into it, or add --yes for a key beside it."
                .formatted(ClientCommand.printable(to)));
      }
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.FORBIDDEN)) {
        throw e;
      }
    }
  }

  /**
   * Asks before values are overwritten that undo could not bring back. Returns the transfers that
   * may run; the others have failed.
   *
   * @param transfers in the order of the keys that they write
   * @param targetKeyOf the key that a transfer writes
   */
  <T extends Transfers.Transfer> Sequence<T> confirmOverwrites(
      Sequence<T> transfers, Function<T, String> targetKeyOf, FailureLog failures)
      throws IOException {
    if (isSure) {
      return transfers;
    }
    IrreversibleOverwrites losses = irreversibleOverwrites(transfers, targetKeyOf);
    if (losses.transferPositions.isEmpty()
        || command.isConfirmed(
            "%sOverwrite %s that undo cannot bring back, such as kv:%s?"
                .formatted(
                    losses.lacksRoom ? "A disk is nearly full, or soon will be. " : "",
                    Display.count(losses.transferPositions.cardinality(), "object"),
                    ClientCommand.printable(losses.firstKey)))) {
      return transfers;
    }
    atPositions(transfers, losses.transferPositions::get)
        .forEach(transfer ->
            failures.add(
                "kv:" + targetKeyOf.apply(transfer),
                "not overwritten, because undo could not bring it back%s. Add --yes."
                    .formatted(losses.lacksRoom ? " on a nearly full disk" : "")));
    return atPositions(transfers, position -> !losses.transferPositions.get(position));
  }

  /**
   * The transfers that would overwrite values that undo cannot bring back: a bit for each, and the
   * key of the first.
   */
  private static final class IrreversibleOverwrites {
    private final BitSet transferPositions = new BitSet();
    private String firstKey = "";
    private boolean lacksRoom;
  }

  private <T extends Transfers.Transfer> IrreversibleOverwrites irreversibleOverwrites(
      Sequence<T> transfers, Function<T, String> targetKeyOf) throws IOException {
    IrreversibleOverwrites losses = new IrreversibleOverwrites();
    AtomicReference<String> prefix = new AtomicReference<>();
    // A key that the user has named itself is overwritten without a question.
    Predicate<String> isBelow = key -> !key.equals(to);
    AtomicLong bytes = new AtomicLong();
    transfers.forEach(transfer -> {
      String key = targetKeyOf.apply(transfer);
      bytes.addAndGet(transfer.size());
      if (isBelow.test(key)) {
        prefix.set(prefix.get() == null ? key : Strings.commonPrefix(prefix.get(), key));
      }
    });
    if (prefix.get() == null) {
      return losses;
    }
    UndoLimits undo = UndoLimits.of(keys);
    // Files are compared with their targets only if all of them together would not fit.
    losses.lacksRoom = undo.lacksRoomAfter(bytes.get()) && takesRoomOfUndo(transfers, undo);
    // If the store cannot say whether undo is on, it counts as off.
    if (!losses.lacksRoom && !undo.isOff().orElse(true)) {
      return losses;
    }
    KeyVersions.KeyPredicate isUnprotected =
        new KeyVersions(keys).hasUnversionedValue(prefix.get());
    AtomicInteger next = new AtomicInteger();
    transfers.forEach(transfer -> {
      int position = next.getAndIncrement();
      String key = targetKeyOf.apply(transfer);
      if (isBelow.test(key) && isUnprotected.holdsFor(key) && transfer.isNeeded()) {
        losses.firstKey = losses.transferPositions.isEmpty() ? key : losses.firstKey;
        losses.transferPositions.set(position);
      }
    });
    return losses;
  }

  private static boolean takesRoomOfUndo(
      Sequence<? extends Transfers.Transfer> transfers, UndoLimits undo) throws IOException {
    AtomicLong needed = new AtomicLong();
    transfers.forEach(transfer -> {
      if (!undo.lacksRoomAfter(needed.get()) && transfer.isNeeded()) {
        needed.addAndGet(transfer.size());
      }
    });
    return undo.lacksRoomAfter(needed.get());
  }

  private static <T> Sequence<T> atPositions(Sequence<T> all, IntPredicate positions) {
    return visitor -> {
      AtomicInteger next = new AtomicInteger();
      all.filter(any -> positions.test(next.getAndIncrement())).forEach(visitor);
    };
  }
}
