package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** For any two kinds of sides, {@code diff} names exactly the objects that differ in a model. */
class GeneratedDiffsTest {
  /** The last two have another order in UTF-16 than in UTF-8. */
  private static final List<String> NAMES =
      List.of("a/b", "a.txt", "a0", "a b+c%41", "é/x&y", "\uff21", "\ud83d\udc08");

  private static final List<List<String>> FIELDS =
      List.of(
          List.of(),
          List.of("Content-Language: de"),
          List.of("Cache-Control: max-age=1"),
          List.of("Kitten-S3-Expires: soon"),
          List.of("Kitten-Metadata: owner=ann%2B"),
          List.of("Kitten-Metadata: owner=%C3%83%C2%A9"),
          List.of("Kitten-Tags: a%20b=%C3%A9"),
          List.of("Kitten-Tags: a%20b="));

  /** Empty content stands for a deletion. */
  private record Version(String content, List<String> fields) {
    static final Version DELETION = new Version("", List.of());

    static Version any(Choices choices) {
      return choices.nextInt(5) == 0
          ? DELETION
          : new Version(choices.of("x", "y", "xy"), FIELDS.get(choices.nextInt(FIELDS.size())));
    }
  }

  @Test
  void theNamesInTheOutputAreThoseOfTheModel(@TempDir Path data) throws IOException {
    AtomicInteger trials = new AtomicInteger();
    try (OneMachine machine = new OneMachine(data)) {
      Seeds.each(
          3,
          choices -> {
            try (Shell shell = new Shell(machine)) {
              shell.set("AWS_ACCESS_KEY_ID", "any");
              shell.set("AWS_SECRET_ACCESS_KEY", "any");
              compare(machine, shell, choices, "trial" + trials.incrementAndGet());
            }
          });
    }
  }

  private static void compare(OneMachine machine, Shell shell, Choices choices, String trial)
      throws IOException {
    Map<String, List<Version>> first = new HashMap<>();
    Map<String, List<Version>> second = new HashMap<>();
    int changesOfTen = choices.of(0, 2, 6);
    for (String name : NAMES) {
      first.put(name, possible(choices.list(0, 4, () -> Version.any(choices))));
      List<Version> copy = new ArrayList<>(first.get(name));
      if (choices.nextInt(10) < changesOfTen) {
        int place = choices.between(0, copy.size());
        if (place < copy.size() && choices.nextBoolean()) {
          copy.remove(place);
        }
        copy.addAll(place, choices.list(0, 1, () -> Version.any(choices)));
      }
      second.put(name, possible(copy));
    }
    store(machine, shell, choices, trial + "a", first);
    store(machine, shell, choices, trial + "b", second);

    List<String> kinds = List.of("./", "kv:", "s3:" + CommandRun.url(machine) + "/");
    for (String one : kinds) {
      for (String other : kinds) {
        String flag = choices.of("", "", " --read-all", " --contents-only");
        boolean isWhole = !flag.contains("only") && !one.equals("./") && !other.equals("./");
        Set<String> expected =
            NAMES.stream()
                .filter(name ->
                    isWhole
                        ? !first.get(name).equals(second.get(name))
                        : !present(first.get(name)).equals(present(second.get(name))))
                .collect(Collectors.toSet());
        String line = "diff --json%s %s%sa %s%sb".formatted(flag, one, trial, other, trial);

        int exitCode = shell.run(line);

        String output = line + shell.lines() + shell.messages();
        assertThat(differingNames(shell.lines())).as("%s", output).isEqualTo(expected);
        assertThat(exitCode).as("%s", output).isEqualTo(expected.isEmpty() ? 0 : 1);
      }
    }
  }

  /** Leaves out the deletions of what does not exist. */
  private static List<Version> possible(List<Version> steps) {
    List<Version> history = new ArrayList<>();
    for (Version step : steps) {
      if (!step.equals(Version.DELETION) || !present(history).isEmpty()) {
        history.add(step);
      }
    }
    return history;
  }

  private static String present(List<Version> history) {
    return history.isEmpty() ? "" : history.getLast().content();
  }

  private static Set<String> differingNames(List<String> lines) throws IOException {
    Set<String> names = new HashSet<>();
    for (String line : lines) {
      JsonNode difference = WireJson.read(line.getBytes(StandardCharsets.UTF_8), JsonNode.class);
      assertThat(difference.has("problem")).as("%s", line).isFalse();
      names.add(difference.required("name").asText());
    }
    return names;
  }

  /** Writes the histories to a bucket, and their present contents to a folder of its name. */
  private static void store(
      OneMachine machine,
      Shell shell,
      Choices choices,
      String bucket,
      Map<String, List<Version>> histories)
      throws IOException {
    assertThat(shell.run("bucket create --versions " + bucket)).isZero();
    Files.createDirectory(shell.file(bucket));
    for (String name : NAMES) {
      String key = bucket + "/" + name;
      for (Version version : histories.get(name)) {
        if (version.equals(Version.DELETION)) {
          assertThat(machine.send("DELETE", "/kv?key=" + OneMachine.encoded(key), "").status())
              .isBetween(200, 204);
          continue;
        }
        // The ETag in S3 is an MD5, one of parts, or neither.
        List<String> headers = new ArrayList<>(version.fields());
        headers.addAll(
            choices.of(
                List.of("Kitten-MD5: wanted"),
                List.of("Kitten-Parts-MD5: " + "0".repeat(32) + "-2"),
                List.<String>of()));
        machine.put(key, version.content(), headers.toArray(String[]::new));
      }
      if (!present(histories.get(name)).isEmpty()) {
        shell.write(key, present(histories.get(name)));
      }
    }
  }
}
