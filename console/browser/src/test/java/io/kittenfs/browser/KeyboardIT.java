package io.kittenfs.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/** The list has the keys of a file manager. */
@NeedsChromium
class KeyboardIT extends WithAndWithoutSecret {

  @Test
  void arrowsDeleteUndoAndRename() {
    openWith("a", "b", "c.txt");
    page.type(Keys.ARROW_DOWN, Keys.ARROW_DOWN, Keys.DELETE);
    page.awaitText("Deleted 1 object");
    page.awaitNames("a", "c.txt");
    assertThat(page.texts(":focus")).containsExactly("c.txt");
    new Actions(browser).keyDown(Keys.CONTROL).sendKeys("z").keyUp(Keys.CONTROL).perform();
    page.awaitNames("a", "b", "c.txt");
    page.type(Keys.F2);
    page.find("dialog input");
    page.type("d", Keys.ENTER);
    page.awaitNames("a", "b", "d.txt");
  }

  @Test
  void shiftSelectsARange() {
    openWith("a", "b", "c", "d");
    page.press("Select b");
    new Actions(browser)
        .keyDown(Keys.SHIFT)
        .click(page.find("[aria-label='Select d']"))
        .keyUp(Keys.SHIFT)
        .perform();
    page.awaitText("3 selected");
    page.type(Keys.DELETE);
    page.awaitNames("a");
  }
}
