package io.kittenfs.commands.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.ImmutableSortedMap;
import io.kittenfs.api.internal.ApiJson;
import io.kittenfs.commands.SortedSpool;
import java.util.List;
import java.util.Map;

/**
 * A line of a backup as a snapshot has it: a file, with the line in an attribute.
 *
 * @param chunks the ids of its blobs
 */
record SavedFile(Details details, long size, List<String> chunks) {
  /**
   * The attribute with the {@link Details}. Linux has no such namespace, so restic leaves it out
   * when it restores, and does not fail at one that is too large for a file system.
   */
  static final String ATTRIBUTE = "kittenfs.object";

  static final ObjectMapper JSON = ApiJson.builder().build();

  /**
   * All of a value but its bytes.
   *
   * @param fields its stored fields
   * @param digest its {@code Repr-Digest}; empty text for a line without a value
   */
  record Details(KeyLine.Json line, Map<String, String> fields, String digest) {
    /** Sorts the fields, so that an unchanged folder has the same tree. */
    Details {
      fields = ImmutableSortedMap.copyOf(fields);
    }
  }

  static SavedFile withoutValue(KeyLine line) {
    return new SavedFile(new Details(line.json(), Map.of(), ""), 0, List.of());
  }

  /** This value, with its line as it is now. */
  SavedFile with(KeyLine line) {
    return new SavedFile(
        new Details(line.json(), details.fields(), details.digest()), size, chunks);
  }

  /** The memory that some chunk ids take, for a {@link SortedSpool}. */
  static int weightOf(List<String> chunks) {
    return 1 + chunks.size() / 32;
  }
}
