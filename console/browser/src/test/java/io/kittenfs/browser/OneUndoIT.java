package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Lists;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/** Each change is one action with one undo, and no stray key answers its question. */
@NeedsChromium
class OneUndoIT extends OwnStore {
  /** One more than a batch holds. */
  private static final int MANY = 1001;

  @BeforeAll
  static void logIn() {
    page.logIn(store.token());
  }

  private static void putMany(String folder, String text) {
    for (List<Integer> some : Lists.partition(IntStream.range(0, MANY).boxed().toList(), 1000)) {
      send(
          "POST",
          "/kv:batch",
          some.stream()
              .map(number -> WireJson.text(Map.of("put", folder + number, "value", text)))
              .collect(Collectors.joining("\n")));
    }
  }

  private static List<String> keys(String folder) {
    return get("/kv?limit=5000&prefix=" + folder).findValuesAsText("key");
  }

  /** The store gets the batch with this number, but its answer is lost. */
  private static void loseAnswerTo(int batch) {
    page.browser()
        .executeScript(
            """
            const real = fetch;
            let left = arguments[0];
            window.fetch = async (address, options) => {
              const response = await real(address, options);
              if (!address.endsWith('/kv:batch') || --left !== 0) return response;
              await response.text();
              throw new TypeError('lost');
            };
            """,
            batch);
  }

  private static void pressCtrlZ() {
    new Actions(page.browser()).keyDown(Keys.CONTROL).sendKeys("z").keyUp(Keys.CONTROL).perform();
  }

  private static void askToDelete(String bucket, String folder) {
    page.open("keys/" + bucket + "/");
    page.press("Select " + folder);
    page.press("Delete");
    page.find("dialog[open]");
  }

  private static Instant aMomentInThePast() {
    Instant then = Instant.now().plusMillis(2).truncatedTo(ChronoUnit.MILLIS);
    await().until(() -> Instant.now().isAfter(then.plusMillis(2)));
    return then;
  }

  @Test
  void typingAnswersNoQuestion() throws IOException {
    send("PUT", "/kv/typed/dir/a", "meow");
    askToDelete("typed", "dir");
    page.type("my cat ", Keys.TAB, "and dog ");

    assertThat(page.texts("dialog :focus")).containsExactly("Cancel");
    assertThat(page.texts("dialog li")).containsExactly("dir/");
    Screens.check(page, "question", "dialog");
    page.type(Keys.ENTER);
    await().until(() -> page.texts("dialog").isEmpty());
    assertThat(keys("typed/")).hasSize(1);
  }

  @Test
  void aRepeatedDeletionHasOneUndo() {
    putMany("again/dir/", "meow");
    askToDelete("again", "dir");
    loseAnswerTo(2);
    page.press("Delete");
    page.awaitText("Done so far: 1,000.");
    page.press("Delete");
    page.awaitText("Deleted 1,001 objects.");
    assertThat(
            Set.copyOf(
                get("/kv?deleted=true&limit=5000&prefix=again/").findValuesAsText("deletion")))
        .hasSize(1);

    loseAnswerTo(1);
    page.press("Undo");
    page.awaitText("KittenFS does not answer.");
    page.press("Undo");
    page.awaitText("Restored 1,001 objects.");
    assertThat(keys("again/")).hasSize(MANY);
  }

  @Test
  void aRepeatedMoveWithAReplacementHasOneUndo() {
    putMany("moves/from/", "meow");
    send("PUT", "/kv/moves/to/0", "woof");
    page.open("keys/moves/");
    page.press("Select from");
    page.press("Rename");
    page.type("to", Keys.ENTER);
    loseAnswerTo(1);
    page.press("Replace");
    page.awaitText("Press Replace to go on.");
    page.press("Replace");
    page.awaitText("Moved 1,001 objects.");
    assertThat(keys("moves/from/")).isEmpty();

    loseAnswerTo(1);
    page.press("Undo");
    page.awaitText("KittenFS does not answer.");
    page.press("Undo");
    page.awaitText("Moved 1,001 objects back.");
    assertThat(keys("moves/from/")).hasSize(MANY);
    assertThat(keys("moves/to/")).containsExactly("moves/to/0");
    assertThat(send("GET", "/kv/moves/to/0", "").text()).isEqualTo("woof");
  }

