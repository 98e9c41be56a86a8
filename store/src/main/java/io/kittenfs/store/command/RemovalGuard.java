package io.kittenfs.store.command;

import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.hash.HashCode;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Origin;
import io.kittenfs.store.record.KeyHistory;
import io.kittenfs.store.record.Layer;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.record.StoredRecord;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that a command removes a value for good only with a {@link Cause}. Like {@link LockGuard},
 * it sees every record that a command writes or removes, and compares at the end. The manual lists
 * the causes in history.md.
 */
public final class RemovalGuard {
  /** Why a value may be removed for good. */
  enum Cause {
    /**
     * A request asks for the removal of the value, or writes its key and so overwrites the single
     * former value that is kept for undo.
     */
    ASKED,
    /** The value's time to live, its time for undo, or its time under a lifecycle rule is over. */
    PERIOD,
    /** The value is kept for undo, and the disk needs the space that its removal frees. */
    NO_ROOM
  }

  /** The commands that may remove values. */
  private static final ImmutableSetMultimap<Class<?>, Cause> CAUSES =
      ImmutableSetMultimap.<Cause, Class<?>>builder()
          .putAll(
              Cause.ASKED,
              PutCommand.class,
              RestoreCommand.class,
              RemoveCommand.class,
              PurgeCommand.class,
              ClearCommand.class,
              ImportCommand.Commit.class)
          .putAll(Cause.PERIOD, ExpireCommand.class, ForgetCommand.class, RemoveCommand.class)
          .putAll(Cause.NO_ROOM, ForgetCommand.class)
          .build()
          .inverse();

  private final StoreView view;
  private final Set<HashCode> removed = new HashSet<>();
  private final Set<HashCode> written = new HashSet<>();
  private boolean dropsSlot;

  RemovalGuard(StoreView view) {
    this.view = view;
  }

  /**
   * Notes the digests of a record's old and new bytes, so that the guard can find out at the end of
   * the command whether any value is gone.
   */
  void changed(
      int slot, int generation, Optional<StoredRecord> before, Optional<StoredRecord> after) {
    if (KeyHistory.ALL_LAYERS.contains(Layer.of(generation))
        && view.slot(slot).ownsVisibleGeneration(generation)) {
      before.flatMap(RemovalGuard::digestOfOwnBytes).ifPresent(removed::add);
      after.flatMap(RemovalGuard::digestOfOwnBytes).ifPresent(written::add);
    }
  }

  private static Optional<HashCode> digestOfOwnBytes(StoredRecord record) {
    return Optional.of(record.metadata())
        .filter(value -> !value.isMarker() && !value.origin().is(Origin.Trait.LINK))
        .map(Metadata::digest);
  }

  /** Ignores the removals that the command has made so far, because they have a cause. */
  public void ignoreRemovalsSoFar() {
    removed.clear();
  }

  /** Notes that the command removes all values of an owned slot. */
  void noteSlotDropped() {
    dropsSlot = true;
  }

  /** Whether the command has removed no value, or has a cause for removing values. */
  boolean allows(StoreCommand<?> command) {
    return (!dropsSlot && written.containsAll(removed)) || hasCause(command);
  }

  private static boolean hasCause(StoreCommand<?> command) {
    boolean onlyAdds =
        command instanceof PutCommand put
            && !put.placement().map(Placement::mayRemoveValues).orElse(true);
    return CAUSES.containsKey(command.getClass()) && !onlyAdds;
  }
}
