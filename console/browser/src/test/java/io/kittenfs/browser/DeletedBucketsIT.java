package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** However a bucket ends in the console, its settings end with it, or the user is told. */
@NeedsChromium
class DeletedBucketsIT extends WithAndWithoutSecret {
  private static final String WARNING =
      "The settings of a bucket, such as public access and quota, are removed. Undo brings back only the objects.";

  /** Gives a bucket settings and files, without creating it. */
  private void fill(String bucket, String... files) {
    s3.set(
        bucket,
        "lifecycle",
        "<LifecycleConfiguration><Rule><Status>Enabled</Status><Filter/>"
            + "<Expiration><Days>7</Days></Expiration></Rule></LifecycleConfiguration>");
    change("PUT", "/kv:buckets/" + bucket + "/quota?quota_bytes=1000");
    if (hasSecret) {
      change("PUT", "/kv:public?prefix=" + bucket + "/");
    }
    for (String file : files) {
      cluster.put(bucket + "/" + file, file, ADMIN);
    }
  }

  private void start(String action, String bucket) {
    page.open("keys/");
    page.press("Select " + bucket);
    page.press(action);
    if (action.equals("Delete")) {
      page.awaitText(WARNING);
    }
  }

  private void assertGone(String bucket) {
    assertThat(get("/kv:buckets/" + bucket).status()).as(bucket).isEqualTo(404);
  }

  private void assertOnlyFiles(String bucket, int count) {
    assertThat(get("/kv:buckets/" + bucket).json().at("/usage/objects").asInt()).isEqualTo(count);
    assertThat(get("/kv:buckets/" + bucket).json().path("settings")).isEmpty();
  }

  private void assertHasSettings(String bucket) {
    assertThat(get("/kv:buckets/" + bucket).json().path("settings")).isNotEmpty();
  }

  @Test
  void deletedUnderFilesAndCreatedAnew() {
    fill("media", "a");
    start("Delete", "media");
    page.press("Delete");
    page.awaitText("Deleted 1 object.");
    assertGone("media");
    page.press("Buckets");
    page.press("New bucket");
    enter("media");
    page.awaitText("Created the bucket media.");
    cluster.put("media/new", "private", ADMIN);
    assertThat(cluster.master().send("GET", "/kv/media/new").status())
        .isEqualTo(hasSecret ? 401 : 200);
    page.press("Undo");
    page.awaitText("Restored 1 object.");
    assertOnlyFiles("media", 2);
  }

  @Test
  void renamedAndBack() {
    change("POST", "/kv:buckets/before");
    fill("before", "a");
    String settings = get("/kv:buckets/before").json().path("settings").toString();
    start("Rename", "before");
    enter("after");
    page.awaitText("The new bucket after will get the settings of before");
    page.find("dialog[open] button.danger").click();
    page.awaitText("Moved 1 object.");
    assertGone("before");
    assertThat(get("/kv:buckets/after").json().path("settings").toString())
        .isEqualTo(settings.replace("before/", "after/"));
    page.press("Undo");
    page.awaitText("Moved 1 object back.");
    assertGone("after");
    assertThat(get("/kv:buckets/before").json().path("settings").toString()).isEqualTo(settings);
  }

  @Test
  void movedIntoAFolder() {
    fill("moving", "a", "b");
    cluster.put(folder + "moving/b", "in the way", ADMIN);
    start("Move", "moving");
    enter(folder);
    page.awaitText("The bucket moving will be deleted. Its settings");
    assertHasSettings("moving");
    page.press("Replace");
    page.awaitText("Moved 2 objects.");
    assertGone("moving");
  }

  @Test
  void oneThatHasOnlySettingsIsNoNewFolder() {
    fill("hollow");
    page.open("keys/");
    page.press("New folder");
    enter("hollow");
    page.awaitText("The bucket hollow exists already.");
    start("Delete", "hollow");
    page.press("Delete");
    page.awaitText("Deleted 1 empty bucket.");
    assertThat(page.texts(".notice button")).doesNotContain("Undo");
    assertGone("hollow");
  }

  @Test
  void underBucketsOnlyWhileItIsEmpty() {
    fill("raced");
    page.open("buckets");
    page.press("Settings of raced");
    page.press("Delete");
    page.awaitText("All its settings and shared links are removed");
    cluster.put("raced/late", "meow", ADMIN);
    page.press("Delete");
    page.awaitText("The bucket has objects.");
    assertHasSettings("raced");
    change("DELETE", "/kv/raced/late");
    page.press("Delete");
    page.awaitText("Deleted the bucket raced.");
    assertGone("raced");
  }

  @Test
  void aWriterRemovesTheSettingsOfAnOpenStoreOrIsTold() {
    if (hasSecret) {
      page.logIn(cluster.token(List.of("read", "write"), List.of()));
    }
    String trouble =
        "The bucket %s still exists, with its settings. This bucket has settings, and removing them needs the admin right. %s";
    fill("staying", "a");
    start("Delete", "staying");
    page.press("Delete");
    if (!hasSecret) {
      page.awaitText("Deleted 1 object.");
      assertGone("staying");
      return;
    }
    page.awaitText(trouble.formatted("staying", "Deleted 1 object."));
    fill("remaining", "a");
    start("Rename", "remaining");
    enter("elsewhere");
    page.awaitText("needs the admin right. Nothing was changed.");
    assertGone("elsewhere");
    assertHasSettings("remaining");

    start("Delete", "staying");
    page.press("Delete");
    page.awaitText(trouble.formatted("staying", "").strip());
    browser.letPass(Duration.ofMinutes(2));
    assertThat(page.texts(".notice p")).containsExactly(trouble.formatted("staying", ""));
    assertHasSettings("staying");
    browser.openNewWindow();
  }
}
