package io.kittenfs.app.model;

import io.kittenfs.fixture.Choices;
import java.util.function.Predicate;

/**
 * A pattern of {@code --exclude} as people type it, with the habits of git, rsync, rclone, tar,
 * shells and regular expressions.
 *
 * @param means the names below the folder that its author wants to leave out
 * @param isDocumented whether the manual has this spelling. Any other may also be refused.
 */
record TypedPattern(String text, Predicate<String> means, boolean isDocumented) {
  /**
   * Draws one.
   *
   * @param folder a folder that the command names, with its final slash
   * @param workingDirectory its absolute path, with a final slash
   */
  static TypedPattern any(Choices choices, String folder, String workingDirectory) {
    return choices.nextBoolean() ? ofExtension(choices) : ofPath(choices, folder, workingDirectory);
  }

  private static TypedPattern ofExtension(Choices choices) {
    Predicate<String> means = name -> name.endsWith(".tmp");
    String documented =
        choices.of("", "**/")
            + "*."
            + choices.of("tmp", "[tT]mp", "t[a-z]p", "[!x]mp", "t?p", "{tmp,bak}", "{bak,t*}");
    String foreign =
        choices.of(
            ".*\\.tmp",
            "\\.tmp$",
            "^.*[.]tmp",
            "{{.*tmp}}",
            "*.@(tmp|bak)",
            "*.bak,*.tmp",
            "*.bak *.tmp",
            "*.bak|*.tmp",
            "- *.tmp",
            "'*.tmp'",
            "*.tmp\r",
            " *.tmp",
            "*.[[:lower:]]mp");
    return choices.nextBoolean()
        ? new TypedPattern(documented, means, true)
        : new TypedPattern(foreign, means, false);
  }

  private static TypedPattern ofPath(Choices choices, String folder, String workingDirectory) {
    String path = choices.of("d", "d/g");
    Predicate<String> means = name -> name.startsWith(path + "/");
    String end = choices.of("/", "/**", "/*");
    if (choices.nextInt(3) == 0) {
      boolean beginsWithNameOfFolder = folder.endsWith("/d/");
      return new TypedPattern(choices.of("/", "./") + path + end, means, !beginsWithNameOfFolder);
    }
    String bare = folder.replaceFirst("^kv:", "");
    String lastName = bare.replaceFirst("^.*/(?=.)", "");
    String outside =
        folder.startsWith("kv:")
            ? choices.of(folder, bare, "/" + bare, lastName)
            : choices.of(
                folder,
                "./" + folder,
                workingDirectory + folder,
                "~/" + folder,
                "../" + lastName,
                lastName,
                "/" + lastName);
    return new TypedPattern(
        choices.nextInt(8) == 0 ? path.replace('/', '\\') + "\\" : outside + path + end,
        means,
        false);
  }
}
