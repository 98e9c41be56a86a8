package io.kittenfs.http.server;

import io.kittenfs.api.ClusterProblem;
import java.util.Optional;

/** What the nodes of a server know of an import at its start. Methods are called on any thread. */
public interface ImportState {
  /** That of most servers. */
  ImportState NONE = new ImportState() {};

  /** The type of the {@link #advice}. */
  String ADVICE = "minio-files";

  /** Whether the server must serve no client yet. Does not wait. */
  default boolean isRunning() {
    return false;
  }

  /** What those clients are told. */
  default String progress() {
    return "";
  }

  /** What to do with the source afterwards. */
  default Optional<ClusterProblem> advice() {
    return Optional.empty();
  }
}
