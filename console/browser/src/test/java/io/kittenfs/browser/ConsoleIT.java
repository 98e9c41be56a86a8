package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.ReaderException;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Level;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.logging.LogType;

/**
 * With the keyboard alone, the console shows the state of the cluster, and stores, shares and
 * deletes files.
 */
@NeedsChromium
class ConsoleIT {
  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.open();

  private final SmallCluster cluster = SETUP.cluster();
  private final Chromium browser = SETUP.browser();
  private final ConsolePage page = new ConsolePage(SETUP);

  @TempDir private Path directory;

  /** The page must not violate its own policy or log any other error, but for expected refusals. */
  @AfterEach
  void nothingIsWrong() {
    assertThat(browser.manage().logs().get(LogType.BROWSER).getAll())
        .filteredOn(entry -> entry.getLevel().equals(Level.SEVERE))
        .allMatch(entry -> entry.getMessage().matches(".*status of (409|412).*"));
  }

  private String write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text).toString();
  }

  private String stored(String key) {
    return cluster.master().send("GET", "/kv/" + key).text();
  }

  @Test
  void aBrowserIsSentToTheConsole() {
    browser.get("http://127.0.0.1:" + cluster.worker().port() + "/");
    page.press("Overview");
    page.awaitText("All is well");
    page.find(".plot canvas");
    page.press("Disks");
    page.awaitText("Disk 0");
  }

  @Test
  void aFolderIsStoredMeasuredDeletedAndBroughtBack() throws IOException {
    write("albums/2026/cat.txt", "meow");
    write("albums/list.txt", "purr!");
    page.open("keys/box/");
    page.find("#folder").sendKeys(directory.resolve("albums").toString());
    page.awaitText("Stored 2 objects.");
    page.press("Measure albums");
    page.awaitText("9 B");
    page.press("Select all");
    page.press("Delete");
    page.awaitText("You can undo it for 24 hours.");
    page.press("Delete");
    page.awaitText("This folder is empty");
    page.press("Undo");
    page.awaitText("Restored 2 objects.");
    assertThat(stored("box/albums/2026/cat.txt")).isEqualTo("meow");
  }

  @Test
  void aReplacedVersionComesBack() throws IOException {
    cluster.put("drafts/plan.txt", "first");
    page.open("keys/drafts/");
    page.find("#files").sendKeys(write("plan.txt", "the second"));
    page.awaitText("plan.txt: exists already");
    page.press("Replace");
    await().until(() -> page.texts("td.size").equals(List.of("10 B")));
    page.press("plan.txt");
    page.press("Restore that version");
    await().until(() -> stored("drafts/plan.txt").equals("first"));
  }

  @Test
  void onlyWhatTheFilterShowsIsDeletedAndCanBeRestored() {
    cluster.put("trips/rome 10", "a");
    cluster.put("trips/rome 9", "bbb");
    cluster.put("trips/oslo", "cc");
    page.open("keys/trips/");
    page.awaitNames("oslo", "rome 9", "rome 10");
    page.press("Size");
    page.awaitNames("rome 9", "oslo", "rome 10");
    page.press("Select all");
    page.find("input[type=search]").sendKeys("OSL");
    page.press("Delete");
    page.awaitText("Deleted 1 object");
    page.open("deleted/trips/");
    page.press("Select oslo");
    page.press("Restore");
    page.awaitText("No deleted objects");
    assertThat(stored("trips/oslo")).isEqualTo("cc");
  }

  @Test
  void aFileIsShownMovedAndShared() throws IOException, ReaderException {
    cluster.put("letters/a", "a <i>text</i>");
    page.open("keys/letters/");
    page.press("a");
    page.awaitText("a <i>text</i>");
    page.press("Move");
    page.find("dialog input").sendKeys(Keys.END, "b", Keys.ENTER);
    page.awaitNames("ab");
    page.press("ab");
    page.press("Share");
    assertThat(scan(page.find("svg.qr"))).isEqualTo(page.origin() + "/kv/letters/ab");
  }

  /** Reads a QR code from the screen, as a phone does. */
  private static String scan(WebElement code) throws IOException, ReaderException {
    BufferedImage image =
        ImageIO.read(new ByteArrayInputStream(code.getScreenshotAs(OutputType.BYTES)));
    int width = image.getWidth();
    int[] pixels = image.getRGB(0, 0, width, image.getHeight(), null, 0, width);
    RGBLuminanceSource source = new RGBLuminanceSource(width, image.getHeight(), pixels);
    return new QRCodeReader().decode(new BinaryBitmap(new HybridBinarizer(source))).getText();
  }

  @Test
  void anOpenStoreExplainsHowToProtectIt() {
    page.open("access");
    page.awaitText("This store needs no token");
  }

  @Test
  void theListFollowsChanges() {
    cluster.put("inbox/a", "a");
    page.open("keys/inbox/");
    page.awaitNames("a");
    cluster.put("inbox/b", "b");
    cluster.master().send("DELETE", "/kv/inbox/a");
    page.awaitNames("b");
  }
}
