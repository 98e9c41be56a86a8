package io.kittenfs.commands.mirror;

import io.kittenfs.api.Change;
import io.kittenfs.api.ChangePage;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.model.PartKey;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** The changes below a prefix, page by page. */
record Feed(RemoteKeys keys, String prefix) {
  static final String START_CURSOR = "start";

  private static final Pattern UPLOAD_KEY_PATTERN =
      Pattern.compile(Pattern.quote(PartKey.PREFIX) + "((done/)?[0-9a-f]{32}|events)(/.*)?");

  /**
   * Whether a key belongs to an S3 upload, whose object appears in the feed when the upload is
   * complete.
   */
  static boolean isUploadKey(String key) {
    return UPLOAD_KEY_PATTERN.matcher(key).matches();
  }

  /**
   * One page of changes, as {@code GET /kv:changes} returns it. {@code delayed} is present if a
   * part of the store could not be read, and says why.
   */
  record Page(
      List<Change> changes, String cursor, String cluster, boolean more, Optional<String> delayed) {
    /** Whether this page includes all changes that were acknowledged before it was requested. */
    boolean isComplete() {
      return !more && delayed.isEmpty();
    }
  }

  /** The page after a cursor. Optionally waits up to twenty seconds for a change. */
  Page next(String afterCursor, boolean waitsForChange) throws IOException {
    ChangePage page =
        keys.withClient(client ->
            client.changes(prefix, afterCursor, Duration.ofSeconds(waitsForChange ? 20 : 0)));
    return new Page(
        page.changes(),
        page.cursor(),
        Objects.requireNonNullElse(page.cluster(), ""),
        page.more(),
        Optional.ofNullable(page.delayed()));
  }
}
