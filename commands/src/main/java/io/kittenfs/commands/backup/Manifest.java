package io.kittenfs.commands.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.hash.Hashing;
import io.kittenfs.commands.selection.ExcludePattern;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.history.Gap;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The description of a backup: its source, its scope, the saved settings, and what it omits. It is
 * stored in the backup file next to the values and the lists of keys.
 *
 * @param cluster the id of its cluster; empty text if unknown
 * @param folder the prefix of its keys
 * @param excluded the patterns of its {@code --exclude}
 * @param continues whether it was made with {@code --since}
 * @param settings tokens and bucket settings, as the master has sent them
 * @param omissions descriptions for the user of what this backup leaves out, although a backup
 *     could contain it
 * @param gaps for each bucket with versions that was saved whole, the time spans that are missing
 *     from its saved history
 * @param noNodeLocalKeys whether the store is known to have had no node-local keys
 * @param losses descriptions for the user of what this backup has failed to save, apart from the
 *     keys that its list marks as unsaved
 */
record Manifest(
    String cluster,
    String folder,
    List<String> excluded,
    boolean continues,
    Optional<SettingsDocument> settings,
    List<String> omissions,
    Map<String, List<Gap>> gaps,
    boolean noNodeLocalKeys,
    List<String> losses) {
  /** Stands for a manifest that cannot be read. */
  static final Manifest DAMAGED = unknown(Settings.NAME);

  /** The manifest of a backup of which only one omission is known. */
  static Manifest unknown(String omission) {
    return new Manifest(
        "", "", List.of(), false, Optional.empty(), List.of(omission), Map.of(), false, List.of());
  }

  /** A manifest as it is stored. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Json(
      String cluster,
      String folder,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> excluded,
      boolean continues,
      SettingsDocument settings,
      List<String> omissions,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<Gap>> gaps,
      Boolean noNodeLocalKeys,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> losses) {}

  /** Parses a manifest; empty if the bytes do not have this digest. */
  static Optional<Manifest> read(byte[] bytes, String digest) throws IOException {
    if (!digest(bytes).equals(digest)) {
      return Optional.empty();
    }
    Json json = WireJson.read(bytes, Json.class);
    return Optional.of(
        new Manifest(
            json.cluster(),
            json.folder(),
            Objects.requireNonNullElse(json.excluded(), List.of()),
            json.continues(),
            Optional.ofNullable(json.settings()),
            json.omissions(),
            Objects.requireNonNullElse(json.gaps(), Map.of()),
            Objects.requireNonNullElse(json.noNodeLocalKeys(), false),
            Objects.requireNonNullElse(json.losses(), List.of())));
  }

  static String digest(byte[] bytes) {
    return Metadata.reprDigestOf(Hashing.sha256().hashBytes(bytes));
  }

  byte[] json() {
    return WireJson.write(
        new Json(
            cluster,
            folder,
            excluded,
            continues,
            settings.orElse(null),
            omissions,
            gaps,
            noNodeLocalKeys,
            losses));
  }

  /** Whether this backup is known to be of the store with this id. */
  boolean isOfStore(String id) {
    return !cluster.isEmpty() && cluster.equals(id);
  }

  /** Whether this backup is known to be of another store. An empty id is unknown. */
  boolean isOfOtherStoreThan(String id) {
    return !cluster.isEmpty() && !id.isEmpty() && !cluster.equals(id);
  }

  /** Whether this backup is known to be of another cluster or folder than an earlier one. */
  boolean isUnrelatedTo(Manifest earlier) {
    return !continues
        && !cluster.isEmpty()
        && !earlier.cluster.isEmpty()
        && !(cluster.equals(earlier.cluster) && earlier.folder.startsWith(folder));
  }

  /** Selects the keys that the backup would have if they existed. */
  Predicate<String> keyFilter() {
    List<ExcludePattern> patterns = excluded.stream().map(ExcludePattern::parse).toList();
    return key ->
        key.startsWith(folder)
            && patterns.stream()
                .noneMatch(pattern -> pattern.matches(key.substring(folder.length())));
  }

  /**
   * The last line that a command prints: what the backup omits, and what the command has omitted.
   */
  String omissionsMessage(List<String> extraOmissions, boolean hasSecret) {
    return "Not included: "
        + String.join("; ", Stream.concat(omissions.stream(), extraOmissions.stream()).toList())
        + (omissions.isEmpty() && extraOmissions.isEmpty() ? "" : "; ")
        + (hasSecret ? "the store's certificates; " : "the store's secret and certificates; ")
        + (noNodeLocalKeys
            ? ""
            : "any data that a program has written to a single disk with the route /put; ")
        + "deleted or replaced data that the store keeps only for `kittenfs undo`.";
  }
}
