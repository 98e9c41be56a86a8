package io.kittenfs.browser.drawn;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.browser.drawn.StoreState.Lock;
import io.kittenfs.browser.drawn.StoreState.Version;
import java.util.List;
import java.util.Locale;

/**
 * Sets or releases the legal hold of an object, or extends its retention.
 *
 * @param shown its present version when the action was drawn
 * @param wanted differs from the lock of that either in the hold or in the retention
 */
record LockObject(String subject, Version shown, Lock wanted) implements Action {
  private boolean isHold() {
    return shown.lock().hasHold() != wanted.hasHold();
  }

  @Override
  public String kind() {
    return isHold() ? "legal hold" : "retention";
  }

  @Override
  public void start(ConsoleTab tab) {
    tab.openObject(subject);
    if (isHold()) {
      tab.press(wanted.hasHold() ? "Set legal hold" : "Release legal hold");
    } else {
      tab.press("Change retention");
      tab.fill(wanted.days() + "d");
      tab.choose(wanted.mode().toUpperCase(Locale.ROOT));
    }
  }

  @Override
  public boolean concernsHistoryOf(String key) {
    return key.equals(subject);
  }

  /** The lock goes to the version that was shown, even if that is an old one by now. */
  @Override
  public void check(Outcome outcome, List<Change> done) {
    assertThat(outcome.after().historyOf(subject))
        .hasSameSizeAs(outcome.before().historyOf(subject))
        .allSatisfy(it -> {
          if (it.id().equals(shown.id())) {
            assertThat(it.lock())
                .usingRecursiveComparison()
                .ignoringFields("daysAfter")
                .isEqualTo(wanted);
          } else {
            assertThat(it).isIn(outcome.before().historyOf(subject));
          }
        });
    if (!isHold() && wanted.mode().equals("compliance")) {
      assertThat(outcome.asked()).contains("Nobody can end that early");
    }
  }
}
