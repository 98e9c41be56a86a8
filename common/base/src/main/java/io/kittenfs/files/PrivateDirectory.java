package io.kittenfs.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps other users of the machine out of a data directory. The mode of that one directory protects
 * everything below it, whatever the umask is and whichever library creates the files.
 */
public final class PrivateDirectory {
  private static final Logger LOGGER = LoggerFactory.getLogger(PrivateDirectory.class);

  // These attributes include the setgid bit, which the POSIX view would clear.
  private static final String MODE_ATTRIBUTE = "unix:mode";
  private static final String GROUP_ID_ATTRIBUTE = "unix:gid";

  private static final int ALL_MODE_BITS = 07777;
  private static final int SETGID = 02000;
  private static final int GROUP_MODE_BITS = 0070;
  private static final int OTHERS_MODE_BITS = 0007;

  private PrivateDirectory() {}

  /**
   * Removes the permissions of others, and those that the group has only from the umask. Logs a
   * warning if that is impossible: a container's volume may belong to another user, and some file
   * systems have fixed modes. Does nothing on Windows.
   */
  public static void restrict(Path directory) {
    if (!directory.getFileSystem().supportedFileAttributeViews().contains("unix")) {
      return;
    }
    try {
      int mode = modeOf(directory);
      if ((mode & OTHERS_MODE_BITS) != 0) {
        int removed =
            hasDeliberateGroupAccess(directory, mode)
                ? OTHERS_MODE_BITS
                : GROUP_MODE_BITS | OTHERS_MODE_BITS;
        Files.setAttribute(directory, MODE_ATTRIBUTE, mode & ~removed);
      }
      if ((modeOf(directory) & OTHERS_MODE_BITS) == 0) {
        return;
      }
    } catch (IOException e) {
      LOGGER.debug("The mode of {} cannot be changed", directory, e);
    }
    LOGGER.warn(
        "Other users of this machine may read the tokens and objects in {}, and this"
            + " server cannot change that. Run chmod o-rwx on it as its owner, or mount it"
            + " without permissions for others",
        directory);
  }

  private static int modeOf(Path directory) throws IOException {
    return (int) Files.getAttribute(directory, MODE_ATTRIBUTE) & ALL_MODE_BITS;
  }

  /**
   * Whether an operator has deliberately given the directory's Unix group access, by choosing the
   * group or by giving it more permissions than other users have. Otherwise the group is just the
   * default for new files, which may include all users, as on macOS.
   */
  private static boolean hasDeliberateGroupAccess(Path directory, int mode) throws IOException {
    if ((mode & SETGID) != 0 || ((mode >> 3) & ~mode & OTHERS_MODE_BITS) != 0) {
      return true;
    }
    Path probe = Files.createTempFile(directory, "group", null);
    try {
      return !Files.getAttribute(probe, GROUP_ID_ATTRIBUTE)
          .equals(Files.getAttribute(directory, GROUP_ID_ATTRIBUTE));
    } finally {
      Files.delete(probe);
    }
  }
}
