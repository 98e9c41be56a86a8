package io.kittenfs.raft;

import com.google.common.primitives.Longs;
import io.kittenfs.files.Directories;
import io.kittenfs.files.SyncedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code diverged} in the directory of a copy. It exists while the copy has committed
 * entries that its group lacks, so that the copy is neither replaced nor given up. It holds the
 * first term whose entries show that the copy and its group agree again. Thread-safe.
 */
public final class DivergenceMark {
  private static final Logger LOGGER = LoggerFactory.getLogger(DivergenceMark.class);
  private static final long NONE = 0;
  private static final long NEVER = Long.MAX_VALUE;

  private final Path file;
  private volatile long endTerm;

  /** Reads the mark of the copy in this directory. */
  public DivergenceMark(Path directory) {
    this.file = directory.resolve("diverged");
    this.endTerm = Files.exists(file) ? readEndTerm(file) : NONE;
  }

  private static long readEndTerm(Path file) {
    try {
      return Objects.requireNonNullElse(Longs.tryParse(Files.readString(file)), NEVER);
    } catch (IOException e) {
      LOGGER.warn("{} cannot be read, so its copy is kept: {}", file, e.toString());
      return NEVER;
    }
  }

  /** Whether the copy must be kept. */
  public boolean isSet() {
    return endTerm != NONE;
  }

  /**
   * Marks a copy that follows its leader, but has applied other commands than the leader did; no
   * later entry ends this mark.
   */
  public void setPermanently() {
    setUntilTerm(NEVER);
  }

  synchronized void setUntilTerm(long term) {
    if (term <= endTerm) {
      return;
    }
    if (!isSet()) {
      LOGGER.error(
          "The copy in {} has changes that the other copies lack, and is kept. See kittenfs status.",
          file.getParent());
    }
    endTerm = term;
    try {
      SyncedFile.replace(file, Long.toString(term).getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      LOGGER.error("{} cannot be written, so a restart may replace its copy", file, e);
    }
  }

  /**
   * Called for each entry that the copy applies. Removes the mark once the entry's term shows that
   * the copy and its group agree again.
   */
  void onEntryApplied(long term) {
    if (isSet() && term >= endTerm) {
      try {
        remove();
      } catch (IOException e) {
        LOGGER.warn("{} cannot be removed: {}", file, e.toString());
      }
    }
  }

  /** Ends the mark, because the group continues with this copy. */
  public synchronized void remove() throws IOException {
    if (Files.deleteIfExists(file)) {
      Directories.sync(file.getParent());
    }
    endTerm = NONE;
  }
}
