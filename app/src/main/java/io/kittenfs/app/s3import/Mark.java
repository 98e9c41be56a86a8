package io.kittenfs.app.s3import;

import com.google.common.base.Strings;
import com.google.common.hash.Hashing;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.commands.foreign.ListedVersion;
import io.kittenfs.commands.targets.S3Address;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.model.VersionId;
import io.kittenfs.model.history.GivenOrigin;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an imported version was in its source. The store keeps it as the author of the version, so
 * it is written and removed together with that version. All but the id are hashes.
 *
 * @param origin of the server and the key, so that a version that was moved here has no valid mark
 * @param listing of all that a list of the source shows
 * @param fields of the headers and tags, which show a change in the source
 * @param tags of the tags alone, which show a change here
 * @param id empty if it is too long or unusual for an author
 */
record Mark(String origin, String listing, String fields, String tags, String id) {
  private static final int SHORT_DIGITS = 8;
  private static final int LISTING_DIGITS = 16;
  private static final Pattern ID = Pattern.compile("[!-~]{0,80}");
  private static final Pattern AUTHOR =
      Pattern.compile(GivenOrigin.s3AuthorName("(\\w{8})(\\w{16})(\\w{8})(\\w{8})", "(.*)"));

  static Mark of(S3Address server, ListedVersion version, RepresentationFields fields) {
    return new Mark(
        originOf(server, version.path()),
        listingOf(version),
        hash(SHORT_DIGITS, fields.withoutLock().values().toString()),
        hash(SHORT_DIGITS, fields.tags().orElse("")),
        ID.matcher(idOf(version)).matches() ? idOf(version) : "");
  }

  /** The mark of an entry; empty unless it was imported from this server to this key. */
  static Optional<Mark> of(S3Address server, VersionEntry entry) {
    return Optional.of(AUTHOR.matcher(Strings.nullToEmpty(entry.storedBy())))
        .filter(Matcher::matches)
        .map(it -> new Mark(it.group(1), it.group(2), it.group(3), it.group(4), it.group(5)))
        .filter(mark -> mark.origin.equals(originOf(server, entry.key())));
  }

  /** A version keeps its mark when its bucket begins to keep versions. */
  static String idOf(ListedVersion version) {
    return version.hasNullId() ? VersionId.NULL.text() : version.id();
  }

  static String listingOf(ListedVersion version) {
    return hash(
        LISTING_DIGITS,
        idOf(version)
            + " "
            + version.marker()
            + " "
            + version.size()
            + " "
            + version.etag()
            + " "
            + version.modified().toEpochMilli());
  }

  static String originOf(S3Address server, String path) {
    return hash(SHORT_DIGITS, server.endpoint() + path);
  }

  /** Whether the version was imported with these tags. */
  boolean hadTags(String text) {
    return tags.equals(hash(SHORT_DIGITS, text));
  }

  String author() {
    return GivenOrigin.s3AuthorName(origin + listing + fields + tags, id);
  }

  private static String hash(int digits, String text) {
    return Hashing.murmur3_128().hashUnencodedChars(text).toString().substring(0, digits);
  }
}
