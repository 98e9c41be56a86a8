package io.kittenfs.browser.drawn;

import java.util.List;

/** Something that a user does in the console, and the model of what must result. */
interface Action {
  /** The name under which it is counted. */
  String kind();

  /** The object or folder that it is about. */
  String subject();

  /** Goes on until the first question is shown and filled in, or until the action has ended. */
  void start(ConsoleTab tab);

  /** What it does to the objects of a state. */
  default List<Change> changes(StoreState state, Outcome outcome) {
    return List.of();
  }

  /** The settings that must result. */
  default Settings settings(Outcome outcome) {
    return outcome.before().settings();
  }

  /** Whether it may change the history or the lock of a key whose object stays as it is. */
  default boolean concernsHistoryOf(String key) {
    return false;
  }

  /**
   * Checks what only this action must say or do.
   *
   * @param done the changes that have happened
   */
  void check(Outcome outcome, List<Change> done);

  /** Whether the console must offer Undo after objects have changed. */
  default boolean hasUndo() {
    return false;
  }

  /** How many requests of the action change this state. */
  default int requests(StoreState state) {
    return 1;
  }
}
