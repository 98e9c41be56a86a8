package io.kittenfs.browser.drawn;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import io.kittenfs.browser.drawn.StoreState.Version;
import java.util.List;
import java.util.Set;

/** Destroys deleted objects with all their versions, unless a lock keeps one of those. */
record FreeSpace(DeletedRow row) implements Action {
  @Override
  public String kind() {
    return "free space";
  }

  @Override
  public String subject() {
    return row.subject();
  }

  @Override
  public void start(ConsoleTab tab) {
    row.select(tab);
    tab.press("Free space");
  }

  @Override
  public boolean concernsHistoryOf(String key) {
    return row.deletions().containsKey(key);
  }

  @Override
  public void check(Outcome outcome, List<Change> done) {
    Set<String> keys = row.deletions().keySet();
    Set<String> unlocked =
        Sets.filter(
            keys,
            key -> outcome.planned().historyOf(key).stream().noneMatch(it -> it.lock().protects()));
    Set<String> meant =
        Sets.filter(unlocked, key -> !outcome.planned().differsAt(key, outcome.before()));
    for (String key : keys) {
      assertThat(outcome.after().historyOf(key))
          .as("the history of " + key)
          .isEqualTo(meant.contains(key) ? List.<Version>of() : outcome.before().historyOf(key));
    }
    assertThat(Texts.count(outcome.asked(), "destroys # object")).isEqualTo(unlocked.size());
    assertThat(Texts.count(outcome.told(), "Destroyed # object")).isEqualTo(meant.size());
    assertThat(unlocked.isEmpty() || outcome.says("cannot be undone"))
        .as("the question calls it final")
        .isTrue();
  }
}
