package io.kittenfs.api;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The state of a cluster, as its master knows it.
 *
 * @param node the text "master"
 * @param state {@code open} or {@code closed}; the following fields are null while it is closed
 * @param cluster the id of the cluster; null while it has none
 * @param nextIndex the index that the next new worker gets
 * @param replicas how many copies of each value the cluster keeps when it is complete
 * @param workers how many workers are up, suspect and down
 * @param reserved the reserved indices
 * @param problems what is wrong in the cluster, the worst first
 * @param masters the role of each master, or {@code down}, by URL; null for a single master
 * @param takeover whether another master takes over when the acting one fails; null for a single
 *     master
 * @param usableBytes about how many more bytes of values fit; null while it is unknown
 * @param keepDeletedSeconds for how long deletions can be undone
 * @param fillsFirst the index of the worker whose disk limits the usable bytes; null while {@code
 *     usableBytes} is null
 * @param undoRoomBytes about how many more bytes fit before a disk is nearly full, and may erase
 *     what undo keeps; null while {@code usableBytes} is null
 */
public record ClusterStatus(
    String node,
    String state,
    UUID cluster,
    Integer nextIndex,
    Integer replicas,
    Map<String, Long> workers,
    List<Reservation> reserved,
    List<ClusterProblem> problems,
    @JsonInclude(JsonInclude.Include.NON_NULL) Map<String, String> masters,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean takeover,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long usableBytes,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long keepDeletedSeconds,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer fillsFirst,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long undoRoomBytes) {
  /** An index that is reserved for the worker at an address. */
  public record Reservation(int index, String url) {}

  /** Whether all keys can be read and written. */
  @JsonIgnore
  public boolean isReady() {
    return state.equals("open")
        && problems.stream().noneMatch(problem -> problem.type().equals("not-ready"));
  }
}
