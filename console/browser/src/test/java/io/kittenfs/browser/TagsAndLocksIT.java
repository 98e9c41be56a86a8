package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.access.http.GuardedRoutes;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The details of an object show and set its tags, its retention and its legal hold. */
@NeedsChromium
class TagsAndLocksIT extends OwnStore {
  private static void openLocked(String bucket, String token) {
    send("POST", "/kv:buckets/" + bucket + "?lock_days=1", "");
    send("PUT", "/kv:buckets/" + bucket + "/versions?lock_days=none", "");
    send("PUT", "/kv/" + bucket + "/a", "meow");
    page.logIn(token);
    page.open("keys/" + bucket + "/");
    page.press("a");
  }

  private static JsonNode lockOf(String bucket) {
    return get("/kv:versions/" + bucket + "/a").at("/versions/0/lock");
  }

  @Test
  void tagsStayText() throws IOException {
    send("PUT", "/kv/tagged/a", "meow", "Kitten-Tags: old=1");
    page.logIn(ownerOf("tagged"));
    page.open("keys/tagged/");
    page.press("a");
    page.awaitText("old=1");
    assertThat(page.texts("dt")).doesNotContain("Retention", "Legal hold");
    page.press("Change tags");
    page.press("Add a tag");
    page.type("<b>a+b", Keys.TAB, "\u00e4 & c");
    Screens.check(page, "tags", ".tag");
    page.find(".tag button").click();
    page.press("Save");
    await()
        .untilAsserted(() ->
            assertThat(page.texts("dd > span")).containsExactly("Never", "<b>a+b=\u00e4 & c"));
  }

  @Test
  void withheldTagsAreNotNone() {
    send("PUT", "/kv/hidden/a", "meow", "Kitten-Tags: old=1");
    String wanted =
        """
        {"name": "a", "policies": ["readonly"], "grants": [{"prefix": "hidden/", "actions": ["list"]}]}
        """;
    page.logIn(send("POST", "/tokens", wanted).json().path("token").asText());
    page.open("keys/hidden/");
    page.press("a");
    page.awaitText("You may not see them");
    assertThat(page.texts("dd button")).isEmpty();
  }

  @Test
  void complianceAsksFirst() throws IOException {
    openLocked("deeds", ownerOf("deeds"));
    page.press("Change retention");
    page.type("2d", Keys.TAB, "C");
    page.press("Save");
    page.awaitText("Nobody can end that early");
    assertThat(lockOf("deeds").has("mode")).isFalse();
    page.type("lock", Keys.ENTER);
    page.awaitText("(compliance)");
    assertThat(lockOf("deeds").path("mode").asText()).isEqualTo("compliance");

    page.press("Set legal hold");
    page.press("Hold");
    await().untilAsserted(() -> assertThat(page.texts("dd > span")).contains("On"));
    assertThat(lockOf("deeds").path("legal_hold").asBoolean()).isTrue();
    assertThat(page.texts("dd button")).doesNotContain("Release");
    Screens.check(page, "details", "dd button");
  }

  @Test
  void anAdminEndsGovernanceAndAHold() {
    openLocked("drafts", store.token());
    page.press("Change retention");
    page.type("2d", Keys.ENTER);
    page.awaitText("(governance)");
    page.press("Change retention");
    page.press("End the retention now");
    await().until(() -> !lockOf("drafts").has("mode") && page.texts("dialog").size() == 1);
    page.press("Set legal hold");
    page.press("Hold");
    page.press("Release legal hold");
    page.press("Release");
    await().until(() -> !lockOf("drafts").path("legal_hold").asBoolean());
  }

  @Test
  void anAdminUnlocksADeletedObject() throws IOException {
    openLocked("cases", store.token());
    page.press("Change retention");
    page.type("2d", Keys.ENTER);
    page.awaitText("(governance)");
    page.press("Set legal hold");
    page.press("Hold");
    page.awaitText("Release");
    page.press("Delete");
    page.awaitText("Deleted 1 object");

    page.open("keys/");
    page.press("Select cases");
    page.press("Delete");
    page.awaitText(
        "The bucket cases stays with its settings while it has old versions. Locked until");

    page.open("deleted/cases/");
    page.awaitText("and by a legal hold");
    Screens.check(page, "locked", ".badge");
    page.press("History of a");
    for (String label : List.of("Release the hold", "End the retention")) {
      page.press(label);
      page.awaitText("can then be destroyed");
      page.press(label);
      await().until(() -> !page.texts("dialog button").contains(label));
    }
    page.press("Close");
    await().until(() -> page.texts(".name .badge").isEmpty());
    page.press("Select a");
    page.press("Free space");
    page.awaitText("That cannot be undone.");
    page.type("delete", Keys.ENTER);
    page.awaitText("Destroyed 1 object");
  }

  @Test
  void theRoutesCheckTheRights() {
    send("PUT", "/kv/closed/a", "meow");
    for (String token :
        List.of(
            ownerOf("other"),
            store.token(List.of("read"), List.of()),
            store.token(List.of("read", "safe_write"), List.of()))) {
      for (String kind : List.of("tags", "retention", "hold")) {
        assertThat(
                store
                    .master()
                    .sendText(
                        "PUT",
                        "/ui/" + kind + "?key=closed/a",
                        "<Tagging><TagSet/></Tagging>",
                        GuardedRoutes.bearer(token))
                    .status())
            .isEqualTo(403);
      }
    }
  }
}
