package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.access.http.GuardedRoutes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** The console shows what the store reports now, or says that it cannot. */
@NeedsChromium
class FactsIT extends OwnStore {
  @BeforeEach
  void logIn() {
    page.logIn(GuardedRoutes.SECRET);
  }

  private static void settings(String bucket, String... controls) {
    page.open("buckets");
    page.press("Settings of " + bucket);
    List.of(controls).forEach(page::press);
  }

  private static void block(String... urls) {
    page.browser().executeCdpCommand("Network.enable", Map.of());
    page.browser().executeCdpCommand("Network.setBlockedURLs", Map.of("urls", List.of(urls)));
  }

  @Test
  void theOverviewChangesWhileTextIsSelected() {
    page.open("overview");
    page.awaitText("All is well");
    page.browser().executeScript("getSelection().selectAllChildren(document.querySelector('dt'))");
    send("POST", "/kv:buckets/brimming?quota_objects=1", "");
    send("PUT", "/kv/brimming/a", "a");

    page.awaitText("The store needs attention");
    page.awaitText("Needs attention");
    assertThat(page.browser().executeScript("return String(getSelection())")).isEqualTo("Stored");
    send("PUT", "/kv:buckets/brimming/quota?quota_objects=none", "");
    page.awaitText("All is well");
  }

  @ParameterizedTest
  @ValueSource(strings = {"overview", "keys/"})
  void aPageThatCannotBeRefreshedSaysSo(String name) throws IOException {
    page.open(name);
    page.awaitText("Healthy");
    page.find("main :is(.banner, table, .empty)");
    block("*");
    page.awaitText("This page is out of date");
    page.awaitText("No answer");
    assertThat(page.find("body").getText()).doesNotContain("All is well", "Healthy");
    if (name.equals("overview")) {
      Screens.check(page, "stale", ".outdated");
    }
    block();
    await().until(() -> page.texts(".outdated, .stale").isEmpty());
  }

  @Test
  void aRuleNeedsAChoiceAndAFolderThatCanMatchAndShowsOnItsObjects() throws IOException {
    send("POST", "/kv:buckets/ruled?versioning=enabled", "");
    send("PUT", "/kv/ruled/tmp2/a", "meow");
    send("PUT", "/kv/ruled/stays", "meow");
    settings("ruled", "Lifecycle rules");
    assertThat(page.find("dialog[open] select:invalid").getDomProperty("value")).isEmpty();
    page.find("dialog[open] option[value='Expiration Days']").click();
    page.fill("When older than", "0" + Keys.ENTER);
    page.awaitText("Write at least one day");
    page.fill("When older than", "3d");
    for (String folder : List.of("/tmp2", "ruled/tmp2/", "tmp2/*")) {
      page.fill("In the folder", folder + Keys.ENTER);
      page.awaitText("No name begins with “ruled/" + folder);
      assertThat(page.find("dialog[open] input").getDomProperty("value")).isEqualTo("tmp2/");
    }
    page.press("Add rule");
    page.awaitText("Changed the rules");

    assertThat(send("HEAD", "/kv/ruled/tmp2/a", "").header("Kitten-Rule-Expiry"))
        .matches("at=[\\d-]+T00:00:00Z&rule=console-\\d+");
    page.open("keys/ruled/tmp2/");
    page.press("a");
    page.awaitText("by a lifecycle rule: In ruled/tmp2/, delete objects after 3 days");
    Screens.check(page, "rule-expiry", "dialog dd");
    page.open("keys/ruled/");
    page.press("stays");
    page.awaitText("Never");
    send("PATCH", "/kv/ruled/tmp2/a?ttl=1h", "");
    assertThat(send("HEAD", "/kv/ruled/tmp2/a", "").header("Kitten-Rule-Expiry")).isNullOrEmpty();
  }

  @Test
  void restoringWhatARuleHasDeletedNamesTheRule() {
    send("PUT", "/kv/swept/old", "meow");
    new S3Urls(store, store.token())
        .set(
            "swept",
            "lifecycle",
            "<LifecycleConfiguration><Rule><Status>Enabled</Status><Filter><Prefix/></Filter><Expiration><Date>2020-01-01T00:00:00Z</Date></Expiration></Rule></LifecycleConfiguration>");
    await().until(() -> get("/kv?prefix=swept/").path("keys").isEmpty());
    page.open("deleted/swept/");
    page.press("Select old");
    page.press("Restore");
    page.awaitText("A lifecycle rule deletes swept/old again by midnight");
  }

  @Test
  void expiryOffersWhatIsSetAndSparesNewerContent() {
    send("PUT", "/kv/brief/a?ttl=36h", "meow");
    page.open("keys/brief/");
    page.press("a");
    page.press("Expiry");
    assertThat(page.find("dialog[open] form input").getDomProperty("value")).isEqualTo("1d12h");
    page.fill("Delete it after", "11y" + Keys.ENTER);
    page.awaitText("at most ten years");

    send("PUT", "/kv/brief/a", "newer");
    page.fill("Delete it after", "1h" + Keys.ENTER);
    page.awaitText("The object was changed meanwhile");
    assertThat(get("/kv?prefix=brief/").findValues("expires_at")).allMatch(JsonNode::isNull);
  }

  @Test
  void anOldVersionCountsOnce() {
    send("POST", "/kv:buckets/counted?versioning=enabled", "");
    List.of("1", "2", "3").forEach(text -> send("PUT", "/kv/counted/a", text));
    settings("counted", "Change quota");
    page.awaitText("1 object, plus 2 in old versions and deletions");
    page.fill("Quota of objects", "5" + Keys.ENTER);
    page.awaitText("Changed the quota of counted.");

    assertThat(page.find("body").getText()).doesNotContain("full");
    page.awaitBucket("counted", "1", "3 B", "5 objects (60 % used)");
  }

  @Test
  void objectsFromBeforeALockAreNamedUntilTheyHaveIt() {
    send("PUT", "/kv/late/a", "meow");
    send("PUT", "/kv:buckets/late/versions?versioning=enabled&lock_days=1", "");
    settings("late");
    page.awaitText("Not locked: 1 object.");
    page.press("Lock them");
    page.type("lock", Keys.ENTER);
    page.awaitText("Locked 1 object.");
    settings("late");
    page.awaitText("All present objects are locked.");
  }
}
