package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** An argument that is nearly right gets a hint that names the right one. */
class NearMissesTest {
  @AutoClose private static OneMachine machine;
  @AutoClose private final Shell shell = new Shell(machine);

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    machine = new OneMachine(data);
  }

  @BeforeEach
  void fill() {
    machine.clear();
    List.of("photos/Beach/1", "photos/Beach/2", "photos/Gone/1")
        .forEach(key -> machine.put(key, key));
    machine.send("DELETE", "/kv?prefix=photos/Gone/", "");
  }

  private static Stream<CommandLine> below(CommandLine command) {
    return Stream.concat(
        Stream.of(command),
        command.getSubcommands().values().stream().flatMap(NearMissesTest::below));
  }

  private static String lineOf(CommandLine command) {
    return command.getCommandSpec().qualifiedName().replaceFirst("^kittenfs ?", "");
  }

  /** A line for each command whose first argument is in the store, with a place for that. */
  static Stream<String> linesWithAKey() {
    Map<String, String> rests =
        Map.of(
            "cp",
            " copy",
            "diff",
            " kv:photos/Beach/",
            "mv",
            " kv:moved/",
            "mirror",
            " copy",
            "backup",
            " all.tar");
    return below(Main.commandLine(Map.of()))
        .filter(command ->
            rests.containsKey(lineOf(command))
                || command.getCommandSpec().positionalParameters().stream()
                    .anyMatch(argument -> argument.paramLabel().startsWith("kv:")))
        .map(command -> lineOf(command) + " %s" + rests.getOrDefault(lineOf(command), ""))
        // These take any prefix, and run until Ctrl-C.
        .filter(line -> !line.startsWith("watch") && !line.startsWith("trace"));
  }

  @ParameterizedTest
  @MethodSource("linesWithAKey")
  void aFolderWithoutItsSlashWorksOrGetsAHint(String line) {

    if (shell.run(line.formatted("kv:photos/Beach")) != 0) {
      assertThat(shell.messages())
          .containsAnyOf("kv:photos/Beach/", "slash")
          .doesNotContain("no bucket");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "undo kv:photos/Gone, 3",
    "undo --dry-run kv:photos/Gone, 3",
    "undo --at now kv:photos/Gone, 3",
    "cp kv:photos/Beach -, 3",
    "rm --old-versions kv:photos/Beach, 3",
    "rm -f kv:photos/Beach, 0"
  })
  void theHintOnASlashChangesNoExitCode(String line, int exitCode) {
    assertThat(shell.run(line)).isEqualTo(exitCode);
    assertThat(shell.messages()).containsPattern("kv:photos/(Gone|Beach)/");
    assertThat(shell.run(line.replaceFirst("Gone|Beach", "Be"))).isEqualTo(exitCode);
    assertThat(shell.messages()).doesNotContain("folder");
  }

  @ParameterizedTest
  @MethodSource("linesWithAKey")
  void anAddressOfS3IsTranslated(String line) {
    assertThat(shell.run(line.formatted("s3://photos/Beach/"))).isEqualTo(2);
    assertThat(shell.messages()).contains("write kv:photos/Beach/");
  }

  @ParameterizedTest
  @CsvSource({"list, ls", "delete, rm", "remove, rm", "add, create", "create, add", "show, info"})
  void everyGroupOfCommandsKnowsTheUsualSynonyms(String typed, String meant) {
    assertThat(
            below(Main.commandLine(Map.of()))
                .filter(group -> group.getSubcommands().containsKey(meant)))
        .isNotEmpty()
        .allSatisfy(group -> {
          assertThat(shell.run((lineOf(group) + " " + typed).strip())).isEqualTo(2);
          assertThat(shell.messages()).contains("Did you mean " + meant + "?");
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cp src kv:e/x --exlude a",
        "cp --exlude a src kv:e/x",
        "mv kv:a/ kv:b/ --exlude a",
        "rm kv:a/ --exlude a"
      })
  void aMistypedFlagIsNamedWhereverItStands(String line) {
    assertThat(shell.run(line)).isEqualTo(2);
    assertThat(shell.messages()).contains("Did you mean --exclude?");
  }

  @ParameterizedTest
  @CsvSource({"mb photos, bucket create", "rb photos, bucket rm", "bucket mb photos, create"})
  void theCommandsOfS3ClientsAreTranslated(String line, String meant) {
    assertThat(shell.run(line)).isEqualTo(2);
    assertThat(shell.messages()).contains("Did you mean " + meant + "?");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "undo --at 2d kv:photos/",
        "undo --at 2d kv:photos/Beach/1",
        "ls -r --at 2d kv:photos/",
        "cp --at 2d kv:photos/ copy",
        "cp --at 2d kv:photos/Beach/1 -"
      })
  void aTimeBeforeTheStoreIsReportedOnce(String line) {
    assertThat(shell.run(line)).isOne();
    assertThat(shell.messages())
        .containsOnlyOnce("Choose a later time.")
        .doesNotContain("no longer kept");
  }

  @Test
  void aRemedyNamesTheBucket() {
    assertThat(shell.run("bucket create family --versions")).isZero();
    machine.put("family/1", "1");
    assertThat(shell.run("rm kv:family/1")).isZero();

    assertThat(shell.run("bucket rm family")).isOne();
    assertThat(shell.messages()).contains("--old-versions kv:family/");
  }
}
