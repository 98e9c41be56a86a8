package io.kittenfs.raft;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.IoAction;
import io.kittenfs.log.BatchApplier;
import io.kittenfs.log.LogPosition;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies committed entries. After a failure it applies nothing more, because the state of the
 * database is unknown.
 */
final class CommittedEntries implements Consensus.Events {
  private static final Logger LOGGER = LoggerFactory.getLogger(CommittedEntries.class);

  private final int group;
  private final EntryApplier applier;
  private final Proposer proposer;
  private final CatchUp catchUp;
  private final DivergenceMark divergence;
  private volatile LogPosition lastApplied;

  /**
   * The latest term of any entry in the database. It is set before the database changes, because
   * readers may see an entry before {@link #lastApplied} records it.
   */
  private volatile long latestTerm;

  private volatile boolean broken;

  CommittedEntries(
      int group,
      EntryApplier applier,
      Proposer proposer,
      CatchUp catchUp,
      DivergenceMark divergence) {
    this.divergence = divergence;
    this.group = group;
    this.applier = applier;
    this.proposer = proposer;
    this.catchUp = catchUp;
    this.lastApplied = applier.position();
    this.latestTerm = lastApplied.term();
  }

  /** The latest term of any entry in the database. */
  long latestTerm() {
    return latestTerm;
  }

  private void raiseLatestTerm(LogPosition position) {
    latestTerm = Math.max(latestTerm, position.term());
  }

  /** The last entry that was committed here and is applied. */
  LogPosition lastApplied() {
    return lastApplied;
  }

  @Override
  public LogPosition position() {
    return applier.position();
  }

  @Override
  public synchronized void committed(LogPosition position, byte[] bytes) {
    requireNotBroken();
    Entry entry;
    List<BatchApplier.Outcome> outcomes;
    try {
      entry = Entry.decode(bytes);
      raiseLatestTerm(position);
      checkForReplacedDatabase();
      outcomes =
          entry.term() == position.term() ? applier.apply(position, entry.commands()) : List.of();
    } catch (IOException | RuntimeException | Error e) {
      throw stopAfterFailure("Applying entry " + position.index(), e);
    }
    notePosition(position);
    proposer.onCommitted(position, entry, outcomes);
  }

  @Override
  public synchronized void committed(LogPosition position) {
    requireNotBroken();
    try {
      checkForReplacedDatabase();
    } catch (RuntimeException | Error e) {
      throw stopAfterFailure("Reading the database", e);
    }
    notePosition(position);
    proposer.onCommitted(position, null, List.of());
  }

  /**
   * Notifies the proposer if the database was replaced with another copy. That is the case when the
   * database has entries that were never delivered to this object.
   */
  private void checkForReplacedDatabase() {
    if (applier.position().index() > lastApplied.index()) {
      proposer.onDatabaseReplaced();
    }
  }

  private void notePosition(LogPosition position) {
    if (position.index() > lastApplied.index()) {
      raiseLatestTerm(position);
      lastApplied = position;
      divergence.onEntryApplied(position.term());
    }
  }

  /**
   * Whether this entry of a leader and the last applied entry cannot be in the same log; the copy
   * is then marked as diverged. Terms never fall within a log, so no log can have two entries whose
   * order by index contradicts their order by term.
   */
  @Override
  public boolean isContradictedBy(long leaderTerm, LogPosition entry) {
    LogPosition own = lastApplied;
    boolean isContradicted =
        leaderTerm >= own.term()
            && ((entry.index() <= own.index() && entry.term() > own.term())
                || (entry.index() >= own.index() && entry.term() < own.term()));
    if (isContradicted) {
      divergence.setUntilTerm(Math.max(leaderTerm, own.term() + 1));
    }
    return isContradicted;
  }

  @Override
  public synchronized LogPosition makeDurable() {
    requireNotBroken();
    try {
      return applier.makeDurable(lastApplied);
    } catch (IOException | RuntimeException | Error e) {
      throw stopAfterFailure("Syncing", e);
    }
  }

  @Override
  public void catchUp() {
    if (!divergence.isSet()) {
      catchUp.start(this::replaceDatabase);
    }
  }

  private synchronized void replaceDatabase(LogPosition copyPosition, IoAction replacement)
      throws IOException {
    requireNotBroken();
    if (divergence.isSet()) {
      throw new IOException("this copy has changes that the other copies lack");
    }
    if (copyPosition.index() < lastApplied.index()) {
      // The log has continued with another leader, or the copy came from a member that was behind.
      throw new IOException(
          "the copy ends with entry "
              + copyPosition.index()
              + ", but this one with "
              + lastApplied.index());
    }
    raiseLatestTerm(copyPosition);
    replacement.run();
    try {
      checkForReplacedDatabase();
      notePosition(position());
    } catch (RuntimeException | Error e) {
      throw stopAfterFailure("Reading the database", e);
    }
  }

  private void requireNotBroken() {
    if (broken) {
      throw RaftFailures.stopped();
    }
  }

  private KittenException stopAfterFailure(String failedAction, Throwable cause) {
    broken = true;
    LOGGER.error("{} failed; the copy in disk set {} stops", failedAction, group, cause);
    proposer.stop();
    return new KittenException(
        ErrorCode.INTERNAL, "This disk's copy failed. See the server's log for the cause.", cause);
  }

  @Override
  public void leading(long term) {
    proposer.onLeading(term);
  }

  @Override
  public void following() {
    proposer.onFollowing();
  }
}
