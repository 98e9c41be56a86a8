package io.kittenfs.app;

import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.cli.UserHome;
import io.kittenfs.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Variables that users keep in {@code ~/.config/kittenfs/config}, one per line, such as {@code
 * KITTEN_URL=https://storage-1:3000}. Environment variables take precedence.
 */
final class UserConfig {
  private static final Pattern LINE =
      Pattern.compile("(?:export\\s+)?(KITTEN_[A-Z_]+)\\s*=\\s*(?:\"(.*)\"|'(.*)'|(.*))");

  private UserConfig() {}

  /**
   * The variables of the environment and those of the file.
   *
   * @throws Refusal if a line of the file is not a variable
   */
  static Map<String, String> with(Map<String, String> environment) throws IOException {
    String directory =
        EnvironmentDefaults.read(environment, "XDG_CONFIG_HOME")
            .orElse(UserHome.of(environment).resolve(".config").toString());
    Path file = Path.of(directory, "kittenfs", "config");
    Map<String, String> all = new HashMap<>();
    if (Files.exists(file)) {
      List<String> lines = TextFile.read(file).lines().map(String::strip).toList();
      for (int number = 1; number <= lines.size(); number++) {
        String line = lines.get(number - 1);
        if (line.isEmpty() || line.startsWith("#")) {
          continue;
        }
        Matcher variable = LINE.matcher(line);
        if (!variable.matches()) {
          throw new Refusal(
              file + ", line " + number + ": write a variable such as KITTEN_URL=https://host:3000",
              Refusal.USAGE);
        }
        all.put(
            variable.group(1),
            Stream.of(2, 3, 4).map(variable::group).filter(Objects::nonNull).findFirst().get());
      }
    }
    all.putAll(environment);
    return all;
  }
}
