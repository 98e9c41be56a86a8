package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Joiner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WindowType;

/** The console works in more tabs than the six connections that a browser opens to a server. */
@NeedsChromium
class ManyTabsIT {
  private static final int TABS = 8;
  private static final int FILES_AT_ONCE = 4;

  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.open();

  @TempDir private Path directory;
  private SmallCluster cluster;
  private Chromium browser;
  private ConsolePage page;

  @BeforeEach
  void start() {
    cluster = SETUP.cluster();
    browser = SETUP.browser();
    // Pages from this address may use the same features as pages over TLS.
    page = new ConsolePage(browser, "http://127.0.0.1:" + cluster.master().port());
  }

  @AfterEach
  void closeTabs() {
    browser.openNewWindow();
  }

  /** Opens a folder in a window of its own, so that the earlier tabs stay visible. */
  private String openTab(String folder) {
    browser.switchTo().newWindow(WindowType.WINDOW);
    page.open("keys/" + folder);
    page.awaitNames("a");
    return browser.getWindowHandle();
  }

  @Test
  void eachTabFollowsChangesWithoutHoldingAConnection() {
    cluster.put("followed-tabs/a", "a");
    List<String> tabs = new ArrayList<>();
    for (int i = 0; i < TABS; i++) {
      tabs.add(openTab("followed-tabs/"));
    }

    cluster.put("followed-tabs/b", "b");

    for (String tab : tabs) {
      browser.switchTo().window(tab);
      page.awaitNames("a", "b");
      assertThat(page.requests())
          .filteredOn(url -> url.contains("/kv:changes"))
          .isNotEmpty()
          .allMatch(url -> url.contains("wait=0s"));
    }
  }

  @Test
  void slowUploadsInOtherTabsLeaveConnectionsForPages() throws IOException {
    cluster.put("uploading-tabs/a", "a");
    for (int tab = 0; tab < 2; tab++) {
      openTab("uploading-tabs/");
      uploadSlowly("tab" + tab);
    }

    openTab("uploading-tabs/");
    cluster.put("uploading-tabs/b", "b");

    page.awaitNames("a", "b");
  }

  /** Starts uploads that do not end before their tab. */
  private void uploadSlowly(String name) throws IOException {
    List<Path> files = new ArrayList<>();
    for (int i = 0; i < FILES_AT_ONCE; i++) {
      files.add(Files.write(directory.resolve(name + i), new byte[60_000]));
    }
    browser.executeCdpCommand("Network.enable", Map.of());
    browser.executeCdpCommand(
        "Network.emulateNetworkConditions",
        Map.of("offline", false, "latency", 0, "downloadThroughput", -1, "uploadThroughput", 100));
    page.find("#files").sendKeys(Joiner.on('\n').join(files));
    page.awaitText("0 of " + FILES_AT_ONCE + " objects");
  }
}
