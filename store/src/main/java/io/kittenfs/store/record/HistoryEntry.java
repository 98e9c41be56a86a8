package io.kittenfs.store.record;

import com.google.common.collect.ImmutableList;
import io.kittenfs.model.KeyHash;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.Origin;
import io.kittenfs.model.Span;
import io.kittenfs.model.Timeline;
import java.time.Instant;
import java.util.List;

/** The present value of a key, or a former one, with the layer in which it lies. Immutable. */
public record HistoryEntry(Layer layer, StoredRecord record) {
  public Metadata metadata() {
    return record.metadata();
  }

  /**
   * The id of the entry, as {@link Metadata#historyId}. A former value without an origin has only
   * the version of the value that replaced it, so its id is one less.
   */
  public long id() {
    return layer != Layer.VALUES && metadata().origin().born() == 0
        ? metadata().version() - 1
        : metadata().historyId();
  }

  public KeyHash address() {
    return layer.addressOf(metadata());
  }

  public boolean isMarker() {
    return metadata().isMarker();
  }

  /** Whether the entry is a kept or held value, which stays only for the time of undo. */
  public boolean isForUndo() {
    return layer == Layer.KEPT || layer == Layer.HELD;
  }

  /** The record as readers get it: a former value has the ETag that it was stored with. */
  public StoredRecord recordForReaders() {
    return layer == Layer.VALUES ? record : record.withVersion(id());
  }

  /** Whether the entry shares its bytes with other versions. */
  public boolean sharesBytesWithOtherVersions() {
    return metadata().origin().twin() != 0;
  }

  /**
   * Whether this entry has no bytes of its own, and shares those of another version (its twin); see
   * {@link KeyHistory#withBytes}.
   */
  public boolean isLink() {
    return metadata().origin().is(Origin.Trait.LINK);
  }

  public Timeline timeline() {
    return metadata().origin().timeline();
  }

  /** When readers found this value under its key, the oldest span first. None for a marker. */
  public List<Span> spansWhenPresent() {
    if (isMarker()) {
      return List.of();
    }
    Span last =
        new Span(
                presentSinceMillis(),
                layer == Layer.VALUES ? Span.OPEN_END_MILLIS : metadata().written().toEpochMilli())
            .before(metadata().expires().map(Instant::toEpochMilli).orElse(Span.OPEN_END_MILLIS));
    return last.isEmpty()
        ? timeline().earlier()
        : ImmutableList.<Span>builder().addAll(timeline().earlier()).add(last).build();
  }

  private long presentSinceMillis() {
    if (timeline().since() != 0) {
      return timeline().since();
    }
    boolean lacksOrigin = layer != Layer.VALUES && metadata().origin().born() == 0;
    return (lacksOrigin ? metadata().modified() : metadata().stored()).toEpochMilli();
  }

  /** Whether the entry was the present value at a time, in milliseconds since 1970. */
  public boolean wasPresentAt(long millis) {
    return spansWhenPresent().stream().anyMatch(span -> span.contains(millis));
  }
}
