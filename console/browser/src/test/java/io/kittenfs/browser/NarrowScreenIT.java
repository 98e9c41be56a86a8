package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Splitter;
import io.kittenfs.model.cluster.ProblemType;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;

/**
 * Every page fits a screen of 320 pixels in each state of health, and so do the dialogs. Some
 * pictures of both themes are kept in {@code target/screens}.
 */
@NeedsChromium
class NarrowScreenIT extends OwnStore {
  private static final int WIDTH = 320;
  private static final String PASSWORD = "a long password";
  private static final String LONG_NAME = "Minutes-of-the-general-meeting-".repeat(3) + ".txt";

  /** Returns what reaches beyond the screen, or beyond the box that clips it. */
  private static final String OVERFLOWS =
      """
      const width = arguments[0];
      const beyond = [...document.querySelectorAll('a, button, input, select, .badge, h1, h2, p, time')].filter(it => {
        const {left, right} = it.getBoundingClientRect();
        return it.checkVisibility() && (left < -0.5 || right > width + 0.5);
      });
      const clipped = [...document.querySelectorAll('html, nav, nav a, dialog, #tray, .card')]
        .filter(it => it.scrollWidth > Math.min(width, it.clientWidth + 1));
      return [...beyond, ...clipped].map(it => it.tagName + ' ' + it.textContent.slice(0, 60));
      """;

  /** Adds a problem to the store's status, or withholds the status. */
  private static final String SET_HEALTH =
      """
      const [type, planned] = arguments;
      const send = fetch;
      window.fetch = async (target, options) => {
        const answer = await send(target, options);
        if (new URL(answer.url).pathname !== '/') return answer;
        if (!type) throw new TypeError();
        const status = await answer.json();
        const text = 'The disk at /var/lib/private/kittenfs-second-disk/worker has had this problem since 2026-03-01T12:00:00Z.';
        status.problems.push({type, planned, text, remedy: 'Run `kittenfs replace-disk /var/lib/private/kittenfs-second-disk`.'});
        return Response.json(status);
      };
      """;

  private static String userId;
  private static Instant whenEmpty;

  private final List<String> overflows = new ArrayList<>();

  @BeforeAll
  static void fill() throws IOException {
    Map<String, Object> user =
        Map.of(
            "name",
            "administrator",
            "access_key",
            "administrator",
            "password",
            PASSWORD,
            "rights",
            List.of("admin"));
    userId = send("POST", "/tokens", WireJson.text(user)).json().required("id").asText();
    send("POST", "/kv:buckets/family?versioning=enabled&lock_days=1&quota_bytes=100000000", "");
    send("POST", "/kv:buckets/website?quota_bytes=100000000", "");
    send("PUT", "/kv:public?prefix=website/", "");
    whenEmpty = Instant.now();
    for (String name : List.of("docs/a", "docs/b", "old/a", "old/b", LONG_NAME, LONG_NAME)) {
      send("PUT", "/kv/family/" + name, "Flour, milk, eggs");
    }
    send("DELETE", "/kv?prefix=family/old/", "");
    store
        .master()
        .sendBody(
            "PUT", "/kv/family/beach.jpg", Photos.jpeg(1200, 900), WithAndWithoutSecret.ADMIN);
    send(
        "POST",
        "/tokens/links",
        WireJson.text(Map.of("key", "family/" + LONG_NAME, "method", "GET", "ttl", "1d")));
  }

  @BeforeEach
  void logIn() {
    page.logIn("administrator", PASSWORD);
    page.browser().showOn(WIDTH, "light");
  }

  @AfterEach
  void nothingHasOverflowed() {
    assertThat(overflows).isEmpty();
  }

  private void look(String name) throws IOException {
    for (String scheme : List.of("dark", "light")) {
      page.browser().showOn(WIDTH, scheme);
      Files.write(
          Files.createDirectories(Path.of("target/screens"))
              .resolve("%s-%d-%s.png".formatted(name.replaceAll("\\W+", "-"), WIDTH, scheme)),
          page.browser().getScreenshotAs(OutputType.BYTES));
    }
    measure(name);
  }

  private void measure(String name) {
    ((List<?>) page.browser().executeScript(OVERFLOWS, WIDTH))
        .forEach(found -> overflows.add(name + ": " + found));
  }

  /** Goes to a page without loading the console anew. */
  private static void visit(String address, String shown) {
    page.browser()
        .executeScript(
            "document.querySelector('main').replaceChildren(); location.hash = arguments[0]",
            "#/" + address);
    page.find(shown);
  }

