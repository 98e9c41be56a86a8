package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.fixture.LeasedPorts;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;

/**
 * The first day of a family's store needs no terminal. Each screen is saved in {@code
 * target/first-day}.
 */
@NeedsChromium
class FirstDayIT {
  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.open();

  private static final String PASSWORD = "a long password";

  private final Chromium browser = SETUP.browser();
  @TempDir private Path directory;
  private ConsolePage page;
  private String token;
  private int width;

  private void look(String name, String shown) throws IOException {
    for (String scheme : List.of("dark", "light")) {
      browser.showOn(width, scheme);
      page.checkAccessible(shown, width);
      Files.write(
          Files.createDirectories(Path.of("target/first-day"))
              .resolve("%d-%s-%s.png".formatted(width, scheme, name)),
          browser.getScreenshotAs(OutputType.BYTES));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1280, 390})
  void onThisScreen(int pixels) throws IOException {
    width = pixels;
    try (SmallCluster store =
        new SmallCluster(
            directory.resolve("data"),
            0,
            Map.of(
                "KITTEN_CLUSTER_SECRET",
                GuardedRoutes.SECRET,
                "KITTEN_WEBHOOK",
                "scan=http://127.0.0.1:" + LeasedPorts.next()))) {
      page = new ConsolePage(browser, "http://" + Chromium.HOST_NAME + ":" + store.master().port());
      token = store.token();
      browser.get(page.origin());
      look("login", ".login");
      page.logIn(token);
      browser.showOn(width, "light");
      addPerson();
      addBackups();
      changeRules();
      Instant before = uploadAndDelete(store);
      page.logIn(token);
      browser.showOn(width, "light");
      putBack(before);
      assertThat(
              store
                  .master()
                  .send("GET", "/kv/anna/holiday/plan.txt", GuardedRoutes.bearer(token))
                  .text())
          .isEqualTo("meow");
      store
          .master()
          .sendText("PUT", "/kv/anna/holiday/plan.txt", "purr", GuardedRoutes.bearer(token));
      freeSpace();
    }
  }

  private void addPerson() throws IOException {
    page.press("Access");
    page.press("Add a user");
    page.type("Anna", Keys.TAB, PASSWORD);
    page.fill("Quota", "1,5G");
    page.awaitText("That is 1,500,000,000 bytes.");
    look("person", "dialog");
    page.confirmWith(token);
    page.awaitText("Added Anna");
  }

  private void addBackups() throws IOException {
    page.press("Buckets");
    page.press("New bucket");
    page.type("backups", Keys.TAB, "10g", Keys.TAB, Keys.TAB, Keys.SPACE);
    page.fill("Remove old versions after", "14");
    page.fill("Lock for", "2w");
    page.awaitText("That is 14 days.");
    look("bucket", "dialog");
    page.press("Create");
    page.awaitText("In backups/, delete old versions after 14 days");
    assertThat(page.texts("td.name")).containsExactly("annaversions", "backupslock");
    look("buckets", "table");
  }

  private void change(String what) {
    page.open("buckets");
    page.press("Settings of backups");
    page.press(what);
    page.find("dialog[open] form");
  }

  private void changeRules() throws IOException {
    change("Versions and lock");
    page.fill("Lock for", "1y");
    page.fill("Type lock to continue", "lock" + Keys.ENTER);
    page.awaitText("Changed the versions");
    change("Events");
    page.fill("Names end with", "<&>");
    look("events", "dialog");
    page.press("Add rule");
    page.awaitText("Changed the rules");
    change("Lifecycle rules");
    page.fill("In the folder", "tmp");
    page.find("dialog[open] option[value^=Noncurrent]").click();
    page.fill("When older than", "7");
    look("lifecycle", "dialog");
    page.press("Add rule");
    page.awaitText("Changed the rules");
    change("Lifecycle rules");
    page.press("Remove rule 1");
    page.awaitText("Changed the rules");
    page.open("buckets");
    page.press("Settings of backups");
    assertThat(page.find("dialog").getText())
        .contains(
            "365 days after",
            "Send uploads and deletions of *<&> to scan",
            "In backups/tmp/, delete old versions after 7 days")
        .doesNotContain("14 days");
    look("settings", "dialog");
  }

  /** Returns a time before the deletion. */
  private Instant uploadAndDelete(SmallCluster store) throws IOException {
    page.logIn("Anna", PASSWORD);
    browser.showOn(width, "light");
    page.awaitText("This folder is empty");
    assertThat(page.texts("nav a"))
        .containsExactly("Objects", "Deleted", "Links", "Buckets", "My keys");
    page.press("New folder");
    page.type("holiday", Keys.ENTER);
    await().until(() -> page.texts("h1").toString().contains("holiday"));
    page.find("input[type=file]")
        .sendKeys(
            Files.write(directory.resolve("beach.jpg"), Photos.of(400_000, 1, ByteOrder.BIG_ENDIAN))
                + "\n"
                + Files.writeString(directory.resolve("plan.txt"), "meow"));
    page.awaitNames("beach.jpg", "plan.txt");
    page.press("beach.jpg");
    look("preview", "dialog canvas");
    requireUncovered("Download");
    requireUncovered("Share");
    page.press("Close");
    page.press("Share this folder");
    page.find("dialog[open] select").sendKeys("An hour");
    page.press("Create the link");
    look("share", ".qr");
    page.awaitText("download this folder");
    assertThat(
            store
                .master()
                .send("GET", page.texts("dialog pre").get(0).substring(page.origin().length()))
                .text())
        .startsWith("PK")
        .contains("plan.txt");
    Instant before = Instant.now();
    page.open("keys/anna/");
    page.press("Select holiday");
    page.press("Delete");
    page.awaitText("keeps them as old versions");
    page.press("Delete");
    page.awaitText("Deleted 3");
    page.press("Deleted");
    page.press("Select all");
    look("notice", ".notice");
    requireUncovered("Restore");
    return before;
  }

  private void requireUncovered(String button) {
    assertThat(
            browser.executeScript(
                """
                const button = [...document.querySelectorAll('button')].findLast(it => it.textContent === arguments[0]);
                const {left, right, top, bottom} = button.getBoundingClientRect();
                return [top + 2, bottom - 2].every(y => button.contains(document.elementFromPoint((left + right) / 2, y)));
                """,
                button))
        .as(button)
        .isEqualTo(true);
  }

  private void putBack(Instant before) throws IOException {
    page.press("Deleted");
    page.awaitText("by Anna");
    look("deleted", "table");
    page.open("keys/anna/");
    page.press("As it was");
    page.type(LocalDateTime.ofInstant(before, ZoneId.systemDefault()).toString().replace('T', ' '));
    page.awaitText("That is");
    page.press("Show");
    page.press("holiday");
    page.awaitNames("beach.jpg", "plan.txt");
    look("past", "table");
    page.press("Put back");
    page.awaitText("Come back: 3");
    look("put-back", "dialog");
    page.press("Put back");
    page.awaitText("Restored 3");
    look("restored", "table.files");
  }

  private void freeSpace() throws IOException {
    page.open("buckets");
    page.press("Settings of anna");
    page.press("Free space");
    look("free", "dialog form");
    page.type("remove", Keys.ENTER);
    page.awaitText("Removed ");
    page.awaitBucket("anna", "3", "400 kB", "1.5 GB (0 % used)");
  }
}
