package io.kittenfs.keys.folders;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;

/**
 * The objects and folders for which the server plans a move.
 *
 * @param copy whether the sources stay
 * @param buckets whether the client creates and deletes the buckets that {@link MoveTotals} names
 */
public record MoveRequest(
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Pair> moves,
    @JsonSetter(nulls = Nulls.AS_EMPTY) boolean copy,
    @JsonSetter(nulls = Nulls.AS_EMPTY) boolean buckets) {

  /**
   * A source with its new name.
   *
   * @param key null for a folder
   * @param prefix a folder with its slash; null for a key
   * @param to a key for a key. For a folder, another one with its slash, or empty for the top level
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Pair(String key, String prefix, String to) {
    /** The key or the folder that moves. */
    public String from() {
      return key == null ? prefix : key;
    }

    /** The new name of a key that moves with this pair. */
    public String targetOf(String sourceKey) {
      return to + sourceKey.substring(from().length());
    }
  }
}
