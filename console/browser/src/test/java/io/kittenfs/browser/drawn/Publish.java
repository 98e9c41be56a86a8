package io.kittenfs.browser.drawn;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Collections2;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sets who can read a folder, and all folders inside it.
 *
 * @param access {@code private}, {@code read} or {@code list}
 */
record Publish(String subject, String access) implements Action {
  @Override
  public String kind() {
    return access.equals("private") ? "make private" : "make public";
  }

  @Override
  public void start(ConsoleTab tab) {
    tab.open("keys", subject);
    tab.press(
        Iterables.getOnlyElement(
            Collections2.filter(
                tab.texts(".heading button"),
                name -> name.matches("Private|Public|Partly public"))));
    tab.choose(access);
  }

  /** A folder cannot be more private than the one above it, so the console must refuse that. */
  private boolean isPossible(Settings settings) {
    String parent = Items.parentOf(subject);
    return access.equals("list")
        || (access.equals("read") ? !settings.letList(parent) : !settings.letRead(parent));
  }

  @Override
  public Settings settings(Outcome outcome) {
    Settings before = outcome.before().settings();
    if (!isPossible(before)) {
      return before;
    }
    Map<String, Boolean> folders =
        new TreeMap<>(Maps.filterKeys(before.publicFolders(), it -> !it.startsWith(subject)));
    if (!access.equals("private")) {
      folders.put(subject, access.equals("list"));
    }
    return new Settings(before.buckets(), folders);
  }

  @Override
  public void check(Outcome outcome, List<Change> done) {
    assertThat(outcome.asked()).contains(subject);
    assertThat(outcome.hasTrouble())
        .as("it is refused")
        .isNotEqualTo(isPossible(outcome.before().settings()));
  }
}
