package io.kittenfs.browser.drawn;

import static io.kittenfs.browser.drawn.Items.isFolder;
import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.browser.drawn.Memory.Deletion;
import java.util.List;

/** Restores a deleted object, or what the last deletion has taken from a folder. */
record Restore(DeletedRow row) implements Action {
  @Override
  public String kind() {
    return isFolder(subject()) ? "restore folder" : "restore file";
  }

  @Override
  public String subject() {
    return row.subject();
  }

  @Override
  public void start(ConsoleTab tab) {
    row.select(tab);
    tab.press("Restore");
  }

  @Override
  public List<Change> changes(StoreState state, Outcome outcome) {
    int last = row.deletions().values().stream().mapToInt(Deletion::number).max().orElseThrow();
    return row.deletions().entrySet().stream()
        .filter(it -> it.getValue().number() == last && !state.objects().containsKey(it.getKey()))
        .map(it -> Change.put(it.getKey(), it.getValue().object().orElseThrow()))
        .toList();
  }

  @Override
  public void check(Outcome outcome, List<Change> done) {
    assertThat(Texts.count(outcome.told(), "Restored # object")).isEqualTo(done.size());
  }

  @Override
  public boolean hasUndo() {
    return true;
  }
}
