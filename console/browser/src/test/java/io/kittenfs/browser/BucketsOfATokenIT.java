package io.kittenfs.browser;

import static io.kittenfs.browser.WithAndWithoutSecret.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.Credential.Right;
import io.kittenfs.access.http.GuardedRoutes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** The page of buckets shows a token only its own, and offers only what it may do. */
@NeedsChromium
class BucketsOfATokenIT {
  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.guarded();

  @Test
  void aTokenIsOfferedWhatItMayDo() {
    SmallCluster cluster = SETUP.cluster();
    ConsolePage page = new ConsolePage(SETUP);
    for (String bucket : List.of("own-limited?quota_bytes=1000", "own-plain")) {
      assertThat(cluster.master().send("POST", "/kv:buckets/" + bucket, ADMIN).status())
          .isEqualTo(201);
    }
    cluster.put("parted/mine/a", "meow", ADMIN);
    page.logIn(
        GuardedRoutes.storeEarlierToken(
            cluster.master(), List.of(Right.READ, Right.WRITE), List.of("own-", "parted/mine/")));
    page.open("buckets");
    page.awaitNames("own-limited", "own-plain", "parted");
    page.awaitBucket("parted", "–", "–", "–");
    assertThat(page.texts("td button")).hasSize(2);
    page.press("Settings of own-limited");
    page.find("dialog dd");
    assertThat(page.texts("dialog button")).doesNotContain("Change quota", "Delete");
    page.press("Close");
    page.press("Settings of own-plain");
    page.press("Delete");
    page.awaitText("All its settings and shared links are removed");
    page.press("Delete");
    page.awaitNames("own-limited", "parted");
    page.press("New bucket");
    assertThat(page.texts("dialog label > span")).containsExactly("Name");
    page.awaitText("Your rights allow only: own-…");
    page.find("dialog[open] input").sendKeys("own-new", Keys.ENTER);
    page.awaitNames("own-limited", "own-new", "parted");

    page.logIn(cluster.token(List.of("read"), List.of("own-new/")));
    page.open("buckets");
    page.press("Settings of own-new");
    page.find("dialog dd");
    assertThat(page.texts("button")).doesNotContain("New bucket", "Change quota", "Delete");
  }
}