  @Test
  void aDeletionThatIsGivenUpHasAnUndo() {
    send("PUT", "/kv/given-up/dir/a", "meow");
    askToDelete("given-up", "dir");
    loseAnswerTo(1);
    page.press("Delete");
    page.awaitText("KittenFS does not answer.");
    page.press("Cancel");
    page.press("Undo");
    page.awaitText("Restored 1 object.");
    assertThat(keys("given-up/")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"back-plain, ''", "back-versioned, ?versioning=enabled", "back-locked, ?lock_days=1"})
  void putBackHasOneUndo(String bucket, String settings) {
    send("POST", "/kv:buckets/" + bucket + settings, "");
    String dir = "/kv/" + bucket + "/dir/";
    List.of("changed", "gone", "other").forEach(name -> send("PUT", dir + name, "first"));
    send("PUT", "/kv/" + bucket + "/elsewhere", "meow");
    Instant then = aMomentInThePast();
    send("PUT", dir + "changed", "second");
    send("DELETE", dir + "gone", "");
    send("PUT", dir + "new", "second");
    List<String> before = get("/kv?prefix=" + bucket + "/dir/").findValuesAsText("digest");
    page.open("keys/" + bucket + "/");
    page.press("Select elsewhere");
    page.press("Delete");
    page.awaitText("Deleted 1 object");

    page.browser()
        .executeScript("location.hash = arguments[0]", "#/past/" + bucket + "/dir/?at=" + then);
    page.press("Put back");
    page.awaitText("Are deleted, being newer: 1");
    loseAnswerTo(1);
    page.press("Put back");
    page.awaitText("KittenFS does not answer.");
    page.press("Put back");
    page.awaitText("Restored 2 objects, and deleted 1.");
    assertThat(page.texts(".notice .bad")).isEmpty();

    pressCtrlZ();
    page.awaitText("Undid Put back for 3 objects in dir.");
    assertThat(page.texts(".notice [aria-keyshortcuts]")).isEmpty();
    assertThat(get("/kv?prefix=" + bucket + "/").findValuesAsText("digest")).isEqualTo(before);
  }

  @Test
  void aRestoredFolderLeavesEarlierDeletionsOut() {
    send("POST", "/kv:buckets/office?versioning=enabled", "");
    List.of("a", "b", "salaries").forEach(name -> send("PUT", "/kv/office/dir/" + name, name));
    send("DELETE", "/kv/office/dir/salaries", "");
    askToDelete("office", "dir");
    page.press("Delete");
    page.awaitText("Deleted 2 objects.");

    page.open("deleted/office/");
    page.press("Select dir");
    page.press("Restore");
    page.awaitText("Restored 2 objects. Still under Deleted: 1 object from earlier deletions.");
    page.awaitNames("dir/salaries");
    assertThat(keys("office/")).containsExactly("office/dir/a", "office/dir/b");
    page.press("Undo");
    page.awaitText("Deleted 2 objects again.");
    assertThat(keys("office/")).isEmpty();
  }

  @Test
  void whatComesBackNamesItsReadersFirst() {
    send("PUT", "/kv/readers/later/pay", "first");
    send("PUT", "/kv/readers/later/stays", "meow");
    page.open("keys/readers/later/");
    page.press("Select pay");
    page.press("Delete");
    page.awaitText("Deleted 1 object: pay");
    send("PUT", "/kv:public?prefix=readers/later/", "");
    page.press("Undo");
    page.awaitText("Will be public, so anybody can read them: 1");
    page.press("Cancel");
    page.awaitText("The undo is cancelled.");
    assertThat(keys("readers/")).containsExactly("readers/later/stays");
    page.press("Undo");
    page.find("dialog[open]");
    page.press("Undo");
    page.awaitText("Restored 1 object.");
    askToDelete("readers", "later");
    page.awaitText("These names stay public, for whatever is stored there later: 1");
    page.press("Cancel");

    send("DELETE", "/kv/readers/later/pay", "");
    String grant =
        """
        {"name": "in", "grants": [{"prefix": "readers/later/", "actions": ["list", "get", "put", "delete"]}]}
        """;
    page.logIn(send("POST", "/tokens", grant).json().path("token").asText());
    try {
      page.open("deleted/readers/later/");
      page.press("Select pay");
      page.press("Restore");
      page.awaitText("Will be public, so anybody can read them: 1");
      send("PUT", "/kv/readers/later/pay", "second");
      send("DELETE", "/kv/readers/later/pay", "");
      page.press("Restore");
      page.awaitText("Not restored: 1 object that others changed meanwhile.");
      assertThat(keys("readers/")).containsExactly("readers/later/stays");
    } finally {
      logIn();
    }
  }

