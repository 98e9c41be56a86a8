package io.kittenfs.raft;

import io.kittenfs.log.LogPosition;
import io.kittenfs.model.cluster.Configuration;
import io.kittenfs.model.cluster.PeerId;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * A member's part in the agreement of a group on the entries of its log and on its leader.
 * Thread-safe.
 */
public interface Consensus extends Closeable {
  /**
   * The maximum size of an entry in bytes. Engines of consensus have their own limit, and a leader
   * that reaches it may lose its leadership.
   */
  int MAX_ENTRY_BYTES = 528 << 10;

  /**
   * Starts this member, so that it takes part in the group's elections and replication. Call once;
   * events may arrive before this returns.
   *
   * @throws IOException when this member's data of the log cannot be used; it then takes no part
   */
  void start(Events events) throws IOException;

  /**
   * Proposes an entry, after all that this member proposed before. It is appended at most once. The
   * events show its fate: either it is committed, or an entry of a higher term is, and then this
   * one never will be.
   *
   * @param entry at most {@link #MAX_ENTRY_BYTES} long
   * @param onRejected called at most once, by any thread and possibly before this returns, when it
   *     is certain that the entry was not appended and never will be
   */
  void propose(byte[] entry, Runnable onRejected);

  /** The current state of this member; does not access the disk. */
  State state();

  /**
   * The index of the first entry that is not on this member's disk yet; does not access the disk.
   */
  default OptionalLong firstUnsyncedIndex() {
    return OptionalLong.empty();
  }

  /** The size of this member's log on the disk, in bytes; accesses the disk. */
  long logBytes();

  /**
   * Soon transfers the leadership to the member on the given worker, if that member is running and
   * not far behind. Ignored unless the local member leads.
   */
  void transferLeadership(int worker);

  /**
   * Adds one member to the group, or removes one, if this member leads. A new member first receives
   * the entries that it lacks, and joins only when it has them. Returns at once. Ignored while
   * another change is in progress, and when the group has members other than {@code
   * currentMembers}. A leader never removes itself: it must transfer the leadership first. {@link
   * State#agreed} shows the result; until then, call this repeatedly.
   *
   * @param currentMembers the current voting members
   * @param newMembers the future voting members: one more, or one less
   */
  void changeMembers(List<PeerId> currentMembers, List<PeerId> newMembers);

  /**
   * Makes the group continue in this term or a later one. If this member leads in an earlier term,
   * it steps down, and an election follows; otherwise nothing happens. This is for a new member
   * that knows a later term, and would never follow this leader. Returns at once.
   */
  void raiseTerm(long term);

  /** Stops taking part. No event arrives after this returns. Idempotent. */
  @Override
  void close() throws IOException;

  /**
   * The state of a member at one moment.
   *
   * @param term the latest term that it knows
   * @param leader the index of the worker that leads in that term; empty while it is unknown
   * @param committed the index of the last entry that it knows to be committed
   * @param failure why it stopped taking part; null while it takes part
   * @param configuration the current or future voting members, by the last entry about them in its
   *     log, committed or not; for a closed member, those at that time; null if it was never open
   * @param hasAgreed whether that entry is committed and final, and all entries before it are
   *     applied
   */
  record State(
      long term,
      OptionalInt leader,
      long committed,
      String failure,
      Configuration configuration,
      boolean hasAgreed) {
    /**
     * The voting members of the group; empty while the log entry that names them is not yet
     * committed, final and applied.
     */
    public Optional<Configuration> agreed() {
      return hasAgreed ? Optional.of(configuration) : Optional.empty();
    }
  }

  /**
   * The events of a member. Calls about entries arrive one at a time, in the order of the log, and
   * may block. Calls about leadership also arrive one at a time, possibly on another thread, and
   * must return soon.
   */
  interface Events {
    /**
     * The position up to which the database has every entry. After a start, delivery begins behind
     * it; the receiver skips entries that arrive again.
     */
    LogPosition position();

    /**
     * An entry is committed. It must be in the database, durably, when this returns.
     *
     * @param position the position of the entry; the same entry may be delivered again after a
     *     restart
     */
    void committed(LogPosition position, byte[] entry);

    /**
     * Called when an entry is committed that Raft itself created, such as the first entry of a new
     * leader. Such an entry has no commands.
     */
    void committed(LogPosition position);

    /**
     * Makes everything that was delivered durable, so that the log need not keep it.
     *
     * @return the position up to which it is durable; {@link #position} is never below it
     *     afterwards, even after a restart
     */
    LogPosition makeDurable();

    /**
     * The leader no longer has the entries that this member needs next. Begins to replace the
     * database with a copy of the leader's, unless that is in progress. Returns at once. {@link
     * #position} shows when the copy is in place. Until then, entries may be delivered, and entries
     * that the copy includes may arrive after it.
     */
    void catchUp();

    /**
     * Compares an entry in the log of a leader with what this member has applied. Called by any
     * thread.
     *
     * @param leaderTerm the latest term that this member knows, or a later one
     * @return whether the leader lacks an entry that is committed here; its request must then
     *     change no entry
     */
    default boolean isContradictedBy(long leaderTerm, LogPosition entry) {
      return false;
    }

    /** This member leads in this term, and has applied all entries of earlier terms. */
    void leading(long term);

    /** Called when this member has stopped leading the group. */
    void following();
  }
}
