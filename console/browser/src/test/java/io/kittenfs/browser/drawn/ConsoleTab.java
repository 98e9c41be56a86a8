package io.kittenfs.browser.drawn;

import static org.awaitility.Awaitility.await;

import com.google.common.base.Joiner;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.openqa.selenium.By;
import org.openqa.selenium.chrome.ChromeDriver;

/**
 * One of several tabs with the console. Each method returns when the page has finished its work, so
 * that a test can look at whatever it shows, without expecting a text.
 */
public final class ConsoleTab {
  /** Counts the requests whose answers are not yet read. */
  private static final String COUNT_REQUESTS =
      """
      const send = fetch;
      window.running = 0;
      window.fetch = (...request) => {
        running++;
        const answer = send(...request);
        answer.then(it => it.clone().arrayBuffer()).catch(() => {}).finally(() => running--);
        return answer;
      };
      """;

  /** A control stays busy until its action ends, even if it has left the page. */
  private static final String IS_CALM =
      """
      const isCalm = () => running === 0
          && !document.querySelector('[aria-busy=true], #tray progress')
          && !window.pressed?.closest('[aria-busy=true]');
      if (isCalm()) setTimeout(() => arguments[0](isCalm()), 20);
      else arguments[0](false);
      """;

  private static final String FRONT = "[...document.querySelectorAll('dialog[open]')].at(-1)";

  private static final Pattern OUTAGE = Pattern.compile("does not answer|may have been");

  private final ChromeDriver browser;
  private final String window;
  private int visits;

  /** Takes the present tab of a browser, in which a user has logged in. */
  public ConsoleTab(ChromeDriver browser) {
    this.browser = browser;
    window = browser.getWindowHandle();
    browser.executeScript(COUNT_REQUESTS);
  }

  void bringToFront() {
    browser.switchTo().window(window);
  }

  /** Closes all dialogs and messages, and reads a page anew, such as {@code keys} of a folder. */
  void open(String name, String path) {
    browser.executeScript(
        """
        for (const it of document.querySelectorAll('dialog')) it.close();
        for (const it of document.querySelectorAll('#tray button'))
          if ((it.ariaLabel ?? it.textContent) === 'Dismiss') it.click();
        """);
    awaitCalm();
    // The parameter makes the address a new one.
    browser.executeScript(
        "document.querySelector('h1')?.remove(); location.hash = arguments[0]",
        "#/%s/%s?visit=%d"
            .formatted(name, URLEncoder.encode(path, StandardCharsets.UTF_8), visits++));
    await("the page " + name).until(() -> !texts("h1").isEmpty());
    awaitCalm();
  }

  /** Opens the folder of some items, and selects them. */
  void select(List<String> items) {
    open("keys", Items.parentOf(items.getFirst()));
    items.forEach(item -> press("Select " + Items.nameOf(item)));
  }

  /** Opens the dialog of an object. */
  void openObject(String key) {
    open("keys", Items.parentOf(key));
    click(
        "[...document.querySelectorAll('button.item')].find(it =>"
            + " it.querySelector('span').textContent === arguments[0])",
        Items.nameOf(key));
  }

  /** Presses the control with this name: in the topmost dialog, or else on the page. */
  void press(String name) {
    pressIn("(" + FRONT + " ?? document.querySelector('main'))", name);
  }

  /** Presses a button of a message or of an upload. */
  void pressInTray(String name) {
    pressIn("document.querySelector('#tray')", name);
  }

  private void pressIn(String place, String name) {
    click(
        "[..."
            + place
            + ".querySelectorAll('a, button, input')].findLast(it =>"
            + " !it.disabled && (it.ariaLabel ?? it.textContent) === arguments[0])",
        name);
  }

  /** Presses the button of the topmost dialog that carries it out, after typing a required word. */
  void agree() {
    if (asksInTray()) {
      pressInTray("Replace");
      return;
    }
    browser.executeScript(
        "for (const it of "
            + FRONT
            + ".querySelectorAll('input[required][pattern]'))"
            + " it.value ||= it.pattern");
    click(FRONT + ".querySelector('form button:not([type=button])')", "the answer");
  }

  void cancel() {
    if (asksInTray()) {
      pressInTray("Dismiss");
    } else {
      press("Cancel");
    }
  }

  /** An upload asks in the tray before it replaces objects. */
  private boolean asksInTray() {
    return offers("Replace");
  }

  /** Whether a message or an upload has this button. */
  boolean offers(String name) {
    return texts("#tray button").contains(name);
  }

  private void click(String control, String name) {
    String script = "window.pressed = " + control + "; pressed?.click(); return Boolean(pressed)";
    if (!(boolean) browser.executeScript(script, name)) {
      throw new AssertionError(
          "The page has no control \"" + name + "\": " + text("document.body"));
    }
    awaitCalm();
  }

  /** Sets the first text field of the topmost dialog. */
  void fill(String text) {
    fill("", text);
  }

  /** Sets the text field of the topmost dialog whose label begins so. */
  void fill(String label, String text) {
    set("input:not([type=checkbox])", label, text);
  }

  /** Sets the first list of the topmost dialog to the option with this value. */
  void choose(String value) {
    set("select", "", value);
  }

  private void set(String selector, String label, String value) {
    browser.executeScript(
        """
        const [selector, label, value] = arguments;
        const field = [...%s.querySelectorAll(selector)]
            .find(it => it.closest('label').textContent.startsWith(label));
        field.value = value;
        for (const kind of ['input', 'change']) field.dispatchEvent(new Event(kind, {bubbles: true}));
        """
            .formatted(FRONT),
        selector,
        label,
        value);
    awaitCalm();
  }

  /** Chooses files for an upload to the open folder. */
  void upload(List<Path> files) {
    browser.findElement(By.id("files")).sendKeys(Joiner.on('\n').join(files));
    awaitCalm();
  }

  /** The text of the question that waits for an answer; empty if there is none. */
  String question() {
    return asksInTray() ? tray() : text(FRONT + "?.querySelector('form')?.closest('dialog')");
  }

  /** The error that the topmost dialog shows; empty if there is none. */
  String error() {
    return text(FRONT + "?.querySelector('[role=alert]:not(:empty)')");
  }

  /** The text of all messages and uploads. */
  String tray() {
    return text("document.querySelector('#tray')");
  }

  /** Whether a message or an upload reports a failure. */
  boolean showsTrouble() {
    return !texts("#tray .bad").isEmpty();
  }

  boolean reportsOutage() {
    return OUTAGE.matcher(question() + tray()).find();
  }

  /** The texts of all elements that match. */
  List<String> texts(String selector) {
    String script = "return [...document.querySelectorAll(arguments[0])].map(it => it.textContent)";
    return ((List<?>) browser.executeScript(script, selector))
        .stream().map(String::valueOf).toList();
  }

  private String text(String element) {
    return (String) browser.executeScript("return " + element + "?.innerText ?? ''");
  }

  private void awaitCalm() {
    await("the end of the page's work").until(() -> (boolean) browser.executeAsyncScript(IS_CALM));
  }
}
