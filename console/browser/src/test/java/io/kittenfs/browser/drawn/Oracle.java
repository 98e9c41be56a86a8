package io.kittenfs.browser.drawn;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.kittenfs.browser.drawn.StoreState.Stored;
import io.kittenfs.browser.drawn.StoreState.Version;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The rules that hold for all actions. */
final class Oracle {
  /** The words by which a question says that the settings of a bucket cannot come back. */
  private static final Pattern SETTINGS_ARE_FINAL =
      Pattern.compile("removed for good|Undo brings back only the objects");

  private final StateReader reader;
  private final Memory memory;

  Oracle(StateReader reader, Memory memory) {
    this.reader = reader;
    this.memory = memory;
  }

  /** Checks an action that the user has agreed to, and returns the changes that have happened. */
  List<Change> checkDone(Action action, Outcome outcome) {
    StoreState before = outcome.before();
    StoreState after = outcome.after();
    if (outcome.isDisturbed() && outcome.hasTrouble() && after.equals(before)) {
      return List.of();
    }
    Set<Change> planned = Set.copyOf(action.changes(outcome.planned(), outcome));
    List<Change> done =
        action.changes(before, outcome).stream()
            .filter(change -> isDue(change, planned.contains(change), outcome))
            .toList();
    Map<String, Stored> expected = new TreeMap<>(before.objects());
    done.forEach(change -> change.applyTo(expected));
    assertSame("objects", expected, after.objects());
    assertThat(after.settings()).as("settings").isEqualTo(action.settings(outcome));
    Set<String> changed = keysOf(done);
    assertSame(
        "histories of other keys",
        Maps.filterKeys(
            before.history(), key -> !changed.contains(key) && !action.concernsHistoryOf(key)),
        Maps.filterKeys(
            after.history(), key -> !changed.contains(key) && !action.concernsHistoryOf(key)));
    checkVersionsStay(changed, before, after);
    checkVisitor(after);
    checkReturnsToPublic(changed, outcome);
    action.check(outcome, done);
    return done;
  }

  /**
   * A change must happen if the second tab has left its keys alone. Otherwise it may happen, unless
   * it would delete, replace or alter a content that the question did not know.
   */
  private static boolean isDue(Change change, boolean wasPlanned, Outcome outcome) {
    StoreState planned = outcome.planned();
    StoreState before = outcome.before();
    if (wasPlanned && change.keys().stream().noneMatch(key -> planned.differsAt(key, before))) {
      return true;
    }
    return change.isDoneIn(outcome.after())
        && !change.isDoneIn(before)
        && change.keys().stream()
            .filter(key -> before.objects().containsKey(key) && !change.movesAway(key))
            .allMatch(key -> before.contentOf(key).equals(planned.contentOf(key)));
  }

  /**
   * Checks an undo.
   *
   * @param done what the action has changed
   * @param between the state when Undo was pressed; the second tab may have changed it
   */
  void checkUndone(Outcome outcome, List<Change> done, StoreState between, StoreState undone) {
    StoreState before = outcome.before();
    StoreState after = outcome.after();
    Set<String> disputed =
        keysOf(
            done.stream()
                .filter(it -> it.keys().stream().anyMatch(key -> after.differsAt(key, between)))
                .toList());
    Map<String, Stored> expected = new TreeMap<>(between.objects());
    for (String key : Sets.difference(keysOf(done), disputed)) {
      expected.compute(key, (same, present) -> before.objects().get(key));
      assertThat(undone.lockOf(key).daysAfter())
          .as("the lock of %s after Undo", key)
          .isGreaterThanOrEqualTo(before.lockOf(key).daysAfter());
    }
    assertSame(
        "objects after Undo",
        Maps.filterKeys(expected, key -> !disputed.contains(key)),
        Maps.filterKeys(undone.objects(), key -> !disputed.contains(key)));
    assertThat(
            Sets.difference(
                Sets.difference(between.places().keySet(), after.places().keySet()),
                undone.places().keySet()))
        .as("contents of the second tab that Undo has removed")
        .isEmpty();
    if (between.equals(after)) {
      checkSettingsAreBack(before, outcome.asked(), undone);
    }
    checkVersionsStay(before.history().keySet(), before, undone);
    checkVisitor(undone);
  }

