package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.access.http.GuardedRoutes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/**
 * Managing a user, her links and her quota needs no terminal. Each screen is saved in {@code
 * target/screens}.
 */
@NeedsChromium
class SecondDayIT extends OwnStore {
  private static final String PASSWORD = "a long password";

  @TempDir private Path directory;
  private String name;
  private int width;

  /** Only the desktop's run takes pictures, since those cover both widths. */
  private void look(String screen, String shown) throws IOException {
    page.find(shown);
    if (width > 1000) {
      Screens.check(page, screen, shown);
    }
    page.browser().showOn(width, "light");
  }

  private void manage() {
    page.logIn(GuardedRoutes.SECRET);
    page.browser().showOn(width, "light");
    page.press("Access");
    page.press("Manage " + name);
  }

  private static int statusOf(String target, String... headers) {
    return store.master().send("GET", target, headers).status();
  }

  @ParameterizedTest
  @CsvSource({"1280,anna", "390,bea"})
  void onThisScreen(int pixels, String user) throws IOException {
    width = pixels;
    name = user;
    send("PUT", "/kv/family/holiday/plan.txt", "meow");
    addUser();
    giveBucket();

    page.logIn(name, PASSWORD);
    page.browser().showOn(width, "light");
    String key = makeKey();
    assertThat(statusOf("/kv/family/holiday/plan.txt", key)).isEqualTo(200);
    String withdrawn = share("family/holiday/");
    String kept = share("family/");
    withdraw("family/holiday/");
    assertThat(List.of(statusOf(withdrawn), statusOf(kept))).containsExactly(403, 200);
    fillAndFreeQuota(key);

    manage();
    page.awaitText(name + "/phone");
    look("user", "table");
    page.press("Disable");
    page.press("Disable");
    page.awaitText(name + " is disabled.");
    assertThat(List.of(statusOf("/whoami", key), statusOf(kept))).containsExactly(401, 403);
    page.press("Access");
    look("access", "[aria-label^=Manage]");
  }

  private void addUser() {
    page.logIn(GuardedRoutes.SECRET);
    page.browser().showOn(width, "light");
    page.press("Access");
    page.press("Add a user");
    page.type(name, Keys.TAB, PASSWORD);
    page.fill("Quota", "2MB");
    page.awaitText("That is 2,000,000 bytes.");
    page.confirmWith(GuardedRoutes.SECRET);
    page.awaitText("Added " + name);
  }

  private void giveBucket() throws IOException {
    page.press("Manage " + name);
    page.press("Give a bucket");
    page.find("dialog[open] select");
    page.type("family", Keys.TAB, "Only read");
    look("give", "dialog form");
    page.confirmWith(GuardedRoutes.SECRET);
    page.awaitText("may now read and write " + name + "/; read family/.");
  }

  private String makeKey() {
    page.press("My keys");
    page.press("New key");
    page.type("phone");
    page.confirmWith(PASSWORD);
    page.awaitText("Token " + name + "/phone");
    return GuardedRoutes.bearer(page.texts(".facts pre").get(0));
  }

  private String share(String folder) throws IOException {
    page.open("keys/" + folder);
    page.press("Share this folder");
    page.find("dialog select").sendKeys("Seven");
    look("share", "dialog input");
    page.confirmWith(PASSWORD);
    page.find(".qr");
    String link = page.texts("dialog pre").get(0);
    page.press("Close");
    return link.substring(page.origin().length());
  }

  private void withdraw(String folder) throws IOException {
    page.press("Links");
    page.press("Show the link to " + folder);
    page.confirmWith(PASSWORD);
    look("link", ".qr");
    page.press("Close");
    look("links", "table");
    page.press("Withdraw the link to " + folder);
    page.press("Withdraw");
    await().untilAsserted(() -> assertThat(page.texts("td strong")).containsExactly("family/"));
  }

  private void fillAndFreeQuota(String key) throws IOException {
    store.master().sendText("PUT", "/kv/" + name + "/old", "m".repeat(1_500_000), key);
    page.open("keys/" + name + "/");
    page.press("Select old");
    page.press("Delete");
    page.awaitText("Deleted 1 object");
    page.find("#files")
        .sendKeys(Files.write(directory.resolve("new"), new byte[1_200_000]).toString());
    page.press("Free space");
    page.find("dialog[open] input").sendKeys("remove", Keys.ENTER);
    page.awaitText("with 1.5 MB.");
    page.press("Try again");
    page.awaitText("Stored 1 object.");
  }
}
