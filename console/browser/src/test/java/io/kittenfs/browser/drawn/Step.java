package io.kittenfs.browser.drawn;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.FaultyRelay;
import io.kittenfs.fixture.FaultyRelay.Cut;
import io.kittenfs.fixture.FaultyRelay.Fault;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/** Takes one action through its questions, its broken connections and its undo. Used once. */
final class Step {
  private static final int MAX_ROUNDS = 8;
  private static final Pattern CHANGE =
      Pattern.compile("(PUT|POST|PATCH|DELETE) (?!\\S*(dry_run|/kv:move))");

  /** What all steps of a sequence share. */
  record Stage(
      Choices choices,
      FaultyRelay relay,
      StateReader reader,
      Memory memory,
      Oracle oracle,
      Journal journal) {}

  /** The chance of each event, from 0 to 1. */
  record Odds(double cut, double giveUp, double meanwhile, double cancel, double undo) {}

  private final Action action;
  private final ConsoleTab tab;
  private final Odds odds;
  private final Runnable secondTab;
  private final Choices choices;
  private final FaultyRelay relay;
  private final StateReader reader;
  private final Memory memory;
  private final Oracle oracle;
  private final Journal journal;

  /** By their titles, so that a question that is asked anew replaces the outdated one. */
  private final Map<String, String> asked = new LinkedHashMap<>();

  private StoreState planned;
  private StoreState before;
  private boolean wasCut;
  private boolean wasDisturbed;

  /**
   * Prepares a step.
   *
   * @param secondTab changes something nearby, and returns to this tab
   */
  Step(Stage stage, Action action, ConsoleTab tab, Odds odds, Runnable secondTab) {
    this.action = action;
    this.tab = tab;
    this.odds = odds;
    this.secondTab = secondTab;
    choices = stage.choices();
    relay = stage.relay();
    reader = stage.reader();
    memory = stage.memory();
    oracle = stage.oracle();
    journal = stage.journal();
    planned = memory.now();
    before = planned;
  }

  void run() {
    if (happens(odds.cut())) {
      prepareCut(action.requests(before));
    }
    action.start(tab);
    for (int round = 0; round < MAX_ROUNDS; round++) {
      if (mendCut()) {
        if (action.hasUndo() && !tab.question().isEmpty() && happens(odds.giveUp())) {
          giveUp();
          return;
        }
        repeat();
      } else if (tab.question().isEmpty() || !tab.error().isEmpty()) {
        finish();
        return;
      } else if (!answer()) {
        return;
      }
    }
    throw new AssertionError("The console does not stop asking: " + tab.question());
  }

  private boolean happens(double chance) {
    return choices.nextDouble() < chance;
  }

  /** An upload waits for the end of an outage by itself, so it loses only one connection. */
  private void prepareCut(int requests) {
    int earlier = choices.nextInt(Math.max(1, requests));
    AtomicInteger seen = new AtomicInteger();
    Cut cut =
        new Cut(
            piece -> CHANGE.matcher(piece).lookingAt() && seen.getAndIncrement() == earlier,
            choices.nextInt(3) > 0,
            action instanceof Upload || choices.nextInt(4) == 0 ? Fault.NONE : Fault.OUTAGE);
    journal.note(
        "  to be cut: request %d of %d, arrives: %s, then: %s"
            .formatted(earlier + 1, requests, cut.arrives(), cut.then()));
    relay.begin(cut);
  }

  /** Ends an outage. Returns whether the page has reported it, and so has not gone on by itself. */
  private boolean mendCut() {
    if (odds.cut() == 0 || !relay.hasStruck()) {
      return false;
    }
    relay.begin(Fault.NONE);
    wasCut = true;
    boolean isReported = tab.reportsOutage();
    journal.event(
        isReported ? "cut, and reported" : "cut, and repeated by the browser",
        tab.error() + tab.tray());
    return isReported;
  }

  private void repeat() {
    if (!tab.question().isEmpty()) {
      tab.agree();
    } else if (tab.offers("Try again")) {
      tab.pressInTray("Try again");
    } else {
      Oracle.checkUnchanged("after a failure that offers no way to go on", before, reader.read());
      action.start(tab);
    }
  }

  /** Cancels a change that has broken off, and undoes what it has done. */
  private void giveUp() {
    tab.cancel();
    if (tab.offers("Undo")) {
      tab.pressInTray("Undo");
      // During the outage, the console could not learn who was able to read them before.
      if (tab.question().startsWith("Undo?")) {
        tab.agree();
      }
    }
    journal.event("Cancel and Undo after a cut", tab.tray());
    oracle.checkGivenUp(before, memory.update(), String.join("\n", asked.values()));
  }

  /** Answers the open question. Returns false for Cancel. */
  private boolean answer() {
    String question = tab.question();
    journal.question(question);
    asked.put(question.lines().findFirst().orElseThrow(), question);
    planned = before;
    if (!wasCut && !wasDisturbed && happens(odds.meanwhile())) {
      wasDisturbed = true;
      Oracle.checkUnchanged("before the answer", before, reader.read());
      secondTab.run();
      before = memory.now();
    }
    if (happens(odds.cancel())) {
      journal.event("Cancel", "");
      tab.cancel();
      Oracle.checkUnchanged("after Cancel", before, reader.read());
      return false;
    }
    tab.agree();
    return true;
  }

  private void finish() {
    String error = tab.error();
    if (odds.cut() > 0) {
      relay.begin(Fault.NONE);
    }
    if (!error.isEmpty()) {
      tab.cancel();
    }
    String told = error + "\n" + tab.tray();
    boolean hasTrouble = !error.isEmpty() || tab.showsTrouble();
    journal.event(hasTrouble ? "done in part, or refused" : "done", told);
    Outcome outcome =
        new Outcome(
            planned, before, memory.update(), String.join("\n", asked.values()), told, hasTrouble);
    List<Change> done = oracle.checkDone(action, outcome);
    int offers = Collections.frequency(tab.texts("#tray button"), "Undo");
    assertThat(offers).as("buttons Undo").isBetween(action.hasUndo() && !done.isEmpty() ? 1 : 0, 1);
    if (offers == 1 && happens(odds.undo())) {
      undo(outcome, done);
    }
  }

  private void undo(Outcome outcome, List<Change> done) {
    if (happens(odds.meanwhile())) {
      secondTab.run();
    }
    StoreState between = memory.now();
    if (happens(odds.cut())) {
      prepareCut(action.requests(before));
    }
    tab.pressInTray("Undo");
    if (tab.question().startsWith("Undo?")) {
      assertThat(tab.question()).containsAnyOf("Will be public", "Will be shared");
      tab.agree();
    }
    if (mendCut()) {
      if (tab.question().isEmpty()) {
        tab.pressInTray("Undo");
      } else {
        tab.agree();
      }
    }
    journal.event("Undo", tab.tray());
    assertThat(tab.reportsOutage()).as("the page still reports the outage").isFalse();
    oracle.checkUndone(outcome, done, between, memory.update());
  }
}
