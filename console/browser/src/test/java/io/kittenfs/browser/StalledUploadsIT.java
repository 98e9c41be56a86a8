package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.fixture.FaultyRelay;
import io.kittenfs.fixture.FaultyRelay.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An upload whose connection goes silent says so, and goes on when answers arrive again. */
@NeedsChromium
class StalledUploadsIT {
  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.open();

  @TempDir private Path directory;
  private FaultyRelay relay;
  private ConsolePage page;

  @BeforeEach
  void start() throws IOException {
    relay = new FaultyRelay(SETUP.cluster().master().port());
    page = new ConsolePage(SETUP.browser(), "http://" + Chromium.HOST_NAME + ":" + relay.port());
    page.open("keys/stalled/");
    page.find(".empty, .item");
  }

  @AfterEach
  void stop() throws IOException {
    SETUP.browser().openNewWindow();
    relay.close();
  }

  private void uploadInSilence(String name, int size) throws IOException {
    relay.begin(Fault.SILENCE);
    page.find("#files").sendKeys(Files.write(directory.resolve(name), new byte[size]).toString());
  }

  /** Runs the page's clock ahead in steps, until the tray has a text. */
  private void awaitInTray(String text, int stepSeconds) {
    await()
        .untilAsserted(() -> {
          SETUP.browser().letPass(Duration.ofSeconds(stepSeconds));
          assertThat(page.texts("#tray").getFirst()).contains(text);
        });
  }

  private static List<String> sizesOf(String name) {
    return SETUP
        .cluster()
        .master()
        .send("GET", "/kv?prefix=stalled/" + name)
        .json()
        .findValuesAsText("size");
  }

  /** The first is sent whole, the second in parts. */
  @ParameterizedTest
  @ValueSource(ints = {1000, 9_000_000})
  void recovers(int size) throws IOException {
    uploadInSilence("of-" + size, size);
    // Long enough for the larger file to get past its look-up.
    awaitInTray("No progress for 4", 5);
    relay.begin(Fault.NONE);
    awaitInTray("Stored 1 object.", 2);
    assertThat(sizesOf("of-" + size)).containsExactly(String.valueOf(size));
  }

  @Test
  void givesUpAndThenRecognisesItsOwnFile() throws IOException {
    uploadInSilence("unconfirmed", 1000);
    await().until(() -> !sizesOf("unconfirmed").isEmpty());
    awaitInTray("stalled/unconfirmed: KittenFS does not answer.", 30);
    relay.begin(Fault.NONE);
    page.browser().executeScript("document.querySelector('.choices :last-child').click()");
    awaitInTray("Stored 1 object.", 2);
  }
}
