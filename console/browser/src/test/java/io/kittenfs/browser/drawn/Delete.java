package io.kittenfs.browser.drawn;

import static io.kittenfs.browser.drawn.Items.bucketOf;
import static io.kittenfs.browser.drawn.Items.isBucket;
import static io.kittenfs.browser.drawn.Items.isFolder;
import static io.kittenfs.browser.drawn.Items.nameOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** Deletes items of one folder. */
record Delete(List<String> items) implements Action {
  @Override
  public String kind() {
    return "delete " + (isBucket(subject()) ? "bucket" : isFolder(subject()) ? "folder" : "file");
  }

  @Override
  public String subject() {
    return items.getFirst();
  }

  @Override
  public void start(ConsoleTab tab) {
    tab.select(items);
    tab.press("Delete");
  }

  @Override
  public List<Change> changes(StoreState state, Outcome outcome) {
    return items.stream().flatMap(item -> state.keysOf(item).stream()).map(Change::delete).toList();
  }

  @Override
  public Settings settings(Outcome outcome) {
    Settings settings = outcome.before().settings();
    return isBucket(subject()) && !outcome.after().has(subject())
        ? settings.without(bucketOf(subject()))
        : settings;
  }

  @Override
  public void check(Outcome outcome, List<Change> done) {
    assertThat(Texts.count(outcome.told(), "Deleted # object")).isEqualTo(done.size());
    if (items.stream().anyMatch(Items::isFolder)) {
      assertThat(Texts.count(outcome.asked(), "Delete # object"))
          .isEqualTo(changes(outcome.planned(), outcome).size());
      items.forEach(item -> assertThat(outcome.asked()).contains(nameOf(item)));
    }
    if (isBucket(subject()) && !outcome.after().has(subject())) {
      assertThat(outcome.asked()).contains("are removed");
    } else if (isBucket(subject()) && !outcome.isDisturbed()) {
      assertThat(outcome.asked()).contains("stays with its settings");
    }
  }

  @Override
  public int requests(StoreState state) {
    return Math.ceilDiv(state.keysOf(subject()).size(), 1_000) + (isBucket(subject()) ? 1 : 0);
  }

  @Override
  public boolean hasUndo() {
    return true;
  }
}
