package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.access.http.GuardedRoutes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WindowType;

/** The console has its own login, and makes tokens for other programs. */
@NeedsChromium
class LoginIT {
  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.guarded();

  private final SmallCluster cluster = SETUP.cluster();
  private final ConsolePage page = new ConsolePage(SETUP);

  @Test
  void aNewTokenStartsInItsFolderUntilItIsDeleted() {
    cluster.put("laptops/config", "meow", GuardedRoutes.bearer(GuardedRoutes.SECRET));
    page.logIn(GuardedRoutes.SECRET);
    page.press("Access");
    page.press("New token");
    page.type("laptop", Keys.TAB, "laptops");
    page.confirmWith(GuardedRoutes.SECRET);
    page.awaitText("RESTIC_REPOSITORY=s3:" + page.origin() + "/laptops/");
    List<String> shown = page.texts("dialog pre");
    assertThat(shown.get(3)).contains("KEY_ID=" + shown.get(1), shown.get(2));

    page.logIn(shown.get(0));
    page.awaitNames("config");
    assertThat(page.texts("nav a")).containsExactly("Objects", "Deleted", "Links", "Buckets");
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
    page.press("Use a token");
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
    assertThat(page.texts("dialog option:checked")).containsExactly("Seven days");
    page.confirmWith(GuardedRoutes.SECRET);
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
    String login =
        "Authorization: "
            + page.browser()
                .executeScript(
                    "return Object.values(sessionStorage).find(it => it.startsWith('Bearer'))");
    assertThat(cluster.master().send("GET", "/whoami", login).status()).isEqualTo(200);
    page.press("Log out");
    page.find(".login");
    assertThat(page.browser().executeScript("return sessionStorage.length")).isEqualTo(0L);
    await().until(() -> cluster.master().send("GET", "/whoami", login).status() == 401);
  }

  private JsonNode token(String name, String rest) {
    return cluster
        .master()
        .sendText(
            "POST",
            "/tokens",
            "{\"name\": \"" + name + "\", " + rest + "}",
            GuardedRoutes.bearer(GuardedRoutes.SECRET))
        .json();
  }

  @Test
  void s3KeysLogInAndANewTabNeedsNoLogin() {
    JsonNode token = token("twin", "\"rights\": [\"admin\"]");
    String accessKey = token.path("access_key").asText();
    page.logIn(accessKey, token.path("secret_key").asText());
    String first = page.browser().getWindowHandle();
    page.browser().switchTo().newWindow(WindowType.TAB);
    page.open("access");
    page.awaitText(accessKey);
    page.press("New token");
    page.type("twin");
    page.confirmWith(token.path("secret_key").asText());
    page.awaitText("A token has this name already.");
    page.press("Cancel");
    page.press("Delete twin");
    page.awaitText("You are logged in with this token.");
    page.press("Cancel");
    page.press("Log out");
    page.browser().switchTo().window(first);
    page.find(".login");
  }

  @Test
  void aTokenThatOnlyWritesGetsAPageToDropFilesOn(@TempDir Path directory) throws IOException {
    page.logIn(
        token("sender", "\"rights\": [\"write\"], \"prefixes\": [\"sent/\"]")
            .path("token")
            .asText());
    page.find("#files")
        .sendKeys(Files.write(directory.resolve("scan"), new byte[100_000]).toString());
    page.awaitText("Stored 1 object.");
    assertThat(
            cluster
                .master()
                .send("GET", "/kv/sent/scan", GuardedRoutes.bearer(GuardedRoutes.SECRET))
                .body())
        .hasSize(100_000);
  }

  @Test
  void aUserChangesAPasswordThatTheConsoleDoesNotKeep() {
    page.logIn(GuardedRoutes.SECRET);
    page.press("Access");
    page.press("Add a user");
    page.type("relative", Keys.TAB, "first-password");
    page.confirmWith(GuardedRoutes.SECRET);
    page.find("[aria-label='Manage relative']");

    page.logIn("relative", "first-password");
    assertThat(page.browser().executeScript("return Object.values(sessionStorage).join()"))
        .asString()
        .matches("Bearer kfss_[\\w-]+:[0-9a-f]{64}");
    page.press("Change password");
    page.type("second-password");
    page.confirmWith("first-password");
    page.find(".login");
    page.logIn("relative", "second-password");

    page.press("My keys");
    page.press("New key");
    page.type("phone");
    page.confirmWith("second-password");
    page.awaitText("Token relative/phone");
    String key = GuardedRoutes.bearer(page.texts(".facts pre").get(0));
    assertThat(
            Stream.of(key, GuardedRoutes.bearer("relative:second-password"))
                .map(it -> SETUP.cluster().master().send("GET", "/whoami", it).status()))
        .containsExactly(200, 200);
    page.open("my-keys");
    page.checkAccessible("table", 1200);
    page.press("Delete relative/phone");
    page.confirmWith("second-password");
    page.awaitText("No keys yet");
  }
}
