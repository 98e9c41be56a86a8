package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** Values with all kinds of keys can be reached by clicking links, and links lead back up. */
@NeedsChromium
class EveryKeyByClickingIT {
  private static final By NAMES = By.cssSelector("td a");
  private static final By LEVEL_ABOVE = By.cssSelector("h1 a:last-of-type");
  private static final String ROOT = "All keys";

  private static final List<String> KEYS =
      List.of(
          "plain",
          "photos/2026/cat.jpg",
          " ",
          "\u200B",
          "two  spaces, a\ttab and a\nline ",
          "100% a+b&c=d;e#tag?why\\%2F%2e%2e",
          "Übergröße \uD83D\uDC08\u200D\u2B1B 猫 \u202Eleft",
          "\"'<img src=x onerror=document.title='executed'>",
          "<script>document.title='executed'</script>",
          "javascript:document.title='executed'",
          "//example.org/x",
          "..",
          "dots/..",
          "dots/../up",
          "dots/./here",
          "x".repeat(1024));

  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.open();

  /** Without the keys of other tests. */
  @AutoClose private SmallCluster cluster;

  @TempDir private Path directory;
  private Chromium browser;
  private final List<String> opened = new ArrayList<>();

  @Test
  void opensWhatTheLinkNames() {
    cluster = new SmallCluster(directory);
    KEYS.forEach(key -> cluster.put(key, encoded(key)));
    browser = SETUP.browser();
    browser.get("http://127.0.0.1:" + cluster.worker().port() + "/kv");

    walk("");

    assertThat(opened)
        .containsExactlyInAnyOrderElementsOf(KEYS.stream().map(k -> encoded(k)).toList());
  }

  /** Visits the level that is shown, and all below it. */
  private void walk(String prefix) {
    assertThat(browser.getTitle()).isEqualTo(prefix.isEmpty() ? ROOT : shown(prefix));
    assertThat(text(browser.findElement(By.tagName("h1"))))
        .isEqualTo(prefix.isEmpty() ? ROOT : ROOT + " / " + prefix);
    int names = browser.findElements(NAMES).size();
    for (int i = 0; i < names; i++) {
      WebElement link = browser.findElements(NAMES).get(i);
      String key = prefix + text(link);
      link.click();
      if (browser.findElements(By.tagName("h1")).isEmpty()) {
        String value = browser.findElement(By.tagName("body")).getText();
        assertThat(value).isEqualTo(encoded(key));
        opened.add(value);
        browser.navigate().back();
      } else {
        walk(key);
        browser.findElement(LEVEL_ABOVE).click();
      }
    }
  }

  /** The text of an element, with all spaces. */
  private static String text(WebElement element) {
    return element.getDomProperty("textContent");
  }

  /** The text as a page title shows it: with single spaces, and none at the ends. */
  private static String shown(String title) {
    return title.replaceAll("[ \t\n]+", " ").strip();
  }

  private static String encoded(String key) {
    return URLEncoder.encode(key, StandardCharsets.UTF_8);
  }
}
