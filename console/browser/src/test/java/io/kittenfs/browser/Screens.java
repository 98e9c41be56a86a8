package io.kittenfs.browser;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.openqa.selenium.OutputType;

/**
 * Checks what a page shows on a desktop and a phone, in both themes, and keeps the pictures in
 * {@code target/screens}.
 */
final class Screens {
  private Screens() {}

  static void check(ConsolePage page, String name, String shown) throws IOException {
    for (int width : List.of(390, 1280)) {
      for (String scheme : List.of("dark", "light")) {
        page.browser().showOn(width, scheme);
        page.checkAccessible(shown, width);
        Files.write(
            Files.createDirectories(Path.of("target/screens"))
                .resolve("%s-%d-%s.png".formatted(name, width, scheme)),
            page.browser().getScreenshotAs(OutputType.BYTES));
      }
    }
  }
}
