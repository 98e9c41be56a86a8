package io.kittenfs.commands.backup;

import io.kittenfs.commands.legacy.OldBackups;

/**
 * A section of a backup. Each section has a list of keys, and one or more runs. A run is the
 * sequence of values that one pass over the keys has saved.
 */
enum Section {
  PRESENT("kittenfs-keys", "", "key"),
  /** At most one held value for each key, without a version id. Only read, never written. */
  HELD(OldBackups.HELD_KEY_LIST, OldBackups.HELD_RUN, "held version"),

  /** Old versions, delete markers and held values, with their ids. */
  HISTORY("kittenfs-history-keys", "history-", "former version");

  private final String keyListEntryName;
  private final String runNamePrefix;
  private final String noun;

  Section(String keyListEntryName, String runNamePrefix, String noun) {
    this.keyListEntryName = keyListEntryName;
    this.runNamePrefix = runNamePrefix;
    this.noun = noun;
  }

  /**
   * The name of the tar entry with this section's list of keys. An object may have a key with the
   * same name; its entry is told apart by its extended headers.
   */
  String keyListEntryName() {
    return keyListEntryName;
  }

  /**
   * The name of this section's run with the given number, as it is stored in the header of each
   * value.
   */
  String run(int number) {
    return runNamePrefix + number;
  }

  static Section ofRun(String name) {
    return name.equals(HELD.runNamePrefix)
        ? HELD
        : name.startsWith(HISTORY.runNamePrefix) ? HISTORY : PRESENT;
  }

  String noun() {
    return noun;
  }
}
