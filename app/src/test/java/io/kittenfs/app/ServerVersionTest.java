package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import okhttp3.MediaType;
import okhttp3.Response;
import okhttp3.ResponseBody;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When commands ask for the server's version, and which answers stop them. */
class ServerVersionTest {
  private static OneMachine machine;

  private final CommandRun command = new CommandRun(machine);
  private final List<String> paths = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    machine = new OneMachine(data);
  }

  @AfterAll
  static void stop() {
    machine.close();
  }

  @BeforeEach
  void store() {
    machine.put("box/a", "a");
    machine.put("box/b", "b");
  }

  /** Puts a proxy in front of the server that gives this answer to {@code GET /whoami}. */
  private void answerWhoAmI(int status, String body) {
    command.network =
        chain -> {
          String path = chain.request().url().encodedPath();
          paths.add(path);
          Response answer = chain.proceed(chain.request());
          if (!path.equals("/whoami")) {
            return answer;
          }
          answer.close();
          return answer
              .newBuilder()
              .code(status)
              .body(ResponseBody.create(body, MediaType.get("application/json")))
              .build();
        };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"kind":"anybody","version":"1.2.0+882c5f2f"} | 1.2.0+882c5f2f
          {"kind":"anybody"}                            | without a version number
          """)
  void aServerThatIsTooOldIsRefusedBeforeTheFirstChange(String body, String version) {
    answerWhoAmI(200, body);

    assertThat(command.run("rm", "kv:box/a")).isOne();

    assertThat(command.messages).contains("runs KittenFS " + version + ", which is too old");
    assertThat(machine.get("box/a")).isEqualTo("a");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          200 | {"kind":"anybody","version":"1.3.0"}
          200 | {"kind":"anybody","version":"1.10.0"}
          200 | {"kind":"proxy","version":"1.1.0"}
          200 | {"version":"1.1.0"}
          200 | <html>Welcome</html>
          403 | <html>Forbidden</html>
          404 | <html>Not found</html>
          404 | {"detail":"Not found"}
          """)
  void anyOtherAnswerPassesAndIsRequestedOnce(int status, String body) {
    answerWhoAmI(status, body);

    assertThat(command.run("mv", "kv:box/a", "kv:box/b", "kv:box/moved/"))
        .as(() -> command.messages)
        .isZero();

    assertThat(paths).containsOnlyOnce("/whoami");
  }

  @Test
  void duPrintsNoRowBeforeTheRefusal() {
    machine.put("box/folder/c", "c");
    answerWhoAmI(200, "{\"kind\":\"anybody\"}");

    assertThat(command.run("du", "kv:box/")).isOne();
    assertThat(command.messages).contains("too old");
    assertThat(command.out).isEmpty();
  }

  @Test
  void plainReadsDoNotAsk() {
    answerWhoAmI(500, "");

    assertThat(command.run("cat", "kv:box/a")).isZero();
    assertThat(command.run("ls", "kv:box/")).isZero();

    assertThat(paths).containsOnly("/kv");
  }
}
