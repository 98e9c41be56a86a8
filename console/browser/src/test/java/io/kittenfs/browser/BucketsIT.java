package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Empty buckets and folders exist, also for S3, and one page has their settings. */
@NeedsChromium
class BucketsIT extends WithAndWithoutSecret {

  @Test
  void anEmptyBucket() {
    page.open("buckets");
    page.awaitText(page.origin());
    page.press("New bucket");
    enter("fresh");
    page.press("fresh");
    page.awaitText("This folder is empty");
    assertThat(get("/kv/.s3/buckets/fresh").status()).isEqualTo(200);
    page.open("keys/");
    page.press("Select fresh");
    assertThat(page.texts(".item")).doesNotContain(".s3");
    page.press("Rename");
    enter("renamed");
    page.awaitText("Moved 1 folder.");
    page.press("Select renamed");
    page.press("Delete");
    page.awaitText("Delete 1 empty bucket");
    page.press("Delete");
    page.awaitText("Deleted 1 empty bucket.");
    assertThat(get("/kv?prefix=.s3/buckets/").json().path("keys")).isEmpty();
  }

  @Test
  void anEmptyFolder() {
    openWith("a");
    page.press("New folder");
    enter("empty");
    page.awaitText("This folder is empty");
    browser.navigate().back();
    page.awaitNames("empty", "a");
  }

  @Test
  void rulesAndPublicFolders() {
    String settings =
        """
        {"public_folders": {"read": ["site/css/"], "list": []},
         "lifecycle_rules": [{"id": "a", "prefix": "logs/tmp/", "days": 7, "enabled": true, "in_filter": true}]}
        """;
    assertThat(
            cluster
                .master()
                .sendText("POST", "/settings:restore?force=true", settings, ADMIN)
                .status())
        .isEqualTo(200);
    page.open("buckets");
    page.awaitText("logs/tmp/: deleted after 7 days");
    page.awaitText(hasSecret ? "site/css/" : "Any access key");
    page.press("Set rules with an S3 program.");
    page.find(".manual #lifecycle-rules");
  }
}
