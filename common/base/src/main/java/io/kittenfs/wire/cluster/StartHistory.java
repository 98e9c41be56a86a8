package io.kittenfs.wire.cluster;

import java.util.List;
import java.util.stream.Stream;

/**
 * The starts of a worker's data directory since a master last accepted one. The master uses them to
 * detect a directory that was restored from a backup: such a directory does not contain the last
 * start that the master knows, however often it is started. Immutable.
 *
 * @param accepted the incarnation of the last start that is known to be accepted
 * @param later the process ids of the starts after it. A master may have accepted them, too, with a
 *     reply that was lost
 */
public record StartHistory(long accepted, List<String> later) {
  /**
   * The message for a worker that has started but keeps its copies closed until a master has
   * accepted the start. It includes the remedies.
   */
  public static final String COPIES_CLOSED_MESSAGE =
      "The copies on a disk stay closed until the store has checked that its"
          + " directory is not from a backup. That takes a few seconds. If it takes longer, start"
          + " the other disks or machines; or, if the directory is not from a backup, restart with"
          + " KITTEN_START_WITHOUT_MASTER=true.";

  private static final int MAX_UNACCEPTED_STARTS = 100;

  /** Copies the list. */
  public StartHistory {
    later = List.copyOf(later);
  }

  /** The starts of a directory whose last one was accepted. */
  public static StartHistory acceptedUpTo(long incarnation) {
    return new StartHistory(incarnation, List.of());
  }

  /** A copy of this history with one more start, by the process with this id. */
  public StartHistory withStart(String processId) {
    return new StartHistory(
        accepted,
        Stream.concat(later.stream(), Stream.of(processId))
            .skip(Math.max(0, later.size() + 1 - MAX_UNACCEPTED_STARTS))
            .toList());
  }

  /** Whether this start is part of the directory's history. */
  public boolean containsStart(long incarnation, String processId) {
    return incarnation <= accepted || later.contains(processId);
  }
}
