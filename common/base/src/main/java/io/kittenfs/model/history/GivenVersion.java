package io.kittenfs.model.history;

import com.google.common.collect.ImmutableList;
import io.kittenfs.model.RequestText;
import io.kittenfs.model.VersionId;
import io.kittenfs.text.WireName;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The place in the history of its key that a value had when it was saved in a backup. Immutable.
 *
 * @param id {@code null} only for {@link Kind#OBJECT}; see {@code Metadata#id}
 * @param isNull whether it is S3's version {@code null}
 * @param ended when it was deleted or replaced; empty for the newest version
 */
public record GivenVersion(
    VersionId id, Kind kind, boolean isNull, Optional<Instant> ended, GivenOrigin origin) {
  /** The names of its {@link #parameters}. */
  public static final ImmutableList<String> PARAMETERS =
      ImmutableList.<String>builder()
          .add("version", "kind", "null_version", "ended_at")
          .addAll(GivenOrigin.PARAMETERS)
          .build();

  /** A version of unknown origin. */
  public GivenVersion(VersionId id, Kind kind, boolean isNull, Optional<Instant> ended) {
    this(id, kind, isNull, ended, GivenOrigin.NONE);
  }

  /**
   * The version for a value of which the backup has only the name of the token that stored it. The
   * name may be empty.
   */
  public static GivenVersion ofObject(String storedBy) {
    return new GivenVersion(
        VersionId.NULL,
        Kind.OBJECT,
        false,
        Optional.empty(),
        GivenOrigin.NONE.withTokenNames(storedBy, ""));
  }

  /** Replaces its origin. */
  public GivenVersion with(GivenOrigin other) {
    return new GivenVersion(id, kind, isNull, ended, other);
  }

  /** The kind of history entry that the restored value becomes. */
  public enum Kind implements WireName {
    VERSION,
    MARKER,
    HELD,

    /** The value replaces the damaged bytes of the existing entry with this id. */
    REPAIR,

    /** An ordinary write that keeps only who stored the value. Its id is {@code null}. */
    OBJECT
  }

  String requestText() {
    return "GivenVersion[id=%s, kind=%s, isNull=%s, ended=%s]"
        .formatted(id.text(), kind.name(), isNull, RequestText.of(ended));
  }

  /** The parameters of a PUT that sends this version. */
  public Map<String, String> parameters() {
    Map<String, String> parameters =
        new TreeMap<>(Map.of("version", id.text(), "kind", kind.wireName()));
    if (isNull) {
      parameters.put("null_version", "true");
    }
    ended.ifPresent(time -> parameters.put("ended_at", time.toString()));
    parameters.putAll(origin.parameters());
    return parameters;
  }
}
