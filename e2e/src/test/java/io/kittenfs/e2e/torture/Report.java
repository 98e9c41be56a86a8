package io.kittenfs.e2e.torture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * The report of a run: a self-contained HTML page, which is complete after each round, even if the
 * run is interrupted. Not thread-safe.
 */
public final class Report {
  /**
   * Maximum size of the page. When it is exceeded, rounds without errors are added without
   * drawings.
   */
  private static final long MAX_CHARACTERS = 4_000_000;

  private final Path file;
  private final String title;
  private final List<RoundSection> rounds = new ArrayList<>();
  private long characters;

  /**
   * @param file to write, in an existing directory
   * @param title of the page
   */
  public Report(Path file, String title) {
    this.file = file;
    this.title = title;
  }

  /** Adds a round and rewrites the page. Does not keep the requests of the round. */
  public void add(RoundResult round) throws IOException {
    RoundSection section = RoundSection.of(rounds.size() + 1, round);
    if (section.isGood() && characters + section.html().length() > MAX_CHARACTERS) {
      section = section.withoutDrawing();
    }
    characters += section.html().length();
    rounds.add(section);
    Path next = file.resolveSibling(file.getFileName() + ".next");
    Files.writeString(next, new Page(title, rounds).html());
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }
}
