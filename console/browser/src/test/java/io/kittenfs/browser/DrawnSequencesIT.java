package io.kittenfs.browser;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import io.kittenfs.browser.drawn.ConsoleTab;
import io.kittenfs.browser.drawn.Sequence;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.FaultyRelay;
import io.kittenfs.fixture.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WindowType;

/**
 * In drawn sequences of actions, with a second tab and broken connections, the store changes
 * exactly as each question says. Cancel changes nothing, Undo restores the state before unless the
 * question has called the step final, and nothing becomes public or private without a question.
 */
@NeedsChromium
class DrawnSequencesIT {
  @RegisterExtension private static final SharedSetup SETUP = SharedSetup.open();

  private static final int ACTIONS = 35;

  @TempDir private Path directory;

  @Test
  void theStoreChangesAsTheQuestionsSay() {
    Multiset<String> counts = TreeMultiset.create();
    try {
      Seeds.share(20, choices -> run(choices, counts));
    } finally {
      counts.forEachEntry((name, count) -> System.out.printf("%5d %s%n", count, name));
    }
  }

  private void run(Choices choices, Multiset<String> counts) throws IOException {
    counts.add("seeds");
    try (SmallCluster store = SmallCluster.guarded(Files.createTempDirectory(directory, "store"));
        FaultyRelay relay = new FaultyRelay(store.port())) {
      String token = store.token();
      ConsoleTab first = logIn(relay.port(), token);
      ConsoleTab second = logIn(store.port(), token);
      new Sequence(choices, store.master(), relay, first, second, directory, counts).run(ACTIONS);
    } finally {
      SETUP.browser().openNewWindow();
    }
  }

  private static ConsoleTab logIn(int port, String token) {
    Chromium browser = SETUP.browser();
    browser.switchTo().newWindow(WindowType.TAB);
    new ConsolePage(browser, "http://" + Chromium.HOST_NAME + ":" + port).logInHere(token);
    return new ConsoleTab(browser);
  }
}
