package io.kittenfs.browser.drawn;

import com.google.common.collect.Multiset;
import io.kittenfs.browser.drawn.Step.Odds;
import io.kittenfs.browser.drawn.Step.Stage;
import io.kittenfs.browser.drawn.Stock.Kind;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.FaultyRelay;
import io.kittenfs.fixture.FaultyRelay.Fault;
import io.kittenfs.http.RawClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Runs drawn actions in one tab, while a second tab interferes and connections break. */
public final class Sequence {
  private static final Odds USUAL = new Odds(0.35, 0.3, 0.25, 0.1, 0.6);
  private static final Odds UNDISTURBED = new Odds(0, 0, 0, 0, 0);
  private static final Odds ALWAYS_CUT = new Odds(1, 0.3, 0, 0, 1);

  private final ConsoleTab first;
  private final ConsoleTab second;
  private final Stock stock;
  private final Deck deck;
  private final Stage stage;
  private final List<String> failures = new ArrayList<>();

  /**
   * Prepares a sequence.
   *
   * @param server an empty store that requires a token
   * @param relay by which only the first tab reaches that store
   * @param directory for the files of uploads
   * @param counts receives the name of each action, question and event
   */
  public Sequence(
      Choices choices,
      RawClient server,
      FaultyRelay relay,
      ConsoleTab first,
      ConsoleTab second,
      Path directory,
      Multiset<String> counts) {
    this.first = first;
    this.second = second;
    AdminClient admin = new AdminClient(server);
    StateReader reader = new StateReader(admin);
    Memory memory = new Memory(reader);
    stock = new Stock(admin, choices);
    deck = new Deck(choices, memory, stock, directory);
    stage =
        new Stage(choices, relay, reader, memory, new Oracle(reader, memory), new Journal(counts));
  }

  /**
   * Runs so many actions, and then one on a large folder. Each action begins with the state that it
   * finds, so the sequence goes on after a failure, and reports all of them with its steps.
   */
  public void run(int actions) {
    first.bringToFront();
    for (int number = 1; number <= actions; number++) {
      if (stock.refill(stage.memory().now())) {
        stage.memory().update();
      }
      attempt(number, () -> deck.draw(first), USUAL);
    }
    attempt(actions + 1, deck::drawOnCrowd, ALWAYS_CUT);
    if (!failures.isEmpty()) {
      throw new AssertionError(String.join("\n", failures) + "\nThe steps:\n" + stage.journal());
    }
  }

  private void attempt(int number, Supplier<Action> drawn, Odds odds) {
    try {
      Action action = drawn.get();
      stage.journal().note(number + ". " + action);
      stage.journal().count("action: " + action.kind());
      stage
          .journal()
          .count("in a bucket: " + Kind.of(action.subject(), stage.memory().now().settings()));
      new Step(stage, action, first, odds, () -> interfereWith(action)).run();
    } catch (AssertionError e) {
      failures.add("Step " + number + ": " + e.getMessage().strip());
      stage.journal().note("  FAILED");
      stage.memory().update();
    } finally {
      stage.relay().begin(Fault.NONE);
    }
  }

  private void interfereWith(Action action) {
    Action other = deck.drawNear(action);
    stage.journal().event("second tab", other);
    second.bringToFront();
    try {
      new Step(stage, other, second, UNDISTURBED, () -> {}).run();
    } finally {
      first.bringToFront();
    }
    stage.journal().note("  back in the first tab");
  }
}
