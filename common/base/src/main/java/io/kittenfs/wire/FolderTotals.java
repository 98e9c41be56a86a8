package io.kittenfs.wire;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.model.history.Gap;
import java.time.Instant;
import java.util.List;

/**
 * What a request about all keys below a prefix has found and done so far.
 *
 * @param notOlder how many keys undo has skipped, because their kept value is not older than the
 *     present one
 * @param lost how many keys were skipped, because the history no longer has their state at the
 *     requested time
 * @param overtaken how many keys were skipped, because they changed after they were listed
 * @param locked how many keys were skipped because of an object lock
 * @param notKept how many of the deleted keys hold an earlier value
 * @param olderHeld how many of the restored keys hold an older value than the one that came back
 * @param gaps the gaps of the history at the time that was asked for, in which further keys may
 *     have existed. For an undo without such a time, the folders whose kept values were erased to
 *     make room, with their times of deletion
 * @param earlier null unless an undo of the last deletion leaves other keys deleted
 * @param deleted null unless keys are deleted
 * @param restored null unless keys are restored
 * @param newlyLocked null unless keys are locked
 */
public record FolderTotals(
    long keys,
    long bytes,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY) long notOlder,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY) long lost,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        long overtaken,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY) long locked,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY) long notKept,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        long olderHeld,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY) List<Gap> gaps,
    @JsonInclude(JsonInclude.Include.NON_NULL) Earlier earlier,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long deleted,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long restored,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long newlyLocked) {

  /**
   * The keys that were deleted before the last deletion.
   *
   * @param since when the first of them was deleted
   */
  public record Earlier(long keys, Instant since) {}
}
