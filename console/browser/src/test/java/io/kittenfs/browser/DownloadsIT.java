package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Downloads and shared links have the names of their files and folders. */
@NeedsChromium
class DownloadsIT extends WithAndWithoutSecret {

  @TempDir private Path directory;

  @BeforeEach
  void allowDownloads() {
    browser.executeCdpCommand(
        "Browser.setDownloadBehavior",
        Map.of("behavior", "allow", "downloadPath", directory.toString()));
  }

  private Path saved(String name) {
    return await().until(() -> directory.resolve(name), file -> file.toFile().length() > 0);
  }

  private List<String> namesIn(String archive) throws IOException {
    try (ZipFile zip = new ZipFile(saved(archive).toFile())) {
      return zip.stream().map(ZipEntry::getName).toList();
    }
  }

  @Test
  void foldersAndSelections() throws IOException {
    openWith("a & b", "c", "sub/d");
    page.press("Select sub");
    page.press("Select a & b");
    page.press("Download");
    assertThat(namesIn("foldersAndSelections.zip")).containsExactly("a & b", "sub/d");
    page.press("sub");
    page.awaitNames("d");
    page.press("Download this folder");
    assertThat(namesIn("sub.zip")).containsExactly("d");
  }

  @Test
  void aNameWithoutAnExtension() {
    openWith("README");
    page.press("README");
    page.press("Download");
    assertThat(saved("README")).hasContent("README");
  }

  @Test
  void aSharedLink() {
    cluster.master().sendText("PUT", "/kv/" + folder + "export.zip", "bytes", ADMIN);
    openWith();
    page.press("export.zip");
    page.press("Share");
    page.awaitText("Share " + folder + "export.zip");
    if (hasSecret) {
      page.confirmWith(s3.token());
    }
    page.find(".qr");
    browser.get(link());
    assertThat(saved("export.zip")).hasContent("bytes");
  }

  private String link() {
    return page.texts(".copyable pre").get(0);
  }
}
