package io.kittenfs.model.history;

import io.kittenfs.model.RequestText;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The times that a client gives a value, as when it restores a backup. Immutable.
 *
 * @param modified empty for the time of the write
 * @param expires empty to leave that to the time to live
 * @param version the value's place in its history; empty for a new version
 */
public record GivenTimes(
    Optional<Instant> modified, Optional<Instant> expires, Optional<GivenVersion> version) {
  /** For an ordinary write, which gives no times. */
  public static final GivenTimes NONE = new GivenTimes(Optional.empty(), Optional.empty());

  /** The times of a new version. */
  public GivenTimes(Optional<Instant> modified, Optional<Instant> expires) {
    this(modified, expires, Optional.empty());
  }

  /** These times for a value with this place in its history. */
  public GivenTimes with(GivenVersion givenVersion) {
    return new GivenTimes(modified, expires, Optional.of(givenVersion));
  }

  /** The parameters of a PUT that sends these times and the version. */
  public Map<String, String> parameters() {
    Map<String, String> parameters =
        new TreeMap<>(version.map(GivenVersion::parameters).orElse(Map.of()));
    modified.ifPresent(time -> parameters.put("modified_at", time.toString()));
    expires.ifPresent(time -> parameters.put("expires_at", time.toString()));
    return parameters;
  }

  /** These times for a value that is modified at the time of the write. */
  public GivenTimes withoutModified() {
    return new GivenTimes(Optional.empty(), expires);
  }

  /** Whether the value replaces the bytes of an entry, and so takes no further room. */
  public boolean isRepair() {
    return version.filter(place -> place.kind() == GivenVersion.Kind.REPAIR).isPresent();
  }

  /** Whether the given version is of the kind {@link GivenVersion.Kind#OBJECT}. */
  public boolean isObject() {
    return version.filter(place -> place.kind() == GivenVersion.Kind.OBJECT).isPresent();
  }

  /** Whether the given version is an old version that is held. */
  public boolean isHeldVersion() {
    return version
        .filter(place -> place.kind() == GivenVersion.Kind.VERSION && place.ended().isPresent())
        .filter(place -> place.origin().held())
        .isPresent();
  }

  /**
   * When the version was originally stored, if the client gave that time; see {@link
   * GivenOrigin#storedAt}.
   */
  public Optional<Instant> storedAt() {
    return version.map(place -> place.origin().storedAt());
  }

  /** These times as a part of a {@link RequestText}, so the spelling must never change. */
  public String requestText() {
    if (isEmpty()) {
      return "";
    }
    return "GivenTimes[modified=%s, expires=%s]"
            .formatted(RequestText.of(modified), RequestText.of(expires))
        + version.map(GivenVersion::requestText).orElse("");
  }

  /** Whether no time is given. */
  public boolean isEmpty() {
    return modified.isEmpty() && expires.isEmpty() && version.isEmpty();
  }
}
