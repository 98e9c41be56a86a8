package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Files keep their names and their content when they move, and each move can be undone. */
@NeedsChromium
class MovingFilesIT extends WithAndWithoutSecret {

  @Test
  void intoAFolder() {
    openWith("cat.jpg", "album/dog.jpg");
    for (String target : List.of(folder + "album/", "/" + folder + "album")) {
      page.open("keys/" + folder);
      page.press("cat.jpg");
      page.press("Move");
      enter(target);
      page.awaitText("Moved 1 object.");
      assertThat(stored()).containsExactly("album/cat.jpg=cat.jpg", "album/dog.jpg=album/dog.jpg");
      assertThat(get("/kv?deleted=true&prefix=" + folder).json().findValuesAsText("key"))
          .containsExactly(folder + "cat.jpg");
      page.press("Undo");
      page.awaitText("Moved 1 object back.");
      page.awaitNames("album", "cat.jpg");
    }
  }

  @Test
  void ontoAnExistingName() {
    openWith("a", "b");
    page.press("a");
    page.press("Rename");
    enter("a");
    page.awaitText("is there already");
    enter("b");
    page.awaitText("b will be replaced.");
    assertThat(stored()).containsExactly("a=a", "b=b");
    page.press("Replace");
    page.awaitText("Moved 1 object.");
    assertThat(stored()).containsExactly("b=a");
    page.press("Undo");
    page.awaitText("Moved 1 object back.");
    assertThat(stored()).containsExactly("a=a", "b=b");
  }

  @Test
  void aSelectionWithAFolder() {
    openWith("a", "old/b", "old/deep/c", "target/d");
    page.press("Select old");
    page.press("Select a");
    page.press("Move");
    enter(folder + "old/deep/");
    page.awaitText("A folder cannot go into itself.");
    page.press("target");
    page.press("Move");
    page.awaitText("Moved 3 objects.");
    page.press("Select target");
    page.press("Rename");
    enter("new");
    page.awaitText("Moved 4 objects.");
    assertThat(stored())
        .containsExactly(
            "new/a=a", "new/d=target/d", "new/old/b=old/b", "new/old/deep/c=old/deep/c");
  }

  @Test
  void aFileThatChangesAfterTheQuestionStays() {
    openWith("a", "b");
    page.press("a");
    page.press("Rename");
    enter("b");
    page.awaitText("b will be replaced.");
    cluster.master().sendText("PUT", "/kv/" + folder + "a", "newer", ADMIN);
    page.press("Replace");
    page.awaitText("Others changed 1 object meanwhile");
    assertThat(stored()).containsExactly("a=newer", "b=b");
    browser.letPass(Duration.ofMinutes(2));
    assertThat(page.texts(".notice")).hasSize(1);
    browser.openNewWindow();
  }

  @Test
  void deletedFollowsAnUndo() {
    openWith("gone");
    page.press("gone");
    page.press("Delete");
    page.awaitText("Deleted 1 object");
    page.press("Deleted");
    page.awaitText(folder + "gone");
    page.press("Undo");
    page.awaitText("Restored 1 object.");
    await().untilAsserted(() -> assertThat(page.texts(".item")).doesNotContain(folder + "gone"));
  }
}
