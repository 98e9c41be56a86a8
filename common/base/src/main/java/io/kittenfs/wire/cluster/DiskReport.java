package io.kittenfs.wire.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.model.cluster.SpaceUse;
import io.kittenfs.model.history.Housekeeping;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * The state of the disk with a worker's directory.
 *
 * @param free the free space in bytes
 * @param total the size of the disk in bytes
 * @param nearlyFull whether the worker will soon refuse writes; not written when false
 * @param corrupt the number of values on the disk that are damaged and have no other copy; not
 *     written when it is 0
 * @param full whether the worker refuses writes for lack of space; not written when false
 * @param failed whether a store refuses writes until the worker restarts, because an earlier one
 *     failed; not written when false
 * @param use what takes the space; null, and not written, if the worker does not report it
 * @param minFree the free bytes that values never get; not written when it is 0
 * @param stalled whether a write has recently waited for five seconds; not written when false
 * @param cache null, and not written, if the worker does not report it
 * @param encrypted the operator's statement; not written when false
 * @param cautiousLagMs how far the cautious clock, by which object locks end and whose time is
 *     saved on this disk, is behind the wall clock; not written when it is 0
 * @param load null, and not written, if the worker does not report it
 * @param faults of all disks in the worker's process; not written when there are none
 * @param housekeeping null, and not written, if the worker does not report it
 */
@RecordBuilder
public record DiskReport(
    long free,
    long total,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean nearlyFull,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY) long corrupt,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY) boolean full,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean failed,
    @JsonInclude(JsonInclude.Include.NON_NULL) SpaceUse use,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY) long minFree,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean stalled,
    @JsonInclude(JsonInclude.Include.NON_NULL) CacheStats cache,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean encrypted,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        long cautiousLagMs,
    @JsonInclude(JsonInclude.Include.NON_NULL) DiskLoad load,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<DiskFault> faults,
    @JsonInclude(JsonInclude.Include.NON_NULL) Housekeeping housekeeping)
    implements DiskReportBuilder.With {
  /** Copies the list. */
  public DiskReport {
    faults = faults == null ? List.of() : List.copyOf(faults);
  }

  /** A disk without faults. */
  public DiskReport(long free, long total, boolean nearlyFull, boolean full) {
    this(free, total, nearlyFull, 0, full, false, null, 0, false, null, false, 0, null, null, null);
  }

  /** A copy of this report with the number of damaged values, and whether a store has failed. */
  public DiskReport with(long damagedValues, boolean hasFailed) {
    return with().corrupt(damagedValues).failed(hasFailed).build();
  }
}
