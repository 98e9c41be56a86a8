package io.kittenfs.tls;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.Directories;
import io.kittenfs.files.TextFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Files that belong together, and are read again when they change. If new files cannot be used, the
 * previous ones stay in use. Used by one thread at a time.
 */
final class WatchedFiles {
  /** Processes the content of the files. */
  @FunctionalInterface
  interface Reader {
    /**
     * Uses the new content, or throws and changes nothing.
     *
     * @param texts the contents of the files, in order
     */
    void take(List<String> texts) throws Exception;
  }

  private static final Logger LOGGER = LoggerFactory.getLogger(WatchedFiles.class);

  private final List<Path> files;
  private final Reader reader;
  private List<String> lastContents = List.of();
  private volatile String lastProblem = "";

  /**
   * Reads the files for the first time.
   *
   * @throws KittenException FORBIDDEN when they cannot be used
   */
  WatchedFiles(List<Path> files, Reader reader) {
    this.files = files;
    this.reader = reader;
    try {
      reloadIfChanged();
    } catch (Exception e) {
      throw new KittenException(ErrorCode.FORBIDDEN, problemMessage(e), e);
    }
  }

  /** Reads the files if they have changed. Logs each problem once. */
  void poll() {
    try {
      if (reloadIfChanged()) {
        LOGGER.info("{} changed; new connections use the new content", fileNames());
      }
      lastProblem = "";
    } catch (Exception e) {
      String problem = problemMessage(e);
      if (!problem.equals(lastProblem)) {
        LOGGER.error("{} Until then, the previous ones stay in use.", problem);
        lastProblem = problem;
      }
    }
  }

  /** Why the files could not be used at the last poll. Any thread may call this. */
  Optional<String> lastProblem() {
    return Optional.of(lastProblem).filter(it -> !it.isEmpty());
  }

  private boolean reloadIfChanged() throws Exception {
    List<String> texts = new ArrayList<>();
    for (Path file : files) {
      // A file that is not text is no certificate either, which the reader reports.
      texts.add(TextFile.readLeniently(file));
    }
    if (texts.equals(lastContents)) {
      return false;
    }
    reader.take(texts);
    lastContents = texts;
    return true;
  }

  private String problemMessage(Exception cause) {
    return fileNames()
        + " cannot be used for TLS ("
        + reasonOf(cause)
        + "). Use PEM files that this user can read.";
  }

  private static String reasonOf(Exception cause) {
    if (cause instanceof NoSuchFileException missing) {
      return "there is no " + missing.getFile();
    }
    if (cause instanceof FileSystemException refusal) {
      return refusal.getFile() + ": " + Directories.describeFailure(refusal);
    }
    return cause instanceof IOException ? "the disk failed" : cause.getMessage();
  }

  private String fileNames() {
    return files.stream().map(Path::toString).collect(Collectors.joining(" and "));
  }
}
