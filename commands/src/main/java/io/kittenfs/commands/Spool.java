package io.kittenfs.commands;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Temporary files for data that can be read only once, but is needed twice. */
public final class Spool {
  private Spool() {}

  /**
   * An empty file that only its owner can read. It is deleted when the process ends, if not before.
   */
  public static Path create() throws IOException {
    Path file = Files.createTempFile("kittenfs-", null);
    file.toFile().deleteOnExit();
    return file;
  }

  /** A temporary file, as from {@link #create}, with the rest of a stream. */
  public static Path of(InputStream data) throws IOException {
    Path file = create();
    MoreFiles.asByteSink(file).writeFrom(data);
    return file;
  }

  /** The file itself, or a temporary copy if it is a pipe or a device. */
  public static Path rereadable(Path file) throws IOException {
    if (Files.isRegularFile(file)) {
      return file;
    }
    try (InputStream data = Files.newInputStream(file)) {
      return of(data);
    }
  }
}