  @Test
  void puttingBackIntoASharedFolderSaysSo() {
    List.of("a", "b").forEach(name -> send("PUT", "/kv/linked/dir/" + name, name));
    Instant then = aMomentInThePast();
    send("DELETE", "/kv/linked/dir/a", "");
    send(
        "POST",
        "/tokens/links",
        WireJson.text(Map.of("key", "linked/dir/", "method", "ZIP", "ttl", "1h")));
    page.open("keys/linked/");
    page.browser().executeScript("location.hash = arguments[0]", "#/past/linked/dir/?at=" + then);
    page.press("Put back");
    page.awaitText("Will be shared, so whoever has the link can read them: 1");
    page.press("Put back");
    page.awaitText("Restored 1 object.");
  }

  @Test
  void aDeletionWithoutAnAnswerIsAFailure() {
    send("PUT", "/kv/offline/a", "meow");
    page.open("keys/offline/");
    page.press("Select a");
    page.browser()
        .executeScript("window.real = fetch; window.fetch = () => Promise.reject(new TypeError())");
    try {
      page.press("Delete");
      await().until(() -> page.texts(".notice .bad").toString().contains("does not answer"));
      assertThat(page.texts("dialog")).isEmpty();
    } finally {
      logIn();
    }
  }

  @Test
  void cancelIsRefusedWhileARenameIsPlanned() {
    send("PUT", "/kv/slow/a", "meow");
    page.open("keys/slow/");
    page.press("Select a");
    page.press("Rename");
    page.browser()
        .executeScript(
            """
            const real = fetch;
            const gate = new Promise((open) => (window.openGate = open));
            window.fetch = async (address, options) => {
              if (address.includes('/kv:move')) await gate;
              return real(address, options);
            };
            """);
    page.fill("New name", "b" + Keys.ENTER);
    page.find("dialog form[aria-busy=true]");

    page.type(Keys.ESCAPE, Keys.ESCAPE);
    page.press("Cancel");

    assertThat(page.texts("dialog[open] h2")).containsExactly("Rename");
    page.browser().executeScript("openGate()");
    await().untilAsserted(() -> assertThat(keys("slow/")).containsExactly("slow/b"));
    await().until(() -> page.texts("dialog[open]").isEmpty());
  }

  @Test
  void enterAloneLocksNoBucket() {
    send("POST", "/kv:buckets/final?versioning=enabled", "");
    page.open("buckets");
    page.press("Settings of final");
    page.press("Versions and lock");
    page.fill("Lock for", "1y" + Keys.ENTER);

    assertThat(page.texts("dialog[open] label:has(:invalid)"))
        .containsExactly("Type lock to continue");
    assertThat(get("/kv:buckets/final").at("/settings/object_lock").isMissingNode()).isTrue();
    page.fill("Type lock to continue", "lock" + Keys.ENTER);
    page.awaitText("Changed the versions of final");
  }

  @Test
  void turningVersionsOffNamesWhatThatEndangers() {
    send("PUT", "/kv/late/early", "first");
    send("PUT", "/kv:buckets/late/versions?versioning=enabled", "");
    send("PUT", "/kv/late/early", "second");
    page.open("buckets");
    page.press("Settings of late");
    page.press("Versions and lock");
    page.find("dialog[open] [type=checkbox]").click();
    page.press("Save");

    page.awaitText("is lost for good");
    assertThat(page.texts("dialog li")).containsExactly("early");
    assertThat(get("/kv:buckets/late").at("/settings/versioning").asText()).isEqualTo("enabled");
    page.press("Turn off");
    page.awaitText("Changed the versions");
  }
}
