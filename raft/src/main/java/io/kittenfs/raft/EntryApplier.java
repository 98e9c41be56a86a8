package io.kittenfs.raft;

import io.kittenfs.leveldb.Database;
import io.kittenfs.log.BatchApplier;
import io.kittenfs.log.Command;
import io.kittenfs.log.CommandCodec;
import io.kittenfs.log.LogPosition;
import io.kittenfs.log.StateMachine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Applies committed entries to a database, each in one write. The writes are not synced, because a
 * majority has the entries on disk. After a loss of power the database is in the state of an
 * earlier position, without holes ({@link Database#write}), and the log continues from there. Not
 * thread-safe, except for {@link #index}.
 */
class EntryApplier {
  final Database database;
  final BatchApplier batches;
  private final CommandCodec codec;

  EntryApplier(Database database, StateMachine machine, CommandCodec codec) {
    this.database = database;
    this.batches = new BatchApplier(database, machine);
    this.codec = codec;
  }

  /**
   * The position up to which the database has every entry of the log ({@link
   * BatchApplier#appliedPosition}).
   */
  LogPosition position() {
    return batches.appliedPosition();
  }

  /**
   * The number of written commands that changed something ({@link
   * BatchApplier#lastCommandIndex()}). It is the same on every copy, and is not an index of the
   * Raft log.
   */
  long index() {
    return batches.lastCommandIndex();
  }

  /**
   * Applies commands, unless the database has this entry already. Commands are also decoded on the
   * node that created them, so that every copy applies the same.
   *
   * @return the outcome of each command; empty for a skipped entry
   * @throws IOException when it is unknown whether the commands were written
   */
  List<BatchApplier.Outcome> apply(LogPosition position, List<ByteBuffer> commands)
      throws IOException {
    BatchApplier.Batch batch = batches.apply(position, decode(commands));
    batches.write(batch, false);
    return batch.outcomes();
  }

  final List<? extends Command<?>> decode(List<ByteBuffer> commands) {
    return commands.stream().<Command<?>>map(codec::decode).toList();
  }

  /**
   * Records durably that everything up to this entry was applied.
   *
   * @return {@link #position} from now on
   */
  LogPosition makeDurable(LogPosition appliedPosition) throws IOException {
    LogPosition position = batches.markApplied(appliedPosition);
    database.sync();
    return position;
  }
}
