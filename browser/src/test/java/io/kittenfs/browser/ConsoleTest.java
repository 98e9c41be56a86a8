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
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.logging.LogType;

/** The console shows the state of the cluster, and can store, share and delete files. */
@NeedsChromium
class ConsoleTest {
  private static final String HTML = "<b onclick=alert(1)>&amp; \"cat\".txt";

  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.open();

  private static SmallCluster cluster;
  private static Chromium browser;

  @TempDir private Path directory;

  @BeforeAll
  static void start() {
    cluster = SETUP.cluster();
    browser = SETUP.browser();
  }

  @BeforeEach
  void open() {
    browser.get("http://127.0.0.1:" + cluster.worker().port() + "/");
  }

  /** The page must not violate its own policy or log any other error. */
  @AfterEach
  void nothingIsWrong() {
    assertThat(browser.manage().logs().get(LogType.BROWSER).getAll())
        .filteredOn(entry -> entry.getLevel().equals(Level.SEVERE))
        .isEmpty();
  }

  /** Discards the errors that the browser logs for refused requests, even for expected ones. */
  private static void forgetRefusals() {
    browser.manage().logs().get(LogType.BROWSER);
  }

  private static WebElement find(String text) {
    return find(By.xpath("//*[normalize-space(text())='" + text + "']"));
  }

  private static WebElement find(By place) {
    return await().until(() -> browser.findElements(place), found -> !found.isEmpty()).get(0);
  }

  private static void awaitText(String text) {
    await().until(() -> browser.findElement(By.tagName("body")).getText().contains(text));
  }

  private Path write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  @Test
  void aBrowserIsSentToTheOverview() {
    awaitText("All is well. All keys can be read and written.");
    awaitText("worker 0: 1024");
    assertThat(browser.getCurrentUrl()).contains(":" + cluster.master().port() + "/ui");
  }

  @Test
  void filesAndFoldersAreStoredAndDeleted() throws IOException {
    write("albums/2026/cat.txt", "meow");
    write("albums/" + HTML, "purr");
    find("Keys").click();
    awaitText("Drop files or folders here");
    browser.findElement(By.id("folder")).sendKeys(directory.resolve("albums").toString());
    awaitText("2 files are stored.");
    find("albums/").click();
    awaitText("cat\".txt");
    browser.findElement(By.id("files")).sendKeys(write("new.txt", "new").toString());
    find("new.txt");
    browser.findElement(By.id("files")).sendKeys(write("new.txt", "newer").toString());
    awaitText("new.txt: exists already");
    find("Replace existing files").click();
    await().until(() -> cluster.master().send("GET", "/kv/albums/new.txt").text().equals("newer"));
    browser.navigate().refresh();
    find("new.txt");

    assertThat(cluster.master().send("GET", "/kv/albums/2026/cat.txt").text()).isEqualTo("meow");
    assertThat(browser.findElement(By.id("page")).findElements(By.tagName("b"))).isEmpty();

    browser.findElements(By.cssSelector("td input[type=checkbox]")).forEach(WebElement::click);
    find("Delete…").click();
    awaitText("3 keys with 13 B will be deleted");
    find(By.cssSelector("dialog[open] input")).sendKeys("3");
    find(By.cssSelector("dialog[open] button.danger")).click();
    awaitText("No keys begin with this prefix.");
    assertThat(cluster.master().send("GET", "/kv?prefix=albums/").text()).contains("\"keys\":[]");
  }

  @Test
  void deletedKeysComeBack() {
    cluster.put("trips/rome.txt", "rome");
    cluster.put("trips/oslo.txt", "oslo");
    find("Keys").click();
    find("trips/").click();
    find("rome.txt").click();
    find("Delete…").click();
    find(By.cssSelector("dialog[open] button.danger")).click();
    find("Undo").click();
    find("rome.txt");
    assertThat(cluster.master().send("GET", "/kv/trips/rome.txt").text()).isEqualTo("rome");

    cluster.master().send("DELETE", "/kv/trips/oslo.txt");
    find(By.xpath("//label[contains(., 'Deleted keys')]/input")).click();
    find(By.xpath("//th[text()='Deleted']"));
    find(By.cssSelector("td input[type=checkbox]")).click();
    find("Restore").click();
    awaitText("There are no deleted keys.");
    assertThat(cluster.master().send("GET", "/kv/trips/oslo.txt").text()).isEqualTo("oslo");
  }

  @Test
  void aValueIsShownMovedAndShared() {
    cluster.put("notes/" + HTML, "a <i>text</i>");
    find("Keys").click();
    find("notes/").click();
    find(By.cssSelector("td button")).click();
    awaitText("a <i>text</i>");
    find("Move…").click();
    WebElement target = find(By.cssSelector("dialog[open] input"));
    target.clear();
    target.sendKeys("notes/moved");
    find(By.cssSelector("dialog[open] button")).click();
    find("moved").click();
    find("Share…").click();
    awaitText("/kv?key=notes%2Fmoved");
    awaitText("It works on this machine only");
    assertThat(cluster.master().send("GET", "/kv/notes/moved").text()).isEqualTo("a <i>text</i>");
    forgetRefusals();
  }

  @Test
  void aLinkForOtherMachinesHasACode() throws IOException, ReaderException {
    String origin = "http://" + Chromium.HOST_NAME + ":" + cluster.master().port();
    cluster.put("shared/cat", "meow");
    browser.get(origin + "/");
    for (String step : List.of("Keys", "shared/", "cat", "Share…")) {
      find(step).click();
    }

    assertThat(scan(find(By.cssSelector("svg.qr")))).isEqualTo(origin + "/kv?key=shared%2Fcat");
    forgetRefusals();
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
  void whatIsRefusedIsSaid() {
    for (String page : List.of("Workers", "Access")) {
      find(page).click();
    }
    awaitText("There are no tokens.");
    find("Workers").click();
    find("Drain").click();
    awaitText("No other worker is up");
    assertThat(cluster.master().send("GET", "/workers/0").json().path("draining").asBoolean())
        .isFalse();
    forgetRefusals();
  }
}
