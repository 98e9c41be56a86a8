package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.results.Results;
import com.deque.html.axecore.selenium.AxeBuilder;
import io.kittenfs.http.access.GuardedRoutes;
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

  private void check(String shown, long width) {
    page.find(shown);
    Results results = new AxeBuilder().analyze(browser);
    assertThat(results.getPasses()).isNotEmpty();
    assertThat(results.getViolations())
        .as(shown)
        .map(rule -> rule.getId() + ": " + rule.getNodes().get(0).getHtml())
        .isEmpty();
    assertThat((long) browser.executeScript("return document.documentElement.scrollWidth"))
        .as(shown)
        .isLessThanOrEqualTo(width);
  }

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
    check(".grid", width);
    page.press("Show as list");
    page.press("a");
    check("dialog pre", width);
    page.press("Share");
    check(".qr", width);
    page.press("Close");
    page.press("Delete");
    page.awaitText("Deleted 1 file.");
    page.press("Select b");
    check("table", width);
    page.press("Move");
    check(".picker button", width);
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
        .forEach(
            (name, shown) -> {
              page.open(name);
              check(shown, width);
            });
    String bucket = scheme + "-long".repeat(11);
    cluster
        .master()
        .send(
            "POST",
            "/kv:buckets/" + bucket + "?quota_bytes=0&quota_objects=1000000",
            GuardedRoutes.bearer(token));
    page.open("buckets");
    check("td .badge", width);
    page.press("Settings of " + bucket);
    check("dialog .badge", width);
    page.press("Change quota");
    check("dialog form", width);
    page.find("dialog input").sendKeys(Keys.chord(Keys.CONTROL, "a"), "none", Keys.ENTER);
    page.awaitText("Changed the quota");
    page.press("New bucket");
    check("dialog form", width);
    page.open("access");
    check("table", width);
    page.press("New token");
    check("dialog form", width);
    page.find("dialog input").sendKeys(scheme);
    page.confirmWith(GuardedRoutes.SECRET);
    check("dialog .switch", width);
    page.press("Close");
    page.press("Log out");
    check(".login", width);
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
    check(".empty", width);
    browser.get(page.origin() + "/ui/manual?page=s3.md");
    check(".manual", width);
  }
}