  /** Checks a change that has broken off, and was then cancelled and undone. */
  void checkGivenUp(StoreState before, StoreState undone, String asked) {
    assertSame("objects after Cancel and Undo", before.objects(), undone.objects());
    checkSettingsAreBack(before, asked, undone);
    checkVersionsStay(before.history().keySet(), before, undone);
    checkVisitor(undone);
  }

  private static void checkSettingsAreBack(StoreState before, String asked, StoreState undone) {
    Settings expected = before.settings();
    if (SETTINGS_ARE_FINAL.matcher(asked).find()) {
      for (String bucket : before.buckets()) {
        if (asked.contains(bucket) && undone.settings().equals(expected.without(bucket))) {
          return;
        }
      }
    }
    assertThat(undone.settings()).as("settings after Undo").isEqualTo(expected);
    assertThat(undone.buckets()).as("buckets after Undo").containsAll(before.buckets());
  }

  /** Checks that nothing at all has changed, not even a history. */
  static void checkUnchanged(String when, StoreState before, StoreState after) {
    assertSame("objects " + when, before.objects(), after.objects());
    assertSame("histories " + when, before.history(), after.history());
    assertThat(after.settings()).as("settings " + when).isEqualTo(before.settings());
    assertThat(after.buckets()).as("buckets " + when).isEqualTo(before.buckets());
    assertThat(after.readable()).as("public keys " + when).isEqualTo(before.readable());
    assertThat(after.linked()).as("links " + when).isEqualTo(before.linked());
  }

  /** A bucket with versions loses none. A hold or a retention stays with its version. */
  private static void checkVersionsStay(Set<String> keys, StoreState before, StoreState after) {
    for (String key : keys) {
      for (Version old : before.historyOf(key)) {
        if (before.settings().keepVersionsOf(key) && !old.digest().isEmpty()) {
          assertThat(after.historyOf(key))
              .as("the history of %s keeps %s", key, old)
              .anyMatch(it -> it.digest().equals(old.digest()) && it.lock().isAtLeast(old.lock()));
        }
      }
    }
  }

  /** A visitor can read and list exactly what the settings say, which the actions have checked. */
  private void checkVisitor(StoreState state) {
    Settings settings = state.settings();
    assertThat(state.readable())
        .as("what a visitor can read")
        .isEqualTo(
            Sets.filter(
                state.objects().keySet(), key -> !Stock.isOfCrowd(key) && settings.letRead(key)));
    state.objects().keySet().stream()
        .map(Items::parentOf)
        .distinct()
        .forEach(folder ->
            assertThat(reader.isListable(folder))
                .as("a visitor can list " + folder)
                .isEqualTo(settings.letList(folder)));
  }

  /**
   * What was private when it was deleted or replaced returns to the public only after a question.
   */
  private void checkReturnsToPublic(Set<String> changed, Outcome outcome) {
    StoreState after = outcome.after();
    Set<String> present = outcome.before().places().keySet();
    for (String key : Sets.intersection(changed, after.readable())) {
      String content = after.contentOf(key);
      if (!present.contains(content) && memory.wasPrivate(content)) {
        assertThat(outcome.asked()).as("%s was private, and is public now", key).contains("public");
      }
    }
  }

  private static Set<String> keysOf(List<Change> changes) {
    return changes.stream().flatMap(it -> it.keys().stream()).collect(Collectors.toSet());
  }

  /** Reports only the first differences. */
  private static <V> void assertSame(String what, Map<String, V> expected, Map<String, V> actual) {
    assertThat(
            Sets.union(expected.keySet(), actual.keySet()).stream()
                .filter(key -> !Objects.equals(expected.get(key), actual.get(key)))
                .limit(4)
                .map(key ->
                    "%n%s should be %s, but is %s"
                        .formatted(key, expected.get(key), actual.get(key))))
        .as(what)
        .isEmpty();
  }
}
