package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.http.access.GuardedRoutes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** The console has its own login, and makes tokens for other programs. */
@NeedsChromium
class LoginTest {
  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.guarded();

  private final SmallCluster cluster = SETUP.cluster();
  private final ConsolePage page = new ConsolePage(SETUP);

  @Test
  void aNewTokenStartsInItsFolderUntilItIsDeleted() {
    cluster.put("laptops/config", "meow", GuardedRoutes.bearer(GuardedRoutes.SECRET));
    page.logIn(GuardedRoutes.SECRET);
    page.press("Access");
    page.press("New token");
    page.type("laptop", Keys.TAB, "laptops", Keys.ENTER);
    page.awaitText("RESTIC_REPOSITORY=s3:" + page.origin() + "/laptops/");
    List<String> shown = page.texts("dialog pre");
    assertThat(shown.get(3)).contains("KEY_ID=" + shown.get(1), shown.get(2));

    page.logIn(shown.get(0));
    page.awaitNames("config");
    assertThat(page.texts("nav a")).containsExactly("Files", "Deleted", "Overview");
    String id =
        cluster
            .master()
            .send("GET", "/tokens", GuardedRoutes.bearer(GuardedRoutes.SECRET))
            .json()
            .valueStream()
            .filter(token -> token.path("name").asText().equals("laptop"))
            .findAny()
            .orElseThrow()
            .path("id")
            .asText();
    cluster.master().send("DELETE", "/tokens/" + id, GuardedRoutes.bearer(GuardedRoutes.SECRET));
    page.find(".login input").sendKeys(shown.get(0), Keys.ENTER);
    page.awaitText("That is not valid here.");
  }

  @Test
  void theSecretSharesAndPublishesAndLogsOut() {
    cluster.put("press/logo", "meow", GuardedRoutes.bearer(GuardedRoutes.SECRET));
    page.logIn(GuardedRoutes.SECRET);
    page.open("keys/press/");
    page.press("logo");
    page.press("Share");
    String link = page.find(".copyable pre").getDomProperty("textContent");
    assertThat(cluster.master().send("GET", link.substring(page.origin().length())).text())
        .isEqualTo("meow");
    assertThat(cluster.master().send("GET", "/kv/press/logo").header("WWW-Authenticate"))
        .startsWith("Basic ");

    page.open("keys/press/");
    page.press("Private");
    page.type(Keys.ARROW_DOWN);
    page.press("Save");
    await().until(() -> cluster.master().send("GET", "/kv/press/logo").status() == 200);
    page.press("Log out");
    page.find(".login");
    assertThat(page.browser().executeScript("return sessionStorage.length")).isEqualTo(0L);
  }
}
