package io.kittenfs.commands.diff;

import io.kittenfs.commands.CommandFailure;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How far a comparison has come.
 *
 * @param task the two sides and the flags, which a continuing run must share
 * @param next the first name that is not compared yet
 * @param totals of the names before it
 */
record Cursor(List<String> task, Instant begunAt, String next, Totals totals) {
  /** The cursor in a file, or this one if there is no such file. */
  Cursor continuedFrom(Path file) throws IOException {
    Optional<byte[]> saved = SyncedFile.read(file);
    if (saved.isEmpty()) {
      return this;
    }
    return parse(saved.get())
        .filter(it ->
            task.equals(it.task) && it.begunAt != null && it.next != null && it.totals != null)
        .orElseThrow(() ->
            new CommandFailure(
                file + " is not the cursor of this comparison. Name a new file.",
                CommandFailure.USAGE));
  }

  private static Optional<Cursor> parse(byte[] json) {
    try {
      return Optional.ofNullable(WireJson.read(json, Cursor.class));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  void save(Path file) throws IOException {
    SyncedFile.replace(file, WireJson.write(this));
  }
}
