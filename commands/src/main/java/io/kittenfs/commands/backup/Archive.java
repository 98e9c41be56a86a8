package io.kittenfs.commands.backup;

import com.google.common.io.Closer;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A backup that is being read: a tar file, or a snapshot in a repository. Not thread-safe. */
interface Archive extends Closeable {
  /** The manifest; empty if it is damaged. */
  Optional<Manifest> manifest();

  Instant writtenAt();

  boolean hasValues();

  /** Opens the list of the keys in this section of the backup. */
  KeyList.Reader openKeyList(Section part) throws IOException;

  /** Opens a reader for each run of values that belongs to this section of the backup. */
  List<ValueReader> openValueReaders(Section part, Closer closer) throws IOException;

  /** A run of values. Look them up in ascending order of their keys. Not thread-safe. */
  interface ValueReader extends Closeable {
    Archive archive();

    /** Moves to the value of the wanted key and version, and returns whether this run has it. */
    boolean find(KeyLine wanted) throws IOException;

    /**
     * Reads the value that was found.
     *
     * @throws CommandFailure when it is damaged
     */
    SavedValue read(KeyLine line) throws IOException;

    /**
     * Verifies the value that was found, without keeping its bytes. Fails in the same cases as
     * {@link #read}.
     */
    void check() throws IOException;
  }
}
