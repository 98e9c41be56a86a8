package io.kittenfs.browser;

import static io.kittenfs.access.http.GuardedRoutes.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;

/** In a cluster with a secret, a browser asks its user once for a token, as the password. */
@NeedsChromium
class PasswordIT {
  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.guarded();

  @Test
  void opensThePagesOfBothNodes() {
    SmallCluster cluster = SETUP.cluster();
    Chromium browser = SETUP.browser();
    String token = cluster.token();
    cluster.put("photos/cat", "a cat", bearer(token));
    for (int port : new int[] {cluster.master().port(), cluster.worker().port()}) {
      // Other tests give the browser a password for localhost.
      String node = "127.0.0.1:" + port;

      browser.get("http://" + node + "/kv/");
      assertThat(browser.findElements(By.tagName("table"))).isEmpty();

      browser.get("http://me:" + token + "@" + node + "/kv/");
      browser.findElement(By.linkText("photos/")).click();
      browser.findElement(By.linkText("cat")).click();
      assertThat(browser.findElement(By.tagName("body")).getText()).isEqualTo("a cat");
    }
  }
}
