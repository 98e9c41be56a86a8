package io.kittenfs.commands.cp;

import com.google.common.cache.CacheBuilder;
import io.kittenfs.commands.PartFile;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;

/**
 * Deletes the temporary part files that killed downloads have left behind, once in each folder.
 * Thread-safe.
 */
final class Leftovers {
  /**
   * The folders that were cleared last. Downloads go from folder to folder, so older ones can be
   * forgotten.
   */
  private final Set<Path> clearedFolders =
      Collections.newSetFromMap(
          CacheBuilder.newBuilder().maximumSize(1_000).<Path, Boolean>build().asMap());

  /**
   * Deletes the abandoned part files in the folder of this file, unless that was done already. Call
   * it before each write.
   */
  synchronized void removePartFilesBeside(Path file) {
    Path folder = file.toAbsolutePath().getParent();
    if (folder != null && clearedFolders.add(folder)) {
      PartFile.removeAbandoned(folder);
    }
  }
}
