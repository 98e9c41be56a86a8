package io.kittenfs.files;

import java.io.IOException;

/** An action on files. */
@FunctionalInterface
public interface IoAction {
  /**
   * Runs the action.
   *
   * @throws IOException when the disk refuses
   */
  void run() throws IOException;
}
