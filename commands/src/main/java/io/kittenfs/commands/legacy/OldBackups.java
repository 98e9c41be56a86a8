package io.kittenfs.commands.legacy;

import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

/** The parts of backup files that only earlier releases have written. */
public final class OldBackups {
  /** What a backup without a manifest lacks. Builds before 1.0.0 made such backups. */
  public static final String OMISSION_WITHOUT_MANIFEST =
      "tokens and bucket settings, and held versions (an earlier release made the backup)";

  /**
   * The tar entry that lists held values without version ids. Release 1.0.0 wrote it, and so did
   * later ones for a server of 1.0.0.
   */
  public static final String HELD_KEY_LIST = "kittenfs-held-keys";

  /** The name of the one run with the values of {@link #HELD_KEY_LIST}. */
  public static final String HELD_RUN = "held";

  private static final String EXPIRES_HEADER = "KITTENFS.expires";

  private record NestingLine(Map<String, Object> later) {}

  private OldBackups() {}

  /**
   * Translates a line of a list of keys. If a key changed during a backup, releases up to 1.3.0
   * listed it as the first pass had found it, and nested the valid line in the member {@code
   * later}.
   */
  public static String keyLine(String stored) throws IOException {
    if (!stored.contains("\"later\"")) {
      return stored;
    }
    NestingLine line = WireJson.read(stored.getBytes(StandardCharsets.UTF_8), NestingLine.class);
    return line.later() == null ? stored : WireJson.text(line.later());
  }

  /**
   * The times of a value. The lists of builds before 1.0.0 have none, so only the tar entry has the
   * expiry.
   */
  public static GivenTimes times(GivenTimes listed, TarArchiveEntry entry) {
    return listed.isEmpty() ? new GivenTimes(Optional.empty(), expiry(entry)) : listed;
  }

  /** The expiry in the header of a value. Throws a {@code DateTimeException} if it is damaged. */
  public static Optional<Instant> expiry(TarArchiveEntry entry) {
    return Optional.ofNullable(entry.getExtraPaxHeader(EXPIRES_HEADER))
        .map(text -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
  }
}
