package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** A part of a name finds files and folders in all folders below. */
@NeedsChromium
class SearchIT extends WithAndWithoutSecret {

  @Test
  void inAnyCase() {
    openWith("docs/2026/Invoice.pdf", "invoices/other", "my-invoice");
    page.find("input[type=search]").sendKeys("invoice", Keys.ENTER);
    page.awaitText("3 found in 3 objects.");
    page.awaitNames("invoices", "docs/2026/Invoice.pdf", "my-invoice");
    page.press("my-invoice");
    page.press("Delete");
    page.awaitText("2 found in 2 objects.");
  }

  @Test
  void withSeveralWordsAndWithoutAccents() {
    openWith("a/Müller tax 2026.pdf", "a/Müller.pdf", "b/tax of Mu\u0308ller/x", "tax.pdf");
    page.find("input[type=search]").sendKeys("TAX  muller", Keys.ENTER);
    page.awaitNames("b/tax of Mu\u0308ller", "a/Müller tax 2026.pdf");
  }

  @Test
  void eachSpellingFindsTheOther() {
    openWith("a");
    Object missed =
        browser.executeAsyncScript(
            """
            const pairs = [['Straße', 'STRASSE'], ['Łódź', 'lodz'], ['Øre', 'ore'], ['İş', 'is'], ['ΟΔΌΣ', 'οδοσ'], ['ﬁn', 'FIN']];
            for (let code = 0xc0; code < 0x2000; code++) {
              const letter = String.fromCodePoint(code);
              const plain = letter.normalize('NFD').replace(/[\\u0300-\\u0333]/g, '');
              if (/\\p{Script=Latin}/u.test(letter)) pairs.push([letter, plain.toUpperCase()]);
            }
            import('/ui/match.js').then(({matcher}) => arguments[0](pairs.filter(([one, other]) =>
              !matcher(one)(`-${other}-`) || !matcher(other)(`-${one}-`) || matcher(one)('-'))));
            """);
    assertThat(missed).isEqualTo(List.of());
  }

  @Test
  void anEmptyFolderAndAnEmptyBucket() {
    change("POST", "/kv:buckets/vacant");
    cluster.put(folder + "vacant too/", "", ADMIN);
    page.open("keys/?find=vacant");
    page.awaitNames(folder + "vacant too", "vacant");
    change("DELETE", "/kv:buckets/vacant");
  }

  @Test
  void aFileInAFoundFolderMovesWithIt() {
    openWith("cats/cat", "dog");
    page.find("input[type=search]").sendKeys("cat", Keys.ENTER);
    page.awaitNames("cats", "cats/cat");
    page.press("Select all");
    page.press("Rename");
    enter("pets");
    await()
        .untilAsserted(() -> assertThat(stored()).containsExactly("dog=dog", "pets/cat=cats/cat"));
  }

  @Test
  void theFilterOfDeletedLooksInsideFolders() {
    openWith("kept", "trip/beach", "trip/hill");
    change("DELETE", "/kv?prefix=" + folder + "trip/");
    page.open("deleted/" + folder);
    page.awaitNames("trip");
    page.find("input[type=search]").sendKeys("beach");
    page.awaitNames("trip/beach");
    page.press("Select all");
    page.press("Restore");
    await()
        .untilAsserted(
            () -> assertThat(stored()).containsExactly("kept=kept", "trip/beach=trip/beach"));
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
