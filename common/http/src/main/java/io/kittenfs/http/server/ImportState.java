package io.kittenfs.http.server;

import io.kittenfs.model.FoundProblem;
import java.io.IOException;
import java.util.Optional;

/** What the nodes of a server know of an import at its start. Methods are called on any thread. */
public interface ImportState {
  /** That of most servers. */
  ImportState NONE = new ImportState() {};

  /** The route that calls {@link #markCompared}. */
  String COMPARED = "/import:compared";

  /** Whether the server must serve no client yet. Does not wait. */
  default boolean isRunning() {
    return false;
  }

  /** What those clients are told. */
  default String progress() {
    return "";
  }

  /** That the imported objects may have wrong bytes. */
  default Optional<FoundProblem> problem() {
    return Optional.empty();
  }

  /** Ends the {@link #problem} for good, because the objects were compared with their source. */
  default void markCompared() throws IOException {}

  /** What to do with the source afterwards. */
  default Optional<FoundProblem> advice() {
    return Optional.empty();
  }
}
