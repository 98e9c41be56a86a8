package io.kittenfs.browser;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** A part of a name finds files in all folders below. */
@NeedsChromium
class SearchIT extends WithAndWithoutSecret {

  @Test
  void inAnyCase() {
    openWith("docs/2026/Invoice.pdf", "invoices/other", "my-invoice");
    page.find("input[type=search]").sendKeys("invoice", Keys.ENTER);
    page.awaitText("2 found in 3 objects.");
    page.awaitNames("docs/2026/Invoice.pdf", "my-invoice");
    page.press("my-invoice");
    page.press("Delete");
    page.awaitText("1 found in 2 objects.");
  }

  @Test
  void aStoppedSearchSaysSo() {
    openWith("a");
    // Holds back the answers to lists.
    browser.executeCdpCommand(
        "Fetch.enable", Map.of("patterns", List.of(Map.of("urlPattern", "*limit=500"))));
    try {
      page.find("input[type=search]").sendKeys("a", Keys.ENTER);
      page.awaitText("Searching");
      page.press("Stop");
      page.awaitText("The search is incomplete. It was stopped.");
    } finally {
      browser.executeCdpCommand("Fetch.disable", Map.of());
    }
  }
}
