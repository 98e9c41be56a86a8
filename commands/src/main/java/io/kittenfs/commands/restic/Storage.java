package io.kittenfs.commands.restic;

import com.google.common.io.ByteSink;
import com.google.common.io.ByteSource;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;

/**
 * The place that has the files of a repository. Paths are relative, with slashes. A file appears
 * whole and durably, or not at all. Thread-safe.
 */
public interface Storage extends Closeable {
  /** The file without which a place has no repository. */
  String CONFIG = "config";

  /** The folder of the files that open a repository with a password. */
  String KEYS = "keys";

  /** The folder in which a storage may keep files that are not whole yet. */
  String UNFINISHED = "tmp";

  /** How the paths of those files begin. */
  String UNFINISHED_PREFIX = UNFINISHED + "/kittenfs-unfinished-";

  /** Receives the files of a folder. */
  @FunctionalInterface
  interface Visitor {
    void visit(String path, long size) throws IOException;
  }

  /** A part of a file. */
  record Range(long offset, long length) {}

  /** Makes the directory or the bucket, if it is missing. */
  void prepare() throws IOException;

  /** Visits all files in and below a folder, in any order. */
  void list(String folder, Visitor visitor) throws IOException;

  /**
   * Copies a file, or as much of a range as the file has. Each attempt opens the sink anew.
   *
   * @throws NoSuchFileException if the file is known to be missing
   */
  void read(String path, Optional<Range> range, ByteSink sink) throws IOException;

  void write(String path, ByteSource content) throws IOException;

  /**
   * Deletes a file. A missing one is no failure.
   *
   * @throws AccessDeniedException if that is forbidden
   */
  void delete(String path) throws IOException;
}
