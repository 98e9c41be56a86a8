package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** A move that changes more than names asks first, and Cancel changes nothing. */
@NeedsChromium
class MoveQuestionsIT extends OwnStore {
  @BeforeAll
  static void logIn() {
    page.logIn(store.token());
  }

  private static void put(String... keys) {
    for (String key : keys) {
      send("PUT", "/kv/" + key, key);
    }
  }

  private static List<String> keys(String prefix) {
    return get("/kv?prefix=" + prefix).findValuesAsText("key");
  }

  private static void begin(String folder, String... controls) {
    page.open("keys/" + folder);
    List.of(controls).forEach(page::press);
  }

  private static void enter(String text) {
    page.find("dialog[open] form input").sendKeys(Keys.chord(Keys.CONTROL, "a"), text, Keys.ENTER);
  }

  private static void cancel(String question) {
    page.awaitText(question);
    await().until(() -> page.texts("dialog").size() == 1);
    page.press("Cancel");
    await().until(() -> page.texts("dialog").isEmpty());
  }

  @Test
  void aMergeIntoAPublicBucket() throws IOException {
    send("POST", "/kv:buckets/one?quota_bytes=1000", "");
    send("PUT", "/kv:public?prefix=two/", "");
    put("one/a", "one/b", "one/c", "two/b");
    begin("", "Select one", "Rename");
    enter("two");
    page.awaitText("two/b will be replaced.");
    page.awaitText("two/a and 2 other objects will be public");
    page.awaitText("Its settings (quota) will be removed for good.");
    Screens.check(page, "move", "dialog");
    cancel("two/ exists already");
    assertThat(keys("one/")).hasSize(3);
    assertThat(keys("two/")).hasSize(1);

    page.press("Rename");
    enter("two");
    page.press("Replace");
    page.awaitText("Moved 3 objects.");
    assertThat(get("/kv:buckets").findValuesAsText("name")).doesNotContain("one");
    page.press("Undo");
    page.awaitText("Moved 3 objects back.");
    assertThat(keys("one/")).hasSize(3);
    assertThat(keys("two/")).containsExactly("two/b");
    assertThat(store.master().send("GET", "/kv/two/b").text()).isEqualTo("two/b");
  }

  @Test
  void nothingLeavesTheBucketsWithoutAWord() {
    put("photos/cat");
    begin("", "Select photos", "Rename");
    enter("Fotos");
    cancel("A bucket has 3 to 63 lower-case letters");
    page.press("New folder");
    enter("Fotos");
    cancel("Fotos cannot be a bucket");
    begin("photos/", "Select cat", "Move");
    enter("/");
    cancel("cat will be outside any bucket");

    assertThat(keys("")).contains("photos/cat").doesNotContain("cat", "Fotos/", "Fotos/cat");
  }

  @Test
  void aRenameNeedsNoRoomAndTakesThePresentExpiry() {
    send("POST", "/kv:buckets/full?quota_bytes=10", "");
    send("PUT", "/kv/full/a?ttl=1h", "sixsix");
    begin("full/", "Select a", "Rename");
    page.find("dialog input");
    send("PATCH", "/kv/full/a?ttl=0", "");
    enter("b");
    page.awaitNames("b");

    assertThat(get("/kv?prefix=full/").findValuesAsText("expires_at")).isEmpty();
  }

  @Test
  void renamesAreUndoneFromTheNewestToTheOldest() {
    put("chain/a");
    begin("chain/", "Select a", "Move");
    enter("chain/ /");
    cancel("A name cannot be only spaces.");
    page.press("Rename");
    enter("c");
    page.awaitText("chain/a is now chain/c.");
    page.press("Select c");
    page.press("Rename");
    enter("d");
    page.awaitText("chain/c is now chain/d.");

    undo("chain/c is now");
    page.awaitText("The name is chain/c again.");
    undo("chain/a is now");
    page.awaitText("The name is chain/a again.");

    assertThat(keys("chain/")).containsExactly("chain/a");
  }

  private static void undo(String notice) {
    page.find("#notices")
        .findElement(By.xpath("div[contains(., '" + notice + "')]/button[. = 'Undo']"))
        .click();
  }

  @Test
  void aMoveWithoutAWayBackAsks() {
    put("mine/a", "inbox/other");
    List<?> grants =
        List.of(
            Map.of("prefix", "mine/", "actions", List.of("list", "get", "put", "delete")),
            Map.of("prefix", "inbox/", "actions", List.of("put")));
    String token =
        send("POST", "/tokens", WireJson.text(Map.of("name", "sender", "grants", grants)))
            .json()
            .path("token")
            .asText();
    try {
      page.logIn(token);
      begin("mine/", "Select a", "Move");
      enter("inbox/");
      cancel("You cannot undo this");
      assertThat(keys("mine/")).containsExactly("mine/a");
    } finally {
      logIn();
    }
  }

  @Test
  void aCopyThatReplacesCanBeUndone() {
    put("copies/a", "copies/b");
    begin("copies/", "a", "Copy");
    enter("copies/b");
    page.press("Replace");
    page.awaitText("Copied 1 object.");
    page.press("Undo");
    page.awaitText("Brought back the old content of copies/b.");

    assertThat(store.master().send("GET", "/kv/copies/b", WithAndWithoutSecret.ADMIN).text())
        .isEqualTo("copies/b");
  }

  @Test
  void theUndoOfACopyAsksBeforeItPublishesTheOldContent() {
    put("opened/a", "opened/b");
    begin("opened/", "a", "Copy");
    enter("opened/b");
    page.press("Replace");
    page.awaitText("Copied 1 object.");
    send("PUT", "/kv:public?prefix=opened/", "");

    page.press("Undo");
    cancel("Will be public");

    assertThat(store.master().send("GET", "/kv/opened/b").text()).isEqualTo("opened/a");
  }
}
