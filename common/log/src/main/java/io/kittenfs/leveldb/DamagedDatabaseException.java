package io.kittenfs.leveldb;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.nio.file.Path;

/** Thrown when a database cannot be opened because its files are damaged. */
public final class DamagedDatabaseException extends IOException {
  private static final long serialVersionUID = 1L;

  DamagedDatabaseException(Path directory, Exception cause) {
    super(
        "The database is damaged: "
            + Throwables.getRootCause(cause).getMessage()
            + ", in "
            + directory,
        cause);
  }

  DamagedDatabaseException(String what) {
    super("The database is damaged: " + what);
  }
}
