package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.http.RawClient;
import java.io.IOException;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The grid shows the previews inside photos, and loads no large original. */
@NeedsChromium
class GridOfPhotosIT {
  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.open();

  private static final int PHOTOS = 50;
  private static final int BYTES = 4_000_000;

  @Test
  void fiftyOfFourMegabytesTakeLessThanFive() throws IOException {
    RawClient store = SETUP.cluster().master();
    Chromium browser = SETUP.browser();
    ConsolePage page = new ConsolePage(SETUP);
    List<Long> widths = new ArrayList<>();
    for (int i = 0; i < PHOTOS; i++) {
      store.sendBody(
          "PUT",
          "/kv/camera/" + i + ".jpg",
          Photos.of(BYTES, i % 8 + 1, i % 3 == 0 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN),
          "Content-Type: image/jpeg");
      widths.add(i % 8 < 4 ? 160L : 120L);
    }
    for (String type : List.of("jpeg", "png")) {
      store.sendBody(
          "PUT",
          "/kv/camera/0-without-preview." + type,
          Arrays.copyOf(Photos.jpeg(800, 600), BYTES),
          "Content-Type: image/" + type);
    }

    page.open("keys/camera/");
    browser.showOn(1280, "light");
    browser.executeScript("document.body.style.zoom = 0.2");
    page.press("Show as grid");

    await()
        .untilAsserted(
            () ->
                assertThat(
                        browser.executeScript(
                            "return [...document.querySelectorAll('canvas')].map(it => it.width)"))
                    .isEqualTo(widths));
    assertThat(
            (long)
                browser.executeScript(
                    "return performance.getEntriesByType('resource').reduce((sum, it) => sum + it.transferSize, 0)"))
        .isBetween(PHOTOS * 1_000L, 5_000_000L);
    page.press("Show as list");
    store.send("DELETE", "/kv?prefix=camera/&forever=true");
  }
}
