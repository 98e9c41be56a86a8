package io.kittenfs.wire;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.api.internal.VersionPage;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.StoreGaps;
import io.kittenfs.model.history.Gap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A page of {@code /kv:versions}: a {@link VersionPage}, and what only some requests get.
 *
 * @param gaps the gaps of the history at the time that was asked for, or all gaps if details were
 *     asked for; otherwise null
 * @param details one for each of the versions; null unless they were asked for
 */
public record HistoryPage(
    List<VersionEntry> versions,
    List<String> prefixes,
    String next,
    String nextVersion,
    @JsonInclude(JsonInclude.Include.NON_NULL) List<Gap> gaps,
    @JsonInclude(JsonInclude.Include.NON_NULL) List<VersionDetails> details) {
  /** Refuses a document that is no such page. */
  public HistoryPage {
    versions = List.copyOf(versions);
    prefixes = List.copyOf(prefixes);
  }

  /**
   * The query parameters that request the next page; empty on the last page. See {@link
   * VersionPage#following}.
   */
  public Optional<Map<String, String>> nextPageParameters() {
    return new VersionPage(versions, prefixes, next, nextVersion).following();
  }

  /**
   * The gaps of the history below a prefix. If the page does not report them, all of the past
   * counts as a gap.
   */
  public List<Gap> gapsBelow(String prefix) {
    return gaps != null ? gaps : StoreGaps.UNKNOWN.gapsUnder(prefix, BucketSettings.NONE);
  }
}
