package io.kittenfs.browser;

import static io.kittenfs.access.http.GuardedRoutes.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;

/**
 * A stored page has working links but cannot change anything, even if the reader's browser knows a
 * token with all rights.
 */
@NeedsChromium
class StoredPagesIT {
  private static final String PAGE =
      """
      <title>stored</title>
      <script>fetch('/close', {method: 'POST'}); document.title = 'script'</script>
      <img src="/close">
      <form action="/close" method="post"><button id="form">send</button></form>
      <a id="link" href="second.html" ping="/close">go on</a>
      <a id="tab" href="second.html" target="_blank">in a new tab</a>
      """;

  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.guarded();

  @Test
  void linksWorkAndNothingIsChanged() {
    SmallCluster cluster = SETUP.cluster();
    Chromium browser = SETUP.browser();
    String token = cluster.token();
    String admin = bearer(token);
    cluster.worker().sendText("PUT", "/kv/site/first.html", PAGE, admin);
    cluster.worker().sendText("PUT", "/kv/site/second.html", "<title>second</title>", admin);
    cluster.worker().sendText("PUT", "/put/site", "kept", admin);

    String first = "localhost:" + cluster.worker().port() + "/kv/site/first.html";
    browser.get("http://me:" + token + "@" + first);
    assertThat(browser.getTitle()).isEqualTo("stored");
    browser.findElement(By.id("form")).click();
    browser.findElement(By.id("tab")).click();
    assertThat(browser.getWindowHandles()).hasSize(2);
    browser.findElement(By.id("link")).click();
    assertThat(browser.getTitle()).isEqualTo("second");
    // After the page's own requests, so that they have arrived, too.
    browser.get("http://" + first);

    for (String key : List.of("/get/site", "/kv/site/first.html")) {
      assertThat(cluster.worker().send("GET", key, admin).status()).isEqualTo(200);
    }
  }
}
