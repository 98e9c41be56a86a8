package io.kittenfs.store.database;

import io.kittenfs.error.KittenException;
import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.DeadBytes;
import io.kittenfs.log.BatchApplier;
import io.kittenfs.store.record.RowKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link DeadBytes} of a database while it is closed, so that the next start need not
 * read all rows to find them. The file has the number of commands, and then the count of each
 * family. The file is valid only until the next command, so an outdated file is ignored after a
 * crash.
 */
public record SavedDeadBytes(StoreDatabases databases, Database database) {

  private static final Logger LOGGER = LoggerFactory.getLogger(SavedDeadBytes.class);

  /**
   * Loads the counts, and returns whether the file was valid. Call this before the first command.
   */
  public boolean load() {
    byte[] families = RowKeys.diskFamilies();
    ByteBuffer saved;
    try {
      saved = ByteBuffer.wrap(Files.readAllBytes(databases.deadBytesFile()));
    } catch (IOException e) {
      return false;
    }
    if (saved.remaining() != size(families) || saved.getLong() != appliedCommandIndex()) {
      return false;
    }
    for (byte family : families) {
      database.deadBytes().add(family, saved.getLong());
    }
    return true;
  }

  /** Saves the counts. Call this after the last command. */
  public void save() {
    byte[] families = RowKeys.diskFamilies();
    try {
      ByteBuffer counts = ByteBuffer.allocate(size(families)).putLong(appliedCommandIndex());
      for (byte family : families) {
        counts.putLong(database.deadBytes().of(family));
      }
      Files.write(databases.deadBytesFile(), counts.array());
    } catch (IOException | KittenException e) {
      LOGGER.debug("The next start has to search for dead rows", e);
    }
  }

  private long appliedCommandIndex() {
    return BatchApplier.lastCommandIndex(database::get);
  }

  private static int size(byte[] families) {
    return (1 + families.length) * Long.BYTES;
  }
}
