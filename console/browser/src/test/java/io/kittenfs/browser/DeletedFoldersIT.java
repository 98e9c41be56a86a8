package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/**
 * Deleted shows a deleted folder as one item, the newest first. Its owner restores it, or frees its
 * space.
 */
@NeedsChromium
class DeletedFoldersIT extends OwnStore {
  private static void fill(String bucket, String settings) {
    send("POST", "/kv:buckets/" + bucket + settings, "");
    for (String name :
        List.of("trips/beach/a", "trips/beach/day/b", "trips/stays", "trips/x", "trips/y")) {
      send("PUT", "/kv/" + bucket + "/" + name, "m".repeat(1000));
    }
    send("DELETE", "/kv/" + bucket + "/trips/x", "");
    send("DELETE", "/kv?prefix=" + bucket + "/trips/beach/", "");
    send("DELETE", "/kv/" + bucket + "/trips/y", "");
    page.logIn(ownerOf(bucket));
    page.open("deleted/" + bucket + "/");
    page.awaitNames("trips/y", "trips/beach", "trips/x");
  }

  private static List<String> keys(String query) {
    return get("/kv?" + query).findValuesAsText("key");
  }

  @Test
  void openedAndRestored() throws IOException {
    fill("back", "");
    page.find("a.item").click();
    page.awaitText("day/b");
    page.open("deleted/back/");
    page.press("Select trips/beach");
    Screens.check(page, "deleted", ".badge");
    page.press("Restore");
    page.awaitText("Restored 2 objects.");
    page.awaitNames("trips/y", "trips/x");
  }

  @ParameterizedTest
  @CsvSource({"plain, ''", "versioned, ?versioning=enabled"})
  void freedExceptWhatExistsAgain(String bucket, String settings) {
    fill(bucket, settings);
    page.press("Select trips/beach");
    page.press("Select trips/x");
    page.press("Free space");
    page.awaitText("This destroys 3 objects with all old versions, and frees 3.0 kB.");
    send("PUT", "/kv/" + bucket + "/trips/x", "new");
    page.type("delete", Keys.ENTER);
    page.awaitText("Not freed: 1 object with 1.0 kB");
    page.awaitText("Destroyed 2 objects, and freed 2.0 kB.");
    assertThat(keys("prefix=" + bucket + "/"))
        .containsExactly(bucket + "/trips/stays", bucket + "/trips/x");
    assertThat(keys("deleted=true&prefix=" + bucket + "/")).containsExactly(bucket + "/trips/y");
    assertThat(get("/kv:versions?prefix=" + bucket + "/trips/beach/").path("versions")).isEmpty();
  }

  @Test
  void aLockIsNamed() {
    fill("locked", "?lock_days=1");
    page.press("Select trips/beach");
    page.press("Free space");
    page.awaitText("Nothing can be freed. A lock keeps 2 objects with 2.0 kB.");
    page.awaitText("locked/trips/beach/ is locked until");
  }
}
