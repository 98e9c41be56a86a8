package io.kittenfs.raft.ratis;

import io.kittenfs.files.SyncedFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * The file with the term of a member and its vote in that term, as Ratis writes it. Ratis renames
 * it without syncing the directory. After a loss of power it may therefore have an older state, and
 * the member could vote twice in one term.
 */
final class VoteFile {
  private static final String TERM_PROPERTY = "term";
  private static final String VOTE_PROPERTY = "votedFor";

  /**
   * The number of terms that are skipped after a power loss. It is more than can pass between a
   * vote and the moment when that vote is on the disk.
   */
  private static final long TERMS_SKIPPED_AFTER_POWER_LOSS = 1000;

  /**
   * The number of terms that are skipped when the file was found empty. It is more than can pass
   * while a voting member applies no entry.
   */
  private static final long TERMS_SKIPPED_AFTER_EMPTY_FILE = 1_000_000;

  private final Path file;

  VoteFile(Path file) {
    this.file = file;
  }

  /** Durably raises the stored term so far that this member cannot have voted in the new term. */
  void raiseTerm() throws IOException {
    writeTerm(term(read()) + TERMS_SKIPPED_AFTER_POWER_LOSS);
  }

  /**
   * Whether Ratis left the file empty, which it does when the disk is full. The new vote was then
   * not used, and the previous one is lost.
   */
  boolean isEmptied() {
    return file.toFile().exists() && file.toFile().length() == 0;
  }

  /**
   * Durably writes a term in which this member cannot have voted, like {@link #raiseTerm}, but for
   * a file that was found empty. The file may become empty again before this member applies another
   * entry, so the new term is also kept in a second file.
   *
   * @param lastAppliedTerm the term of the last entry that this member has applied
   */
  void writeTermAfter(long lastAppliedTerm) throws IOException {
    VoteFile last = new VoteFile(file.resolveSibling(file.getFileName() + ".last"));
    long term =
        Math.max(lastAppliedTerm, last.isValid() ? last.term(last.read()) : 0)
            + TERMS_SKIPPED_AFTER_EMPTY_FILE;
    last.writeTerm(term);
    writeTerm(term);
  }

  /** Durably writes the given term, with no vote. This member must not have voted in that term. */
  void writeTerm(long term) throws IOException {
    Properties properties = new Properties();
    properties.setProperty(TERM_PROPERTY, Long.toString(term));
    properties.setProperty(VOTE_PROPERTY, "");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    properties.store(out, null);
    SyncedFile.replace(file, out.toByteArray());
  }

  /** Whether the file has a valid term and vote; false when it is missing or damaged. */
  boolean isValid() {
    try {
      return term(read()) >= 0;
    } catch (IOException | IllegalArgumentException e) {
      return false;
    }
  }

  private Properties read() throws IOException {
    Properties properties = new Properties();
    try (InputStream in = Files.newInputStream(file)) {
      properties.load(in);
    }
    return properties;
  }

  private long term(Properties properties) throws IOException {
    try {
      return Long.parseLong(properties.getProperty(TERM_PROPERTY));
    } catch (NumberFormatException e) {
      throw new IOException(file + " has no term", e);
    }
  }
}
