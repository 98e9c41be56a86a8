package io.kittenfs.app;

import com.google.common.base.Splitter;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.targets.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/**
 * Runs everyday commands in this process, which trains the AOT cache of the commands. Rare ones are
 * left out, because each class in the cache delays every start.
 *
 * @param directory an empty one, for the files of the commands
 */
record TrainingCommands(Path directory) {
  private static final int FILE_COUNT = 300;
  private static final int LARGE_BYTES = 8 << 20;

  /** In these lines, a word that begins with ./ names a file in the directory. */
  private static final List<String> LINES =
      List.of(
          "cp ./files kv:box/files",
          "cp ./files kv:box/files",
          "cp ./files kv:box/files",
          "cp ./files kv:box/files",
          "cp kv:box/files ./copy",
          "diff ./copy kv:box/files",
          "ls -l",
          "ls -r kv:box/",
          "du kv:box/",
          "cat kv:box/files/0/0",
          "stat kv:box/files/large",
          "mv kv:box/files/1/ kv:box/moved/",
          "rm --yes kv:box/moved/",
          "rm kv:box/files/large",
          "undo kv:box/files/large",
          "backup --to ./backups",
          "backup --to ./backups",
          "status",
          "bucket ls",
          "token ls",
          "--help");

  /** These lines read the S3 bucket that is named in place of the placeholder. */
  private static final List<String> LINES_OF_A_MOVE =
      List.of("import %s", "import %s", "import --final %s", "diff %s kv:training/");

  /** Creates the files, and runs all commands on a store. Returns the lines that have failed. */
  @CanIgnoreReturnValue
  List<String> run(Map<String, String> variables) throws IOException {
    Path files = directory.resolve("files");
    for (int number = 0; number < FILE_COUNT; number++) {
      Path folder = Files.createDirectories(files.resolve(Integer.toString(number % 20)));
      Files.writeString(folder.resolve(Integer.toString(number)), "meow\n".repeat(number));
    }
    Files.write(files.resolve("large"), new byte[LARGE_BYTES]);
    Map<String, String> withPassword = new HashMap<>(variables);
    withPassword.put(Target.PASSWORD_VARIABLE, "only for the training");
    return run(LINES, withPassword);
  }

  /** Imports the bucket {@code training} of an S3 server. Returns the lines that have failed. */
  @CanIgnoreReturnValue
  List<String> moveIn(String serverUrl, Map<String, String> variables) {
    String source = "s3:" + serverUrl + "/training";
    return run(LINES_OF_A_MOVE.stream().map(line -> line.formatted(source)).toList(), variables);
  }

  private List<String> run(List<String> lines, Map<String, String> variables) {
    List<String> failed = new ArrayList<>();
    for (String line : lines) {
      String[] words =
          Splitter.on(' ')
              .splitToStream(line)
              .map(word ->
                  word.startsWith("./") ? directory.resolve(word.substring(2)).toString() : word)
              .toArray(String[]::new);
      if (Main.commandLine(CommandContext.ofProcess(variables), words[0]).execute(words)
          != CommandLine.ExitCode.OK) {
        failed.add(line);
      }
    }
    return failed;
  }
}
