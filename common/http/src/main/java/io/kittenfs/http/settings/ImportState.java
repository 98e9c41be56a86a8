package io.kittenfs.http.settings;

import io.kittenfs.model.cluster.FoundProblem;
import java.io.IOException;
import java.util.Optional;

/**
 * The state of the import of existing objects that a server may run at its start, as the server's
 * nodes see it. Methods are called on any thread.
 */
public interface ImportState {
  /** The state of a server without an import. */
  ImportState NONE = new ImportState() {};

  /** The route that calls {@link #markCompared}. */
  String MARK_COMPARED_PATH = "/import:compared";

  /** Whether the server must serve no client yet. Does not wait. */
  default boolean isRunning() {
    return false;
  }

  /** The message for the clients that are refused while the import runs. */
  default String progress() {
    return "";
  }

  /** A warning that the imported objects may have wrong bytes; empty if there is no such doubt. */
  default Optional<FoundProblem> problem() {
    return Optional.empty();
  }

  /** Ends the {@link #problem} for good, because the objects were compared with their source. */
  default void markCompared() throws IOException {}

  /** Advice on what to do with the source after the import. */
  default Optional<FoundProblem> advice() {
    return Optional.empty();
  }
}
