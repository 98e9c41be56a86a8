package io.kittenfs.text;

/** The directory of a disk, as messages show it. */
public final class DiskDirectory {
  private DiskDirectory() {}

  /**
   * The directory that the user has named for a disk. The server keeps the data in its folder
   * {@code worker}.
   *
   * @param dataDirectory a path on the disk's machine, which may run another operating system
   */
  public static String of(String dataDirectory) {
    return dataDirectory.replaceFirst("(?<=[^:])[/\\\\]worker$", "");
  }
}
