package io.kittenfs.browser;

import java.util.List;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual, with its tables and links, passes axe-core. */
@NeedsChromium
class AccessibleManualIT {
  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.open();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "README.md",
        "configuration.md",
        "consistency.md",
        "limits.md",
        "s3.md",
        "history.md"
      })
  void inBothThemes(String name) {
    ConsolePage page = new ConsolePage(SETUP);
    SETUP.browser().get(page.origin() + "/ui/manual?page=" + name);
    for (String scheme : List.of("dark", "light")) {
      SETUP.browser().showOn(1280, scheme);
      page.checkAccessible(".manual", 1280);
    }
  }
}
