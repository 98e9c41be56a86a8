package io.kittenfs.commands.backup;

import io.kittenfs.client.Value;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.StoredFields;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes an {@link Archive}. Not thread-safe. */
interface ArchiveWriter {
  /**
   * Adds the value in a response to a run. The response has its length, its digest and all its
   * stored fields.
   *
   * @throws CommandFailure when it does not arrive whole; further values can be added
   */
  void write(String runName, KeyLine line, Value value) throws IOException;

  /** Writes the manifest and the lists of keys, without which the backup is not complete. */
  void finish(Manifest manifest, KeyList formerValues, KeyList presentKeys) throws IOException;

  /** Writes a value, or throws a {@link CommandFailure} if its response lacks something. */
  default void add(String runName, KeyLine line, Value value) throws IOException {
    if (Stream.of("Content-Length", "ETag", "Repr-Digest")
        .map(value::header)
        .anyMatch(Optional::isEmpty)) {
      throw new CommandFailure(
          "a proxy has removed its length, ETag or digest. Set KITTEN_URL to the server itself.");
    }
    StoredFields.requireNothingWithheld(name -> value.header(name).orElse(null));
    write(runName, line, value);
  }
}
