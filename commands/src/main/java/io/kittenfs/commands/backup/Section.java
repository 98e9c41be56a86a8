package io.kittenfs.commands.backup;

/** A section of a backup. Each part has a list of keys, and runs of values. */
enum Section {
  PRESENT("kittenfs-keys", "", "keys"),
  /** One held value for each key, in the backups of 1.0.0, and of clusters that ran it. */
  HELD("kittenfs-held-keys", "held", "held versions"),
  /** Old versions, delete markers and held values, with their ids. */
  HISTORY("kittenfs-history-keys", "history-", "former versions");

  private final String list;
  private final String runs;
  private final String plural;

  Section(String list, String runs, String plural) {
    this.list = list;
    this.runs = runs;
    this.plural = plural;
  }

  /**
   * The name of the tar entry with the list. A value whose key has the same name differs from that
   * entry by its headers.
   */
  String list() {
    return list;
  }

  /** The name of one of its runs. */
  String run(int number) {
    return runs + number;
  }

  static Section ofRun(String name) {
    return name.equals(HELD.runs) ? HELD : name.startsWith(HISTORY.runs) ? HISTORY : PRESENT;
  }

  String plural() {
    return plural;
  }
}
