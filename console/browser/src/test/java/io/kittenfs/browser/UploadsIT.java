package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Joiner;
import com.google.common.io.MoreFiles;
import com.google.common.io.Resources;
import io.kittenfs.fixture.Effort;
import io.kittenfs.fixture.FilesBelow;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;

/** The console stores all bytes of a folder or a large file, or nothing. */
@NeedsChromium
class UploadsIT {
  private static final int MEBIBYTE = 1 << 20;
  private static final int FILES = Effort.share(1_000);

  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.open();

  @TempDir private Path directory;
  private final Random random = new Random(1);
  private Chromium browser;

  @BeforeEach
  void start() {
    browser = SETUP.browser();
  }

  /** Opens the page of all keys, and uploads a file or a folder there. */
  private void upload(SmallCluster cluster, String input, Path... sources) {
    browser.get("about:blank");
    browser.get("http://127.0.0.1:" + cluster.master().port() + "/ui#/keys/");
    await().until(() -> !browser.findElements(By.id(input)).isEmpty());
    browser.findElement(By.id(input)).sendKeys(Joiner.on('\n').join(sources));
  }

  private void awaitText(String text) {
    await().until(() -> browser.findElement(By.tagName("body")).getText().contains(text));
  }

  /** Writes a file with random content. */
  private Path write(String name, int size, int times) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    byte[] bytes = new byte[size];
    try (OutputStream out = Files.newOutputStream(file)) {
      for (int i = 0; i < times; i++) {
        random.nextBytes(bytes);
        out.write(bytes);
      }
    }
    return file;
  }

  private static void assertStored(SmallCluster cluster, Path file, String key) throws IOException {
    URI value = URI.create("http://127.0.0.1:" + cluster.worker().port() + "/kv/" + key);
    assertThat(Resources.asByteSource(value.toURL()).contentEquals(MoreFiles.asByteSource(file)))
        .as(key)
        .isTrue();
  }

  @Test
  void aFolderWithManyFiles() throws IOException {
    for (int i = 0; i < FILES; i++) {
      write("many/" + i % 10 + "/" + i, random.nextInt(10_000), 1);
    }
    upload(SETUP.cluster(), "folder", directory.resolve("many"));
    awaitText(String.format(Locale.ROOT, "Stored %,d objects.", FILES));
    for (int i = 0; i < FILES; i++) {
      String name = "many/" + i % 10 + "/" + i;
      assertStored(SETUP.cluster(), directory.resolve(name), name);
    }
  }

  /** At the highest effort, it has two gibibytes. */
  @Test
  void aLargeFile() throws IOException {
    Path file = write("large", MEBIBYTE, Effort.share(2_048));
    upload(SETUP.cluster(), "files", file);
    awaitText("Stored 1 object.");
    assertStored(SETUP.cluster(), file, "large");
  }

  @Test
  void nothingOfATabThatIsClosed() throws IOException {
    Path data = Files.createDirectory(directory.resolve("cluster"));
    try (SmallCluster cluster = new SmallCluster(data)) {
      Path file = write("half", MEBIBYTE, 20);
      long before = bytes(data);
      // So slow that it does not end before the tab.
      browser.executeCdpCommand("Network.enable", Map.of());
      browser.executeCdpCommand(
          "Network.emulateNetworkConditions",
          Map.of(
              "offline",
              false,
              "latency",
              0,
              "downloadThroughput",
              -1,
              "uploadThroughput",
              4 * MEBIBYTE));
      upload(cluster, "files", file);
      await().until(() -> bytes(data) > before + 5 * MEBIBYTE);

      browser.openNewWindow();

      await().until(() -> bytes(data) < before + MEBIBYTE);
      assertThat(cluster.master().send("GET", "/kv").text()).contains("\"keys\":[]");
      upload(cluster, "files", file);
      awaitText("Stored 1 object.");
      assertStored(cluster, file, "half");
    }
  }

  /** The size of all files in a directory, some of which may be deleted meanwhile. */
  private static long bytes(Path data) {
    return FilesBelow.list(data).stream().mapToLong(file -> file.toFile().length()).sum();
  }

  @Test
  void theSecondOfTwoFilesWithOneNameIsNamed() throws IOException {
    Path first = write("a/same.bin", 100, 1);
    upload(SETUP.cluster(), "files", first, write("b/same.bin", 100, 1));

    awaitText("same.bin: another file of this upload has the same name");
    assertStored(SETUP.cluster(), first, "same.bin");
  }

  /** Only the first origin lets the browser hash. */
  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", Chromium.HOST_NAME})
  void filesThatAreThereAlreadyAreNoFailure(String host) throws IOException {
    SmallCluster cluster = SETUP.cluster();
    List<Path> files = new ArrayList<>();
    for (int size : List.of(0, 1, 100_000, 9 * MEBIBYTE)) {
      Path file = write("again-" + size, size, 1);
      files.add(file);
      cluster.master().sendBody("PUT", "/kv/" + host + "/again-" + size, Files.readAllBytes(file));
    }
    ConsolePage page = new ConsolePage(browser, "http://" + host + ":" + cluster.master().port());
    page.open("keys/" + host + "/");
    page.find("#files").sendKeys(Joiner.on('\n').join(files));
    awaitText("4 objects were there already.");

    for (Path file : files.subList(1, files.size())) {
      byte[] bytes = Files.readAllBytes(file);
      bytes[bytes.length - 1]++;
      Files.write(file, bytes);
    }
    page.find("#files").sendKeys(Joiner.on('\n').join(files));
    awaitText("3 of 4 objects failed");
    assertThat(page.texts("#uploads pre").get(0).lines())
        .allMatch(line -> line.endsWith("exists already, with other content"));
    assertThat(page.find("#uploads").getText()).doesNotContain("tags");
    page.press("Replace");
    awaitText("Stored 3 objects.");
    for (Path file : files) {
      assertStored(cluster, file, host + "/" + file.getFileName());
    }
  }

  @ParameterizedTest
  @CsvSource({"tagged, '', Kitten-Tags: a=b", "expiring, ?ttl=1d, Kitten-Metadata: a"})
  void replaceSaysWhatItDrops(String name, String query, String header) throws IOException {
    SETUP.cluster().master().sendText("PUT", "/kv/" + name + query, "old", header);
    upload(SETUP.cluster(), "files", write(name, 3, 1));
    awaitText("A replaced object loses its tags and its expiry.");
  }

  @Test
  void aDroppedFolderKeepsItsEmptyFolders() throws IOException {
    write("dropped/file", 3, 1);
    Files.createDirectories(directory.resolve("dropped/deep/empty"));
    ConsolePage page = new ConsolePage(SETUP);
    page.open("keys/dropping/");
    page.awaitText("This folder is empty");
    Map<String, Object> data =
        Map.of(
            "items",
            List.of(),
            "files",
            List.of(directory.resolve("dropped").toString()),
            "dragOperationsMask",
            1);
    for (String type : List.of("dragEnter", "dragOver", "drop")) {
      browser.executeCdpCommand(
          "Input.dispatchDragEvent", Map.of("type", type, "x", 600, "y", 200, "data", data));
    }
    awaitText("Stored 1 object and 1 empty folder.");
    assertThat(
            SETUP
                .cluster()
                .master()
                .send("GET", "/kv?prefix=dropping/")
                .json()
                .findValuesAsText("key"))
        .containsExactly("dropping/dropped/deep/empty/", "dropping/dropped/file");
  }

  @Test
  void textInUtf8IsShownAsItWasWritten() throws IOException {
    upload(SETUP.cluster(), "files", Files.writeString(directory.resolve("gruss.txt"), "Grüße"));
    awaitText("Stored 1 object.");

    browser.get("http://127.0.0.1:" + SETUP.cluster().master().port() + "/kv/gruss.txt");
    assertThat(browser.findElement(By.tagName("body")).getText()).isEqualTo("Grüße");
  }
}