  /** The store is healthy, and reports more only to this page. */
  @ParameterizedTest
  @CsvSource({
    "Healthy,,",
    "Copying, COPIES_MISSING, true",
    "Needs attention, WORKER_DOWN, false",
    "Damaged objects, VALUES_DAMAGED, false",
    "Unavailable, NOT_READY, false",
    "No answer,, false"
  })
  void everyPage(String health, ProblemType problem, Boolean isPlanned) throws IOException {
    page.find("main table");
    if (isPlanned != null) {
      page.browser()
          .executeScript(SET_HEALTH, problem == null ? "" : problem.wireName(), isPlanned);
    }
    List<List<String>> pages =
        List.of(
            List.of("objects", "keys/family/", "table"),
            List.of("search", "keys/?find=o", "table"),
            List.of("past", "past/family/?at=" + Instant.now(), "table"),
            List.of("deleted", "deleted", "table"),
            List.of("links", "links", "table"),
            List.of("buckets", "buckets", "table"),
            List.of("overview", "overview", ".ranking"),
            List.of("disks", "workers", "table"),
            List.of("access", "access", "table"),
            List.of("user", "access/" + userId, "h1"),
            List.of("keys", "my-keys", "h1"));
    for (List<String> each : pages) {
      visit(each.get(1), "main :is(.empty, " + each.get(2) + ")");
      await().untilAsserted(() -> assertThat(page.texts("header .badge")).containsExactly(health));
      // Pictures take most of the time.
      if (problem == ProblemType.WORKER_DOWN || each.contains("overview")) {
        look(health + " " + each.getFirst());
      } else {
        measure(health + " " + each.getFirst());
      }
    }
  }

  @Test
  void theDialogs() throws IOException {
    String file = "keys/family/|" + LONG_NAME;
    String folder = "keys/family/|Select docs";
    String settings = "buckets|Settings of family";
    for (String way :
        List.of(
            "keys/family/|beach.jpg",
            file,
            file + "|Share",
            file + "|Expiry",
            folder + "|Rename",
            folder + "|Move",
            folder + "|Delete",
            "keys/family/|As it was",
            "keys/website/|Public",
            "buckets|New bucket",
            settings,
            settings + "|Change quota",
            settings + "|Versions and lock",
            settings + "|Lifecycle rules",
            "access/" + userId + "|Give a bucket",
            "workers|Add a disk",
            "access|Add a user",
            "access|New token",
            "my-keys|New key",
            "my-keys|Change password")) {
      List<String> steps = Splitter.on('|').splitToList(way);
      page.open(steps.getFirst());
      steps.subList(1, steps.size()).forEach(page::press);
      page.find("dialog[open]");
      look("dialog " + steps.getLast());
    }
  }

  @Test
  void theQuestionsThatNameObjects() throws IOException {
    page.open("keys/family/");
    page.press("Select all");
    page.press("Move");
    page.find("dialog[open] input").sendKeys(Keys.chord(Keys.CONTROL, "a"), "website/", Keys.ENTER);
    page.find("dialog[open] button.danger");
    look("dialog question of a move");
    page.open("past/family/?at=" + whenEmpty);
    page.press("Put back");
    page.find("dialog[open] button.danger");
    look("dialog Put back");
  }

  @Test
  void theButtonsOfAFailedUploadAreInView(@TempDir Path directory) throws IOException {
    List<String> files = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      send("PUT", "/kv/website/page-" + i + "?ttl=1d", "old");
      files.add(Files.writeString(directory.resolve("page-" + i), "new").toString());
    }
    page.open("keys/website/");
    page.find("#files").sendKeys(String.join("\n", files));
    page.awaitText("20 of 20 objects failed");
    look("failed upload");
    assertThat(
            page.browser()
                .executeScript(
                    """
                    return [...document.querySelectorAll('#uploads button')].filter(it => {
                      const {left, bottom} = it.getBoundingClientRect();
                      return document.elementFromPoint(left + 9, bottom - 1) === it;
                    }).map(it => it.textContent);
                    """))
        .isEqualTo(List.of("Dismiss", "Try again", "Replace"));
  }

  @Test
  void thePagesForVisitors() throws IOException {
    page.press("Log out");
    page.find(".login");
    look("login");
    page.browser().get(page.origin() + "/kv/family/a?token=4724ec7f0bae&until=1&signature=0");
    page.checkAccessible("h1", WIDTH);
    page.awaitText("This link cannot be opened");
    look("dead link");
    for (String name : List.of("monitoring", "limits", "s3", "configuration")) {
      page.browser().get(page.origin() + "/ui/manual?page=" + name + ".md");
      look("manual " + name);
    }
  }
}
