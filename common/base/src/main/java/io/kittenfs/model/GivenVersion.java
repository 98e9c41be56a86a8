package io.kittenfs.model;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The place in the history of its key that a value had when it was saved in a backup. Immutable.
 *
 * @param id never {@code null}; see {@link Metadata#id}
 * @param isNull whether it is S3's version {@code null}
 * @param ended when it was deleted or replaced; empty for the newest version
 */
public record GivenVersion(VersionId id, Kind kind, boolean isNull, Optional<Instant> ended) {
  /** What the value is. */
  public enum Kind implements WireName {
    VERSION,
    MARKER,
    HELD
  }

  /** The parameters of a PUT that give it. */
  public Map<String, String> parameters() {
    Map<String, String> parameters =
        new TreeMap<>(Map.of("version", id.text(), "kind", kind.wireName()));
    if (isNull) {
      parameters.put("null_version", "true");
    }
    ended.ifPresent(time -> parameters.put("ended_at", time.toString()));
    return parameters;
  }
}
