package io.kittenfs.wire.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kittenfs.text.WireName;
import java.time.Instant;
import java.util.List;

/**
 * The answer to {@code GET /rebalance}.
 *
 * @param state {@code idle}, {@code running} or {@code stopped}
 * @param waitingFor what keeps slots from moving, human-readable; null when nothing does
 * @param missing which copies of values are missing, human-readable; omitted when none is missing;
 *     {@code short} in JSON
 * @param startedAt when the last rebalance began; null when there never was one
 * @param endedAt when it was done or stopped; null while it runs
 * @param slotsTotal how many slots it should move
 * @param slotsDone how many of them it has moved
 * @param keysMoved keys sent since the rebalance began, or since this master started if that was
 *     later
 * @param bytesMoved bytes sent in the same time
 * @param bytesLeft an estimate of the bytes that are still to be sent
 * @param bytesPerSecond the rate over the last 30 seconds
 * @param etaSeconds an estimate of the remaining time; null when unknown
 * @param sources the workers that lead groups with slots to move
 * @param members planned changes of the members of replicated groups; omitted when there are none
 */
public record RebalanceStatus(
    State state,
    String waitingFor,
    @JsonProperty("short") @JsonInclude(JsonInclude.Include.NON_NULL) String missing,
    Instant startedAt,
    Instant endedAt,
    int slotsTotal,
    int slotsDone,
    long keysMoved,
    long bytesMoved,
    long bytesLeft,
    long bytesPerSecond,
    Long etaSeconds,
    List<SourceWorker> sources,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<MemberChange> members) {

  /**
   * A worker that leads a group with slots to move.
   *
   * @param worker its index
   * @param slotsLeft how many slots it still has to move
   * @param moves the progress of its moves; null when it reports none
   */
  public record SourceWorker(int worker, int slotsLeft, MoveProgress moves) {}

  /**
   * A planned change of the members of a replicated group.
   *
   * @param group the id of the group
   * @param add the index of the worker that joins; omitted for none
   * @param remove the index of the worker that leaves, as soon as the others have all data; omitted
   *     for none
   * @param lacks about how many commands the new copy is behind the leader; omitted while unknown,
   *     and when no worker joins
   * @param missingBlobs how many large values the new copy still has to fetch, or the staying
   *     copies if no worker joins; omitted while unknown
   * @param problem why the new copy does not take part; omitted when it does
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record MemberChange(
      int group, Integer add, Integer remove, Long lacks, Long missingBlobs, String problem) {}

  /** Whether slots move. */
  public enum State implements WireName {
    /** No slots need to move. */
    IDLE,
    /** Slots are moving, or will move. */
    RUNNING,
    /**
     * The rebalance was stopped by a request. It stays stopped until it is started, or the workers
     * change.
     */
    STOPPED;
  }
}
