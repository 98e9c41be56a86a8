package io.kittenfs.browser.drawn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;

/**
 * Sets when an object expires.
 *
 * @param days 0 for never
 */
record Expire(String subject, long days) implements Action {
  @Override
  public String kind() {
    return "expiry";
  }

  @Override
  public void start(ConsoleTab tab) {
    tab.openObject(subject);
    tab.press("Expiry");
    tab.fill(days == 0 ? "never" : days + "d");
  }

  @Override
  public List<Change> changes(StoreState state, Outcome outcome) {
    return Stream.ofNullable(state.objects().get(subject))
        .map(old -> Change.put(subject, old.expiringIn(days)))
        .toList();
  }

  @Override
  public void check(Outcome outcome, List<Change> done) {
    assertThat(outcome.asked()).contains(Items.nameOf(subject), "for good");
  }
}
