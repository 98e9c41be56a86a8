package io.kittenfs.browser.drawn;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.browser.drawn.StoreState.Stored;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Uploads files. Either all names are new, or all exist.
 *
 * @param contents by the name of the file
 * @param directory for the files
 */
record Upload(String subject, Map<String, String> contents, boolean replaces, Path directory)
    implements Action {
  @Override
  public String kind() {
    return replaces ? "replace" : "upload";
  }

  @Override
  public void start(ConsoleTab tab) {
    tab.open("keys", subject);
    tab.upload(contents.keySet().stream().map(this::write).toList());
  }

  private Path write(String name) {
    try {
      return Files.writeString(directory.resolve(name), contents.get(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public List<Change> changes(StoreState state, Outcome outcome) {
    Map<String, String> headers = Map.of("Content-Type", "text/plain; charset=utf-8");
    return contents.entrySet().stream()
        .map(file -> Change.put(subject + file.getKey(), new Stored(file.getValue(), headers, 0)))
        .toList();
  }

  @Override
  public void check(Outcome outcome, List<Change> done) {
    if (!outcome.hasTrouble()) {
      assertThat(Texts.count(outcome.told(), "Stored # object")).isEqualTo(done.size());
    }
    for (String name : replaces ? contents.keySet() : Set.<String>of()) {
      Stored old = outcome.planned().objects().get(subject + name);
      assertThat(outcome.asked()).contains(subject + name);
      if (old != null && (old.days() > 0 || old.headers().containsKey("Kitten-Tags"))) {
        assertThat(outcome.asked()).contains("loses its tags and its expiry");
      }
    }
  }

  @Override
  public boolean hasUndo() {
    return replaces;
  }

  @Override
  public int requests(StoreState state) {
    return contents.size() * (replaces ? 2 : 1);
  }

  @Override
  public String toString() {
    return "Upload[" + contents + " to " + subject + "]";
  }
}
