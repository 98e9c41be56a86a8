package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.deque.html.axecore.results.Results;
import com.deque.html.axecore.selenium.AxeBuilder;
import java.util.List;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/** The console as its user sees it. */
record ConsolePage(Chromium browser, String origin) {
  ConsolePage(SharedSetup setup) {
    this(setup.browser(), "http://" + Chromium.HOST_NAME + ":" + setup.cluster().master().port());
  }

  /** Loads a page anew. */
  void open(String page) {
    browser.get("about:blank");
    browser.get(origin + "/ui/#/" + page);
    find("h1");
  }

  /** Logs in, in a new window, with the keyboard. */
  void logIn(String token) {
    browser.openNewWindow();
    logInHere(token);
  }

  /** The same in the present window. */
  void logInHere(String token) {
    browser.get(origin);
    press("Use a token");
    type(token, Keys.ENTER);
    find("nav");
  }

  /** The same for a person. */
  void logIn(String name, String password) {
    browser.openNewWindow();
    browser.get(origin);
    find(".login");
    type(name, Keys.TAB, password, Keys.ENTER);
    find("nav");
  }

  /** Waits for an element. Then the page must pass axe-core, and fit the screen. */
  void checkAccessible(String shown, long width) {
    find(shown);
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

  WebElement find(String selector) {
    return find(By.cssSelector(selector));
  }

  private WebElement find(By place) {
    return await(place.toString())
        .until(() -> browser.findElements(place), found -> !found.isEmpty())
        .get(0);
  }

  /**
   * Moves to the control with this name by the tab key, in the topmost dialog if there is one, and
   * presses it.
   */
  void press(String name) {
    find(
        By.xpath(
            ("(//dialog[@open][last()] | //body[not(dialog[@open])])//*[self::a or self::button or self::input]"
                    + "[not(@disabled)][normalize-space()='%1$s' or @aria-label='%1$s']")
                .formatted(name)));
    for (int tabs = 0;
        !name.equals(
            browser.executeScript(
                "const it = document.activeElement; return it.ariaLabel ?? it.textContent"));
        tabs++) {
      assertThat(tabs).as("tabs to " + name).isLessThan(300);
      type(Keys.TAB);
    }
    type(name.startsWith("Select ") ? Keys.SPACE : Keys.ENTER);
  }

  void type(CharSequence... keys) {
    new Actions(browser).sendKeys(keys).perform();
  }

  void awaitText(String text) {
    await().untilAsserted(() -> assertThat(find("body").getText()).contains(text));
  }

  /** The texts of all elements that match. */
  List<String> texts(String selector) {
    List<?> found =
        (List<?>)
            browser.executeScript(
                "return [...document.querySelectorAll(arguments[0])].map(it => it.textContent)",
                selector);
    return found.stream().map(String::valueOf).toList();
  }

  /** Waits for the cells of a bucket's row: its objects, size and quota. */
  void awaitBucket(String name, String... cells) {
    String selector = "tr:has(a[href$='/" + name + "%2F']) > td:not(.name, .actions)";
    await().untilAsserted(() -> assertThat(texts(selector)).containsExactly(cells));
  }

  /** The URLs of the first 250 requests of the page that have ended. */
  List<String> requests() {
    List<?> found =
        (List<?>)
            browser.executeScript(
                "return performance.getEntriesByType('resource').map(it => it.name)");
    return found.stream().map(String::valueOf).toList();
  }

  /** Replaces the text of the dialog's field with this label. */
  void fill(String label, String text) {
    find(By.xpath("//dialog[@open]//label[span='" + label + "']/input"))
        .sendKeys(Keys.chord(Keys.CONTROL, "a"), Keys.DELETE, text);
  }

  void awaitNames(String... names) {
    await()
        .untilAsserted(
            () -> assertThat(texts(".item > span:first-of-type")).containsExactly(names));
  }

  /** Sends a form that needs more than the session. */
  void confirmWith(String password) {
    fill("Your password or token", password + Keys.ENTER);
  }
}
