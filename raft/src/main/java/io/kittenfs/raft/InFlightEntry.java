package io.kittenfs.raft;

import io.kittenfs.log.BatchApplier;
import java.util.List;

/**
 * An entry that was proposed here, and is not known to be committed or lost.
 *
 * @param entry the proposed entry
 * @param proposed a moment before the proposal, by the clock of the log
 * @param commands the commands of the entry, in order, whose callers wait for their results
 * @param readers the reads that arrived before the proposal, and may run once the entry is applied
 */
record InFlightEntry(
    Entry entry,
    long proposed,
    List<PendingCommand<?>> commands,
    List<WaitingCaller<Void>> readers) {
  void complete(List<BatchApplier.Outcome> outcomes) {
    for (int i = 0; i < commands.size(); i++) {
      outcomes.get(i).complete(commands.get(i).future);
    }
    readers.forEach(reader -> reader.future.complete(null));
  }
}
