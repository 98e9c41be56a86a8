package io.kittenfs.browser.drawn;

import static io.kittenfs.browser.drawn.Items.bucketOf;
import static io.kittenfs.browser.drawn.Items.isBucket;
import static io.kittenfs.browser.drawn.Items.isFolder;
import static io.kittenfs.browser.drawn.Items.nameOf;
import static io.kittenfs.browser.drawn.Items.parentOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Renames an item, or moves items of one folder into another.
 *
 * @param target the new key of the item, or the folder for all items
 */
record Move(List<String> items, String target, boolean renames) implements Action {
  @Override
  public String kind() {
    return (renames ? "rename " : "move ")
        + (isBucket(subject()) ? "bucket" : isFolder(subject()) ? "folder" : "file");
  }

  @Override
  public String subject() {
    return items.getFirst();
  }

  @Override
  public void start(ConsoleTab tab) {
    tab.select(items);
    tab.press(renames ? "Rename" : "Move");
    tab.fill(renames ? nameOf(target) : target);
  }

  private String targetOf(String item) {
    return renames ? target : target + item.substring(parentOf(item).length());
  }

  /** The new key of each key that moves. None moves if one would be in the way of another. */
  private Map<String, String> pairs(StoreState state) {
    Map<String, String> pairs = new TreeMap<>();
    for (String item : items) {
      if (Items.covers(item, targetOf(item))) {
        return Map.of();
      }
      state
          .keysOf(item)
          .forEach(key -> pairs.put(key, targetOf(item) + key.substring(item.length())));
    }
    return Collections.disjoint(pairs.keySet(), pairs.values()) ? pairs : Map.of();
  }

  @Override
  public List<Change> changes(StoreState state, Outcome outcome) {
    return pairs(state).entrySet().stream()
        .map(it -> Change.move(it.getKey(), it.getValue(), state.objects().get(it.getKey())))
        .toList();
  }

  private boolean renamesBucket(StoreState state) {
    return renames && isBucket(subject()) && !state.has(target);
  }

  @Override
  public Settings settings(Outcome outcome) {
    Settings settings = outcome.before().settings();
    String bucket = bucketOf(subject());
    if (renamesBucket(outcome.before())) {
      settings = settings.copied(bucket, bucketOf(target));
    }
    return isBucket(subject()) && !outcome.after().has(subject())
        ? settings.without(bucket)
        : settings;
  }

  @Override
  public void check(Outcome outcome, List<Change> done) {
    StoreState before = outcome.before();
    StoreState after = outcome.after();
    Map<String, String> moved =
        Maps.filterKeys(pairs(before), key -> !after.objects().containsKey(key));
    assertThat(Texts.count(outcome.told(), "Moved (?:only )?# object")).isEqualTo(done.size());
    if (moved.isEmpty()) {
      return;
    }
    Predicate<String> wasPublic = before.settings()::letRead;
    Predicate<String> isPublic = key -> after.settings().letRead(moved.get(key));
    Texts.assertNames(
        outcome,
        "@ will be replaced",
        Maps.filterValues(moved, before.objects()::containsKey).values());
    Texts.assertNames(
        outcome,
        "@ will be public",
        Maps.filterKeys(moved, key -> !wasPublic.test(key) && isPublic.test(key)).values());
    Texts.assertNames(
        outcome,
        "@ will no longer be public",
        Maps.filterKeys(moved, key -> wasPublic.test(key) && !isPublic.test(key)).keySet());
    Texts.assertNames(
        outcome,
        "links to @ will (?:no longer work|stay on the old name)",
        Maps.filterKeys(moved, before.linked()::contains).keySet());
    Texts.assertNames(
        outcome, "will lead to @\\.", Maps.filterValues(moved, after.linked()::contains).values());
    Texts.assertNames(
        outcome,
        "@ will get the lock",
        Maps.filterValues(moved, key -> after.lockOf(key).protects()).values());
    if (!outcome.isDisturbed()) {
      checkFolders(outcome);
    }
  }

  private void checkFolders(Outcome outcome) {
    StoreState before = outcome.before();
    assertThat(outcome.says("will be merged"))
        .as("the question names a merge")
        .isEqualTo(items.stream().anyMatch(item -> isFolder(item) && before.has(targetOf(item))));
    if (isBucket(subject())) {
      boolean remains = outcome.after().has(subject());
      assertThat(outcome.says("will remain"))
          .as("the question says that the bucket remains")
          .isEqualTo(remains);
      if (!remains && !renamesBucket(before)) {
        boolean hasSettings =
            !before.settings().without(bucketOf(subject())).equals(before.settings());
        assertThat(outcome.asked())
            .contains(hasSettings ? "will be removed for good" : "will be deleted");
      }
    }
  }

  @Override
  public int requests(StoreState state) {
    return Math.ceilDiv(pairs(state).size(), 1_000)
        + (isBucket(subject()) ? 1 : 0)
        + (renamesBucket(state) ? 1 : 0);
  }

  @Override
  public boolean hasUndo() {
    return true;
  }
}
