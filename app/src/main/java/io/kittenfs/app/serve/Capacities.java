package io.kittenfs.app.serve;

import io.kittenfs.cli.ArgumentEcho;
import io.kittenfs.error.KittenException;
import io.kittenfs.text.SizeText;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/** The sizes in {@code --capacity} of {@code kittenfs serve}, as text that each worker checks. */
record Capacities(Map<Path, String> byDirectory) {
  /**
   * Parses entries such as {@code 1TB} (for all directories) and {@code /mnt/a=500GB} (for one). An
   * entry for one directory overrides the general one.
   *
   * @throws KittenException if an entry names another directory
   */
  static Capacities parse(List<String> entries, List<Path> directories) {
    List<Path> known = directories.stream().map(Capacities::absolute).toList();
    Map<Path, String> sizes = new HashMap<>();
    for (String entry : entries) {
      int split = entry.lastIndexOf('=');
      String size = entry.substring(split + 1).strip();
      if (split < 0) {
        known.forEach(directory -> sizes.putIfAbsent(directory, size));
        continue;
      }
      Path directory = absolute(Path.of(entry.substring(0, split).strip()));
      if (!known.contains(directory)) {
        throw KittenException.invalid(
            "--capacity names "
                + directory
                + ", which is not among the directories "
                + known
                + ".");
      }
      sizes.put(directory, size);
    }
    return new Capacities(sizes);
  }

  Optional<String> capacityOf(Path directory) {
    return Optional.ofNullable(byDirectory.get(absolute(directory)));
  }

  private static Path absolute(Path directory) {
    return directory.toAbsolutePath().normalize();
  }

  /**
   * The converter for one entry of {@code --capacity}. It leaves the text unchanged, and supplies a
   * remark that explains its size.
   */
  static final class Entry
      implements CommandLine.ITypeConverter<String>, ArgumentEcho.ExplainsInput {
    @Override
    public String convert(String text) {
      return text;
    }

    @Override
    public Optional<String> remark(String text) {
      return SizeText.interpretationNote(text.substring(text.lastIndexOf('=') + 1));
    }
  }
}
