package io.kittenfs.cli;

import com.google.common.base.CharMatcher;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads files with a variable on each line, as people write them for a shell. */
public final class SettingsFile {
  private static final Pattern LINE =
      Pattern.compile(
          "(?:export\\h+)?([A-Za-z_][^=\\h]*)\\h*=\\h*(?:\"(.*?)\"|'(.*?)'|(.*?))(\\h*(?<=\\h)#.*)?",
          Pattern.DOTALL);
  private static final Pattern SECOND_ASSIGNMENT_IN_LINE =
      Pattern.compile("[\\h;](KITTEN|MINIO)_[A-Z_]+=");

  private SettingsFile() {}

  /**
   * One line of such a file.
   *
   * @param place the file and the line, for messages
   * @param mayBeCutShort whether a comment follows a value without quotes, and so might have been
   *     meant as a part of it
   */
  public record Variable(String name, String value, String place, boolean mayBeCutShort) {}

  /**
   * The variables of a file, in their order. Values are only text: nothing in them is expanded.
   *
   * @param namePattern the regular expression that each name must match
   * @param example a line that an error shows
   * @throws KittenException if a line is no such variable
   */
  public static List<Variable> read(Path file, String namePattern, String example)
      throws IOException {
    List<Variable> variables = new ArrayList<>();
    List<String> lines =
        TextFile.read(file).lines().map(CharMatcher.whitespace()::trimFrom).toList();
    for (int number = 1; number <= lines.size(); number++) {
      String line = lines.get(number - 1);
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      String place = file + ", line " + number;
      Matcher parts = LINE.matcher(line);
      if (!parts.matches() || !parts.group(1).matches(namePattern)) {
        throw KittenException.invalid(place + ": write a variable such as " + example);
      }
      String value =
          Stream.of(2, 3, 4).map(parts::group).filter(Objects::nonNull).findFirst().orElseThrow();
      if (SECOND_ASSIGNMENT_IN_LINE.matcher(value).find()) {
        throw KittenException.invalid(place + ": write each variable on a line of its own");
      }
      variables.add(
          new Variable(
              parts.group(1), value, place, parts.group(4) != null && parts.group(5) != null));
    }
    return variables;
  }
}
