package io.kittenfs.browser;

import io.kittenfs.access.http.GuardedRoutes;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** Each page and dialog of the console passes axe-core, and fits the screen. */
@NeedsChromium
class AccessibleConsoleIT {
  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.guarded();

  private final Chromium browser = SETUP.browser();
  private final ConsolePage page = new ConsolePage(SETUP);

  @ParameterizedTest
  @CsvSource({"375, dark", "1200, light"})
  void onThisScreen(int width, String scheme) {
    SmallCluster cluster = SETUP.cluster();
    String token = cluster.token();
    for (String name : List.of("a", "b", "folder/c", "long".repeat(100))) {
      cluster.put(scheme + "/" + name, "meow", GuardedRoutes.bearer(token));
    }
    page.logIn(token);
    browser.showOn(width, scheme);
    page.open("keys/" + scheme + "/");
    page.press("Show as grid");
    page.checkAccessible(".grid", width);
    page.press("Show as list");
    page.press("a");
    page.checkAccessible("dialog pre", width);
    page.press("Share");
    page.find("dialog[open] select").sendKeys("An hour");
    page.press("Create the link");
    page.checkAccessible(".qr", width);
    page.press("Close");
    page.press("Delete");
    page.awaitText("Deleted 1 object");
    page.press("Select b");
    page.checkAccessible("table", width);
    page.press("Move");
    page.checkAccessible(".picker button", width);
    Map.of(
            "buckets",
            "table",
            "keys/?find=c",
            "table",
            "deleted",
            "table",
            "overview",
            ".ranking",
            "workers",
            "table")
        .forEach((name, shown) -> {
          page.open(name);
          page.checkAccessible(shown, width);
        });
    String bucket = scheme + "-long".repeat(11);
    cluster
        .master()
        .send(
            "POST",
            "/kv:buckets/" + bucket + "?quota_bytes=0&quota_objects=1000000",
            GuardedRoutes.bearer(token));
    page.open("buckets");
    page.checkAccessible("td .badge", width);
    page.press("Settings of " + bucket);
    page.checkAccessible("dialog .badge", width);
    page.press("Change quota");
    page.checkAccessible("dialog form", width);
    page.find("dialog input").sendKeys(Keys.chord(Keys.CONTROL, "a"), "none", Keys.ENTER);
    page.awaitText("Changed the quota");
    page.press("New bucket");
    page.checkAccessible("dialog form", width);
    page.open("access");
    page.checkAccessible("table", width);
    page.press("New token");
    page.checkAccessible("dialog form", width);
    page.find("dialog input").sendKeys(scheme);
    page.confirmWith(GuardedRoutes.SECRET);
    page.checkAccessible("dialog .switch", width);
    page.press("Close");
    page.press("Log out");
    page.checkAccessible(".login", width);
    page.press("Use a token");
    page.find(".login input")
        .sendKeys(
            cluster
                .master()
                .sendText(
                    "POST",
                    "/tokens",
                    "{\"name\": \"a\", \"rights\": [\"write\"]}",
                    GuardedRoutes.bearer(token))
                .json()
                .path("token")
                .asText(),
            Keys.ENTER);
    page.checkAccessible(".page form", width);
    browser.get(page.origin() + "/ui/manual?page=s3.md");
    page.checkAccessible(".manual", width);
  }
}
