package io.kittenfs.store.transfer;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.NotOwnerException;
import io.kittenfs.error.SlotFrozenException;
import io.kittenfs.leveldb.Database;
import io.kittenfs.model.cluster.SlotDigest;
import io.kittenfs.model.cluster.SlotRange;
import io.kittenfs.store.command.AssignCommand;
import io.kittenfs.store.command.DissolveCommand;
import io.kittenfs.store.command.HorizonCommand;
import io.kittenfs.store.command.RevokeCommand;
import io.kittenfs.store.database.SlotOverview;
import io.kittenfs.store.database.SlotReader;
import io.kittenfs.store.database.SlotStatus;
import io.kittenfs.store.maintenance.GapUpdates;
import io.kittenfs.store.maintenance.RuleUpdates;
import io.kittenfs.store.record.SlotRole;
import io.kittenfs.store.record.StoreView;
import io.kittenfs.store.runtime.Submitter;
import io.kittenfs.tasks.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * The slots that a store owns, and their content. A slot moves between two stores by the steps of
 * {@link #outgoing} at its source and of {@link #incoming} at its destination:
 *
 * <pre>
 * source                                   destination
 * arrival = beginMove(slot, destination)   beginImport(arrival, source)
 * export(arrival).writeTo             →    openImport(arrival).readFrom
 * export(arrival).writeChangesTo      →    openImport(arrival).readFrom   again and again
 * freeze(arrival)
 * export(arrival).writeChangesTo      →    openImport(arrival).readFrom   until there are none
 * digest(slot)                        =    sealImport(arrival)
 * last = release(arrivals)                 rules().applyRules(those of the source)
 *                                          gaps().merge(those of the source)
 *                                          takeOwnership(arrivals, last)
 * confirm(arrivals)
 * </pre>
 *
 * <p>Empty slots skip the copying: {@code freezeEmpty} and {@code importEmpty} take the place of
 * all steps before the release. Many empty slots go through each step together.
 *
 * <p>Each step is durable when it returns. It may be repeated: it then changes nothing and returns
 * the same result. A step that does not fit the state of the slot changes nothing: it is refused
 * with CONFLICT, or leaves the slot out if it takes many. A caller that begins a move must end it
 * by {@link OutgoingMoves#abandon} or {@link OutgoingMoves#release}. A slot that is MOVING or
 * FROZEN without such a caller, such as after a restart, becomes OWNED again automatically, and its
 * move starts again. RELEASED stays, and IMPORTING ends once the source has been silent for a
 * minute. Thread-safe.
 */
public final class Slots {
  private final Database database;
  private final SlotReader reader;
  private final StoreView view;
  private final Submitter submitter;
  private final OutgoingMoves outgoing;
  private final IncomingMoves incoming;
  private final RuleUpdates rules;
  private final GapUpdates gaps;
  private final Scheduler scheduler;

  public Slots(
      Database database,
      SlotReader reader,
      StoreView view,
      Submitter submitter,
      OutgoingMoves outgoing,
      IncomingMoves incoming,
      RuleUpdates rules,
      GapUpdates gaps) {
    this.gaps = gaps;
    this.rules = rules;
    this.scheduler = submitter.scheduler();
    this.database = database;
    this.reader = reader;
    this.view = view;
    this.submitter = submitter;
    this.outgoing = outgoing;
    this.incoming = incoming;
  }

  /** The steps of moves out of this store. */
  public OutgoingMoves outgoing() {
    return outgoing;
  }

  /** The steps of moves into this store. */
  public IncomingMoves incoming() {
    return incoming;
  }

  /**
   * The bucket rules that writes obey. A store gets them before it gets a slot, so that each owner
   * obeys them.
   */
  public RuleUpdates rules() {
    return rules;
  }

  /**
   * The gaps in this store's histories. A store gets the gaps of another store before it gets a
   * slot from there.
   */
  public GapUpdates gaps() {
    return gaps;
  }

  /** The state of this slot in the store. */
  public SlotStatus status(int slot) {
    submitter.awaitReadable();
    return reader.status(slot);
  }

  /** Whether the slot can be read here, as far as this copy knows; it may be behind. */
  public boolean isOwned(int slot) {
    return view.slot(slot).role().isOwner();
  }

  /**
   * Repeats a write that a frozen slot refused, once the slot accepts writes again or has left this
   * store.
   *
   * @throws SlotFrozenException the refusal, after a timeout or an interrupt
   */
  public <R> R retryWhenUnfrozen(SlotFrozenException refusal, Supplier<R> write, Duration maxWait) {
    long end = scheduler.nanoTime() + maxWait.toNanos();
    while (awaitThaw(refusal.slot(), Duration.ofNanos(end - scheduler.nanoTime()))) {
      try {
        return write.get();
      } catch (SlotFrozenException e) {
        // The next move has frozen the slot again, so wait once more.
      }
    }
    throw refusal;
  }

  private boolean awaitThaw(int slot, Duration maxWait) {
    try {
      return database
          .residentChanges()
          .await(scheduler, () -> view.slot(slot).role() != SlotRole.FROZEN, maxWait);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * The states of all slots that the store has ever known, as of one moment, in order. This copy
   * may be behind.
   */
  public List<SlotStatus> all() {
    return overview().all();
  }

  /**
   * The slots that can be read here, as of one moment; neighbours with the same epoch form one
   * range.
   */
  public List<SlotRange> owned() {
    return overview().owned();
  }

  /**
   * The results of both {@link #all} and {@link #owned} as of one moment. Returns the same object
   * until something changes.
   */
  public SlotOverview overview() {
    return reader.overview();
  }

  /**
   * Makes this store the owner of the slot, which must have no other owner. If the slot was owned
   * here, it keeps its records; otherwise it starts empty, and a released or importing generation
   * is dropped.
   *
   * @param epoch higher than every known epoch of the slot
   * @throws KittenException CONFLICT when the slot is leaving this store, or known with this epoch
   *     or a newer one
   */
  public void assign(int slot, long epoch) {
    rules.catchUp();
    gaps.catchUp();
    submitter.submit(new AssignCommand(slot, epoch));
    submitter.wakeJanitor();
  }

  /**
   * Assigns every slot of these ranges that can be assigned, and leaves the others as they are. All
   * are synced together, so many take hardly longer than one.
   */
  public void assignAll(List<SlotRange> ranges) {
    rules.catchUp();
    gaps.catchUp();
    submitter.submitAll(
        ranges.stream().flatMap(SlotRange::singleSlotRanges).toList(),
        range -> new AssignCommand(range.from(), range.epoch()));
    submitter.wakeJanitor();
  }

  /**
   * Revokes slots, then assigns slots: one order of the master may do both to a slot.
   *
   * @return whether that has changed which slots the store owns
   */
  @CanIgnoreReturnValue
  public boolean revokeAndAssign(List<SlotRange> revoked, List<SlotRange> assigned) {
    if (revoked.isEmpty() && assigned.isEmpty()) {
      return false;
    }
    List<SlotRange> before = overview().owned();
    if (!revoked.isEmpty()) {
      revokeAll(revoked);
    }
    if (!assigned.isEmpty()) {
      assignAll(assigned);
    }
    return !before.equals(overview().owned());
  }

  /**
   * Refuses all slots from now on, permanently. First abandons those that are arriving: their
   * sources keep them, or take them back when they learn that the move was abandoned or the group
   * is gone.
   *
   * @throws KittenException CONFLICT while the store has a slot, or has released one that its next
   *     owner is not known to have
   */
  public void dissolve() {
    for (SlotStatus status : all()) {
      if (status.role() == SlotRole.IMPORTING) {
        incoming.abandonImport(status.arrival());
      }
    }
    submitter.submit(new DissolveCommand(reader.slots()));
  }

  /** Whether the store refuses all slots. */
  public boolean isDissolved() {
    return view.isDissolved();
  }

  /**
   * Gives up slots that another group owns in the epochs of these ranges, with all their records.
   * Only affects slots that are owned here in an older epoch; a regular move never leaves such a
   * slot.
   */
  public void revokeAll(List<SlotRange> ranges) {
    submitter.submit(new RevokeCommand(List.copyOf(ranges)));
    submitter.wakeJanitor();
  }

  /**
   * The digest of the slot's records here.
   *
   * @throws NotOwnerException when the slot is neither owned nor released here
   */
  public SlotDigest digest(int slot) {
    submitter.awaitReadable();
    return reader.withStateAndCounters(
        slot,
        (state, counters) -> {
          if (!state.role().isOwner() && state.role() != SlotRole.RELEASED) {
            throw state.notOwner(slot);
          }
          return view.digest(slot, state.generation());
        });
  }

  /**
   * The version after which the feed can report all changes of a slot, even if the slot has been
   * released; see {@link io.kittenfs.store.record.SlotState#horizon}.
   */
  public long horizon(int slot) {
    return view.slot(slot).horizon();
  }

  /** Invalidates all cursors of the feed, because changes of a slot may be lost. */
  public void invalidateFeedCursors(int slot) {
    if (horizon(slot) > 0) {
      submitter.submit(new HorizonCommand(slot, slot, true, 0, submitter.nowMillis()));
    }
  }
}
