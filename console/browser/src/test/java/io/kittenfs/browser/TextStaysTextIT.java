package io.kittenfs.browser;

import static io.kittenfs.access.http.GuardedRoutes.bearer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.xml.XmlEscapers;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.wire.WireJson;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;

/** What users store or name never becomes a part of the console's pages. */
@NeedsChromium
class TextStaysTextIT {
  private static final String FOLDER = "</h1><b>folder</b>/";

  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\u202E]");

  private static final List<String> TEXTS =
      List.of(
          "<img src=x onerror=\"document.title='executed'\">",
          "<script>document.title='executed'",
          "\u0001\u0007\u001B[31m a\ttab, a\nline \u202E and backwards",
          "javascript:document.title='executed'");

  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.guarded();

  private static SmallCluster cluster;
  private static Chromium browser;
  private static ConsolePage page;

  @BeforeAll
  static void start() {
    cluster = SETUP.cluster();
    browser = SETUP.browser();
    String token = cluster.token();
    for (String text : TEXTS) {
      cluster.put(FOLDER + text, text, bearer(token));
    }
    assertThat(
            cluster
                .master()
                .sendText(
                    "POST",
                    "/tokens",
                    "{\"name\":\"x\",\"rights\":[\"read\"],\"prefixes\":[\"<b>prefix</b>/\"]}",
                    bearer(token))
                .status())
        .isEqualTo(201);
    page = new ConsolePage(SETUP);
    page.logIn(token);
  }

  private static void assertHarmless() {
    assertThat(browser.getTitle()).isEqualTo("KittenFS");
    assertThat(browser.findElements(By.cssSelector("[onerror], body script, b"))).isEmpty();
  }

  /** A name as the pages show it: control characters could make it look like another. */
  private static String shown(String name) {
    return INVISIBLE
        .matcher(name)
        .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
  }

  @Test
  void inTheListAndTheDialogsOfKeys() {
    page.open("keys/" + URLEncoder.encode(FOLDER, StandardCharsets.UTF_8));
    page.find("td button");
    List<String> names = page.texts("td button");
    assertThat(names)
        .containsExactlyInAnyOrderElementsOf(TEXTS.stream().map(it -> shown(it)).toList());
    for (int row = 1; row <= names.size(); row++) {
      // In one step, because the list may be drawn again.
      browser.executeScript(
          "document.querySelector(arguments[0]).click()", "tbody tr:nth-child(" + row + ") button");
      assertThat(shown(page.find("dialog[open] pre").getDomProperty("textContent")))
          .isEqualTo(names.get(row - 1));
      assertThat(page.texts("dialog[open] h2")).containsExactly(names.get(row - 1));
      page.press("Share");
      page.find("dialog[open] select").sendKeys("An hour");
      page.press("Create the link");
      page.find("dialog[open] + dialog[open] pre");
      assertHarmless();
      page.press("Close");
      page.press("Close");
      // Closing goes back in the history, which would close a dialog that opens meanwhile.
      await().until(() -> !browser.getCurrentUrl().contains("open="));
    }
  }

  @Test
  void inTheSettingsOfABucket() {
    String tag = TEXTS.get(0);
    String token = cluster.token();
    cluster.master().send("PUT", "/kv:public?prefix=texts/%3Cb%3E%E2%80%AE/", bearer(token));
    String escaped = XmlEscapers.xmlContentEscaper().escape(tag);
    new S3Urls(cluster, token)
        .set(
            "texts",
            "tagging",
            "<Tagging><TagSet><Tag><Key>%1$s</Key><Value>%1$s</Value></Tag></TagSet></Tagging>"
                .formatted(escaped));
    page.open("buckets");
    page.press("Settings of texts");
    page.find("dialog li");
    assertThat(page.texts("dialog li"))
        .containsExactly(shown("Read texts/<b>\u202E/"), tag + "=" + tag);
    assertHarmless();
  }

  @Test
  void onTheOtherPages() {
    Map.of("keys/", "table", "overview", ".ranking", "workers", "table")
        .forEach((name, shown) -> {
          page.open(name);
          page.find(shown);
          assertHarmless();
        });
    page.open("access");
    page.awaitText("<b>prefix</b>");
    assertHarmless();
    cluster
        .master()
        .sendText(
            "POST",
            "/tokens/links",
            WireJson.text(Map.of("key", FOLDER, "method", "ZIP", "ttl", "1h")),
            bearer(GuardedRoutes.SECRET));
    page.open("links");
    page.awaitText(FOLDER);
    assertHarmless();
  }
}
