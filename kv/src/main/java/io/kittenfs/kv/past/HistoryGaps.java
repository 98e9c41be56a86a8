package io.kittenfs.kv.past;

import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.model.Span;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.history.Gap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds where the history of a folder is incomplete. Safe for use by many threads. */
public record HistoryGaps(ClusterKeys keys, Supplier<ClusterSettings> rules) {
  public List<Gap> gapsUnderPrefix(String prefix) {
    return keys.gaps(prefix).gapsUnder(prefix, rules.get().of(prefix));
  }

  public List<Gap> gapsAtTime(String prefix, Instant time) {
    return gapsUnderPrefix(prefix).stream().filter(gap -> gap.contains(time)).toList();
  }

  /**
   * Returns the time from which the history of a folder is complete, which is the end of its last
   * gap. Empty if no gap is recorded, or the last one has no end yet.
   */
  public Optional<Instant> completeFrom(String prefix) {
    return gapsUnderPrefix(prefix).stream()
        .map(Gap::to)
        .max(Instant::compareTo)
        .filter(end -> end.toEpochMilli() < Span.OPEN_END_MILLIS);
  }
}
