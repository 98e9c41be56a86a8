package io.kittenfs.browser.drawn;

import static io.kittenfs.browser.drawn.Items.covers;

import com.google.common.collect.Maps;
import io.kittenfs.browser.drawn.Memory.Deletion;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A row of the page Deleted.
 *
 * @param folder whose page shows it
 * @param subject the object or folder of the row
 * @param deletions of its objects, by key
 */
record DeletedRow(String folder, String subject, Map<String, Deletion> deletions) {
  /** Looks at the page of a folder for the row that has a deleted key. */
  static DeletedRow find(ConsoleTab tab, String folder, String key, Memory memory) {
    tab.open("deleted", folder);
    // A folder has a link, and an object of the same name has none.
    List<String> items =
        Stream.concat(
                tab.texts("a.item > span:first-of-type").stream().map(name -> folder + name + "/"),
                tab.texts("div.item > span:first-of-type").stream().map(name -> folder + name))
            .toList();
    String item =
        items.stream()
            .filter(it -> covers(it, key))
            .findAny()
            .orElseThrow(() -> new AssertionError("Deleted has " + items + ", but not " + key));
    return new DeletedRow(
        folder, item, Maps.filterKeys(memory.deletions(), it -> covers(item, it)));
  }

  boolean isKnown() {
    return deletions.values().stream().allMatch(it -> it.object().isPresent());
  }

  void select(ConsoleTab tab) {
    tab.open("deleted", folder);
    tab.press("Select " + subject.substring(folder.length()).replaceFirst("/$", ""));
  }

  @Override
  public String toString() {
    return subject;
  }
}
