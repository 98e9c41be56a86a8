package io.kittenfs.keys.folders;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * The last line of the plan of a move.
 *
 * @param notes sentences about the folders and buckets
 * @param effects the {@link MoveSummary} of all steps
 * @param obstacle why the move cannot be done as a whole; null if nothing is known against it
 * @param creates the buckets to create before the first step
 * @param deletes the buckets to delete after the last step
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MoveTotals(
    long keys,
    long bytes,
    List<String> notes,
    List<String> effects,
    String obstacle,
    List<NewBucket> creates,
    List<String> deletes) {

  /**
   * A bucket that a move creates.
   *
   * @param like the bucket that it replaces, and whose settings it gets; null for none
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record NewBucket(String name, String like) {}
}
