package io.kittenfs.log;

import com.google.common.primitives.Longs;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.Refusal;
import io.kittenfs.leveldb.Changes;
import io.kittenfs.leveldb.Database;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the commands of a log to a database, in their order and in batches of any size; each
 * batch is one atomic write. The size of the batches affects neither what is written nor any
 * result.
 *
 * <p>A refused command changes nothing, and does not affect the others of its batch. The same holds
 * for a command that fails with a plain RuntimeException: that is a defect of KittenFS, the same on
 * every copy, and is logged. Any other failure, such as an unreadable disk, concerns only this
 * node: it is thrown at once, and nothing of the batch is written. If there are other copies, they
 * have the batch, so this applier must not be used again.
 *
 * <p>Not thread-safe, except for {@link #lastCommandIndex}.
 */
public final class BatchApplier {
  private static final Logger LOGGER = LoggerFactory.getLogger(BatchApplier.class);
  private static final byte[] INDEX_KEY = "mindex".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] POSITION_KEY = "mapplied".getBytes(StandardCharsets.US_ASCII);

  private final Database database;
  private final StateMachine machine;

  /**
   * The outcome of one command.
   *
   * @param answer the result of the state machine; also null when the command was refused
   * @param refusal the reason why the command changed nothing, or null
   */
  public record Outcome(Object answer, KittenException refusal) {
    /** Completes the future of the command. */
    @SuppressWarnings("unchecked")
    public <R> void complete(CompletableFuture<R> future) {
      if (refusal == null) {
        future.complete((R) answer);
      } else {
        future.completeExceptionally(refusal);
      }
    }
  }

  /**
   * Commands that were applied, but are not written yet.
   *
   * @param outcomes one for each command, in order
   */
  public record Batch(
      List<? extends Command<?>> commands, List<Outcome> outcomes, Changes writes) {}

  /**
   * Creates an applier that continues after the last command in the database.
   *
   * @param database must stay open while this is used; nothing else may change it
   */
  public BatchApplier(Database database, StateMachine machine) {
    this.database = database;
    this.machine = machine;
  }

  /**
   * The number of written commands that changed something. It is stored in the database, so it
   * continues after a restart and is the same on every copy.
   */
  public long lastCommandIndex() {
    return lastCommandIndex(database::get);
  }

  /**
   * The {@link #lastCommandIndex()} of a view of the database.
   *
   * @param readRow returns the value of a database key, or null
   */
  public static long lastCommandIndex(UnaryOperator<byte[]> readRow) {
    byte[] last = readRow.apply(INDEX_KEY);
    return last == null ? 0 : Longs.fromByteArray(last);
  }

  /**
   * The last entry of a replicated log that is recorded in the database. Later entries that changed
   * nothing may have been applied, too; applied again, they change nothing again.
   */
  public LogPosition appliedPosition() {
    return appliedPosition(database::get);
  }

  /**
   * The {@link #appliedPosition()} that is stored in a view of the database. The function returns
   * the value of a database key, or null.
   */
  public static LogPosition appliedPosition(UnaryOperator<byte[]> readRow) {
    byte[] last = readRow.apply(POSITION_KEY);
    return last == null ? LogPosition.NONE : LogPosition.decode(last);
  }

  /**
   * Records that the database has every entry up to this one. Otherwise only entries that change
   * something are recorded.
   *
   * @return {@link #appliedPosition} from now on, also after a loss of power
   * @throws IOException when it is unknown whether that was written
   */
  public LogPosition markApplied(LogPosition entry) throws IOException {
    if (entry.index() > appliedPosition().index()) {
      Changes mark = new Changes();
      mark.put(POSITION_KEY, entry.encode());
      database.write(mark, true);
    }
    return appliedPosition();
  }

  /**
   * Applies commands without writing anything yet.
   *
   * @throws KittenException when the database cannot be read; never a {@link Refusal}
   */
  public Batch apply(List<? extends Command<?>> commands) {
    PendingWrites writes = new PendingWrites(database);
    List<Outcome> outcomes = new ArrayList<>(commands.size());
    long next = lastCommandIndex() + 1;
    for (Command<?> command : commands) {
      writes.begin(next);
      outcomes.add(apply(command, writes));
      if (writes.hasChangedSinceBegin()) {
        next++;
      }
    }
    if (!writes.changes().isEmpty()) {
      writes.put(INDEX_KEY, Longs.toByteArray(next - 1));
    }
    return new Batch(commands, outcomes, writes.changes());
  }

  /**
   * Applies one entry of a replicated log without writing anything yet. After a restart such a log
   * delivers entries again. Those that are already in the database are skipped, since commands are
   * not idempotent.
   *
   * @return an empty batch for a skipped entry
   * @throws KittenException as {@link #apply(List)}, and if the entry is of an earlier term than
   *     the last one
   */
  public Batch apply(LogPosition entry, List<? extends Command<?>> commands) {
    LogPosition last = appliedPosition();
    if (entry.index() <= last.index()) {
      return new Batch(List.of(), List.of(), new Changes());
    }
    if (entry.term() < last.term()) {
      throw new KittenException(
          ErrorCode.INTERNAL,
          "The entry %s cannot follow %s, so this database does not belong to its log."
              .formatted(entry, last));
    }
    Batch batch = apply(commands);
    if (!batch.writes().isEmpty()) {
      batch.writes().put(POSITION_KEY, entry.encode());
    }
    return batch;
  }

  private Outcome apply(Command<?> command, PendingWrites writes) {
    try {
      return new Outcome(machine.apply(command, writes), null);
    } catch (Refusal e) {
      writes.rollback();
      return new Outcome(null, e);
    } catch (KittenException e) {
      throw e;
    } catch (RuntimeException e) {
      writes.rollback();
      LOGGER.error("A command failed and changed nothing: {}", command.getClass(), e);
      return new Outcome(
          null,
          new KittenException(
              ErrorCode.INTERNAL,
              "This write failed and changed nothing. See the server's log.",
              e));
    }
  }

  /**
   * Writes the changes of a batch, if it has any.
   *
   * @param sync whether the changes must survive a loss of power when this returns
   * @throws IOException when it is unknown whether they were written
   */
  public void write(Batch batch, boolean sync) throws IOException {
    if (!batch.writes().isEmpty()) {
      database.write(batch.writes(), sync);
    }
    for (int i = 0; i < batch.commands().size(); i++) {
      Outcome outcome = batch.outcomes().get(i);
      if (outcome.refusal() == null) {
        machine.committed(batch.commands().get(i), outcome.answer());
      }
    }
  }
}
