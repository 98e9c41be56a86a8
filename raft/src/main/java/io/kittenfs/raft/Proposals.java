package io.kittenfs.raft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * The commands and reads that wait to be proposed, and the proposed entries whose fate is unknown.
 * Used under the lock of its {@link Proposer}.
 */
final class Proposals {
  private final Deque<PendingCommand<?>> commands = new ArrayDeque<>();
  private final List<WaitingCaller<Void>> readers = new ArrayList<>();
  private final List<InFlightEntry> inFlightEntries = new ArrayList<>();
  private long waitingBytes;
  private boolean isRenewalRequested;

  /**
   * Queues a command. An empty queue accepts a command of any size.
   *
   * @return false when the queue is full
   */
  boolean add(PendingCommand<?> command) {
    boolean isFull =
        commands.size() >= RaftLimits.MAX_WAITING_CALLERS
            || (!commands.isEmpty()
                && waitingBytes + command.maxSizeBytes > RaftLimits.MAX_WAITING_BYTES);
    if (!isFull) {
      commands.add(command);
      waitingBytes += command.maxSizeBytes;
    }
    return !isFull;
  }

  /**
   * Queues a read until the next entry is proposed, whatever it contains.
   *
   * @return false when the queue is full
   */
  boolean add(WaitingCaller<Void> reader) {
    return readers.size() < RaftLimits.MAX_WAITING_CALLERS && readers.add(reader);
  }

  /** Requests an entry that renews the lease, even if no command or read waits for an entry. */
  void addRenewal() {
    isRenewalRequested = true;
  }

  boolean hasEntriesInFlight() {
    return !inFlightEntries.isEmpty();
  }

  boolean isEmpty() {
    return commands.isEmpty() && readers.isEmpty() && inFlightEntries.isEmpty();
  }

  /** Whether there is something to propose, and room for it. */
  boolean canSendEntry() {
    return inFlightEntries.size() < RaftLimits.ENTRIES_IN_FLIGHT
        && (isRenewalRequested || !commands.isEmpty() || !readers.isEmpty());
  }

  /** Whether only commands wait, and the next entry has room for more. */
  boolean hasRoomForMoreCommands() {
    return !isRenewalRequested
        && readers.isEmpty()
        && commands.size() < RaftLimits.MAX_COMMANDS_PER_ENTRY
        && waitingBytes < RaftLimits.MAX_COMMAND_BYTES_PER_ENTRY;
  }

  /** The number of commands that wait or are in flight. */
  int unansweredCommandCount() {
    return commands.size()
        + inFlightEntries.stream().mapToInt(flight -> flight.commands().size()).sum();
  }

  /** Creates an entry from the commands that have waited longest. */
  InFlightEntry nextEntry(long term, long writerId, long entryNumber, long nowNanos) {
    List<PendingCommand<?>> batch = new ArrayList<>();
    long bytes = 0;
    while (!commands.isEmpty() && batch.size() < RaftLimits.MAX_COMMANDS_PER_ENTRY) {
      bytes += commands.peek().maxSizeBytes;
      if (bytes > RaftLimits.MAX_COMMAND_BYTES_PER_ENTRY && !batch.isEmpty()) {
        break;
      }
      waitingBytes -= commands.peek().maxSizeBytes;
      batch.add(commands.poll());
    }
    Entry entry =
        new Entry(
            term, writerId, entryNumber, batch.stream().map(command -> command.bytes).toList());
    InFlightEntry flight = new InFlightEntry(entry, nowNanos, batch, List.copyOf(readers));
    readers.clear();
    isRenewalRequested = false;
    inFlightEntries.add(flight);
    return flight;
  }

  /**
   * Removes and returns the in-flight entry with this number; empty if there is none.
   *
   * @param number the number that the proposer gave the entry
   */
  List<InFlightEntry> removeInFlightEntry(long number) {
    return removeInFlightEntries(flight -> flight.entry().number() == number);
  }

  /** Removes and returns the in-flight entries that match this condition. */
  List<InFlightEntry> removeInFlightEntries(Predicate<InFlightEntry> condition) {
    List<InFlightEntry> removed = inFlightEntries.stream().filter(condition).toList();
    inFlightEntries.removeAll(removed);
    return removed;
  }

  /** Removes and returns all commands that were not proposed. */
  List<PendingCommand<?>> removeCommands() {
    return removeCommands(Long.MAX_VALUE);
  }

  /**
   * Removes and returns the commands that were not proposed and whose deadline has passed at this
   * time.
   */
  List<PendingCommand<?>> removeCommands(long deadline) {
    List<PendingCommand<?>> removed = new ArrayList<>();
    while (!commands.isEmpty() && commands.peek().deadlineNanos <= deadline) {
      waitingBytes -= commands.peek().maxSizeBytes;
      removed.add(commands.poll());
    }
    return removed;
  }

  /** Removes and returns all reads without a proposed entry. */
  List<WaitingCaller<Void>> removeReaders() {
    return removeReaders(Long.MAX_VALUE);
  }

  /**
   * Removes and returns the reads without a proposed entry whose deadline has passed at this time.
   */
  List<WaitingCaller<Void>> removeReaders(long deadline) {
    List<WaitingCaller<Void>> removed = overdue(readers, deadline);
    readers.removeIf(reader -> reader.deadlineNanos <= deadline);
    return removed;
  }

  /** The callers whose deadline has passed at this time. */
  static <C extends WaitingCaller<?>> List<C> overdue(List<C> callers, long deadline) {
    return callers.stream().filter(caller -> caller.deadlineNanos <= deadline).toList();
  }

  List<InFlightEntry> inFlightEntries() {
    return List.copyOf(inFlightEntries);
  }
}
