package io.kittenfs.wire;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kittenfs.api.VersionEntry;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.Key;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * A key in a worker's page of histories.
 *
 * @param versions the newest first; never empty
 * @param more whether older ones did not fit into the page
 * @param details by the id of each entry that has any; null in lists without undo
 */
public record VersionsOfKey(
    String key,
    List<VersionEntry> versions,
    boolean more,
    @JsonInclude(JsonInclude.Include.NON_NULL) Map<String, VersionDetails> details) {
  /** Parses the history in an entry of a page. */
  public static VersionsOfKey of(ListedKey listed) {
    try {
      return WireJson.readWithIdsAsNames(listed.json(), VersionsOfKey.class);
    } catch (IOException e) {
      throw new KittenException(
          ErrorCode.BAD_GATEWAY, "A disk sent a malformed list of versions.", e);
    }
  }

  /** This history as an entry of a page. */
  public ListedKey toListedKey() {
    return new ListedKey(Key.of(key), WireJson.text(this));
  }
}
