package io.kittenfs.commands.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.base.Strings;
import io.kittenfs.api.ListingEntry;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.StoredFields;
import io.kittenfs.model.InternalKeys;
import io.kittenfs.model.Key;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.history.GivenOrigin;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.wire.VersionDetails;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A key in a list of a backup.
 *
 * @param etag the version of its value; empty text if the value could not be read
 * @param times the times of the key when the list was written, since an expiry can change without a
 *     new version
 * @param fields the header fields of {@link VersionDetails#MUTABLE_FIELDS} at the time when the
 *     list was written; empty if they are stored only in the value's tar entry
 * @param storedBy names the token that stored a value without a version; empty if that is unknown
 */
@RecordBuilder
record KeyLine(
    Key key, String etag, GivenTimes times, Optional<Map<String, String>> fields, String storedBy)
    implements KeyLineBuilder.With {
  /** A line as it is stored. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Json(
      String key,
      String etag,
      Instant modifiedAt,
      Instant expiresAt,
      Place version,
      Map<String, String> fields,
      String storedBy) {}

  /** A {@link GivenVersion} as it is stored. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Place(
      String id, GivenVersion.Kind kind, boolean nullVersion, Instant endedAt, GivenOrigin origin) {
    static Place of(GivenVersion given) {
      return new Place(
          given.id().text(),
          given.kind(),
          given.isNull(),
          given.ended().orElse(null),
          given.origin().equals(GivenOrigin.NONE) ? null : given.origin());
    }

    GivenVersion given() {
      return new GivenVersion(
          VersionId.of(Strings.nullToEmpty(id)),
          kind,
          nullVersion,
          Optional.ofNullable(endedAt),
          Objects.requireNonNullElse(origin, GivenOrigin.NONE));
    }
  }

  KeyLine(Key key, String etag, GivenTimes times) {
    this(key, etag, times, Optional.empty(), "");
  }

  /** False for the records that the store keeps about buckets and uploads, which no list shows. */
  static boolean isCounted(String key) {
    return !InternalKeys.isInReservedFolder(key);
  }

  /** 1 if it is an object for the user, and otherwise 0. */
  int objectCount() {
    return isCounted(key.text()) ? 1 : 0;
  }

  static KeyLine ofUnsaved(Key key) {
    return new KeyLine(key, "", GivenTimes.NONE);
  }

  /** The line of a present value. */
  static KeyLine of(ListingEntry listed) {
    RemoteKeys.Entry entry = RemoteKeys.entry(listed);
    return new KeyLine(Key.of(entry.key()), entry.etag(), entry.times())
        .asNewest(Optional.ofNullable(listed.version()), listed.nullVersion() != null);
  }

  /** This line with the id that its value has in a bucket with versions. */
  KeyLine asNewest(Optional<String> versionId, boolean isNullVersion) {
    return versionId
        .map(text ->
            new GivenVersion(
                VersionId.of(text), GivenVersion.Kind.VERSION, isNullVersion, Optional.empty()))
        .map(place -> new KeyLine(key, etag, times.with(place)))
        .orElse(this);
  }

  /**
   * The line of a former value or a delete marker. Its version id and digest take the place of the
   * ETag.
   */
  static KeyLine of(VersionEntry former) {
    Optional<ListingEntry> value = Optional.ofNullable(former.value());
    GivenVersion.Kind kind =
        switch (former.kind()) {
          case MARKER -> GivenVersion.Kind.MARKER;
          case UNDO -> GivenVersion.Kind.HELD;
          default -> GivenVersion.Kind.VERSION;
        };
    return new KeyLine(
        Key.of(former.key()),
        former.version() + " " + value.map(ListingEntry::digest).orElse(""),
        new GivenTimes(
            value.map(ListingEntry::modifiedAt),
            value.filter(any -> kind == GivenVersion.Kind.HELD).map(ListingEntry::expiresAt),
            Optional.of(
                new GivenVersion(
                    VersionId.of(former.version()),
                    kind,
                    former.nullVersion(),
                    Optional.ofNullable(former.endedAt())))));
  }

  /**
   * Returns this line with the details from the store's version listing: which tokens stored and
   * ended the version, and its current header fields.
   */
  KeyLine with(VersionEntry entry, VersionDetails details) throws CommandFailure {
    StoredFields.requireNothingWithheld(details.fields()::get);
    GivenOrigin origin =
        Objects.requireNonNullElse(details.origin(), GivenOrigin.NONE)
            .withTokenNames(entry.storedBy(), entry.endedBy())
            .withHeld(entry.held() && is(GivenVersion.Kind.VERSION));
    return with()
        .times(times.with(times.version().orElseThrow().with(origin)))
        .fields(Optional.of(details.fields()))
        .build();
  }

  /** Whether this line can be restored only into a bucket with versions. */
  boolean isVersion() {
    return times.version().isPresent() && !is(GivenVersion.Kind.HELD);
  }

  /** The id of its version; empty text without one. */
  String id() {
    return times.version().map(place -> place.id().text()).orElse("");
  }

  boolean is(GivenVersion.Kind kind) {
    return times.version().filter(place -> place.kind() == kind).isPresent();
  }

  /**
   * Whether the backups must contain a value for this line. False for a delete marker, and for a
   * key that could not be read.
   */
  boolean hasValue() {
    return isSaved() && !is(GivenVersion.Kind.MARKER);
  }

  boolean isSaved() {
    return !etag.isEmpty();
  }

  Json json() {
    return new Json(
        key.text(),
        etag,
        times.modified().orElse(null),
        times.expires().orElse(null),
        times.version().map(Place::of).orElse(null),
        fields.orElse(null),
        Strings.emptyToNull(storedBy));
  }

  static KeyLine of(Json json) {
    return new KeyLine(
        Key.of(Strings.nullToEmpty(json.key())),
        Strings.nullToEmpty(json.etag()),
        new GivenTimes(
            Optional.ofNullable(json.modifiedAt()),
            Optional.ofNullable(json.expiresAt()),
            Optional.ofNullable(json.version()).map(Place::given)),
        Optional.ofNullable(json.fields()),
        Strings.nullToEmpty(json.storedBy()));
  }
}
