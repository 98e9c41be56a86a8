package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.commands.ClientCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.ResponseBody;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Each command meets a 500, a 503, a 504 and a lost answer, and its exit code tells the truth. */
class FailuresOfEveryCommandIT {
  private static final String SECRET = "a-secret-that-is-long-enough-for-a-cluster";
  private static final int LOST = 0;

  /** These meet the failure at their first request. */
  private static final List<String> READERS =
      List.of(
          "ls kv:a/",
          "cat kv:a/1",
          "stat kv:a/1",
          "du kv:a/",
          "diff kv:a/ kv:a/",
          "share kv:a/1",
          "status",
          "public",
          "cp kv:a/1 copy",
          "backup other.tar",
          // It asks the store before the source.
          "import s3:http://127.0.0.1:1",
          "watch kv:a/",
          "trace",
          "bucket ls",
          "bucket info old",
          "bucket at old 1s",
          "token ls",
          "user ls",
          "user info ann",
          "share --list",
          "cluster ls");

  /** These meet it at their first write. */
  private static final List<String> WRITERS =
      List.of(
          "cp file kv:x",
          "mv kv:a/1 kv:x",
          "rm kv:a/1",
          "undo kv:gone",
          "public kv:a/",
          "restore all.tar",
          "repair-import --accept-loss",
          "mirror kv:a/ kv:b/",
          "bucket create new",
          "bucket set old --quota 1GB",
          "bucket lock old",
          "bucket rm old",
          "token create new",
          "token rm old",
          "token rotate old --overlap 1h",
          "user add bob",
          "user passwd ann",
          "user give ann --bucket old",
          "user take ann --all-buckets",
          "user disable ann",
          "user enable ann",
          "share --withdraw 0123456789ab",
          "bucket drop-events old",
          "user rm ann",
          "cluster drain 0",
          "cluster rm 0",
          "cluster copies 1",
          "cluster rebalance",
          "cluster recover 65536 0 --accept-loss",
          "cluster takeover --accept-loss");

  @AutoClose private static OneMachine machine;
  @AutoClose private static Shell shell;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    machine = new OneMachine(data, Optional.of(SECRET));
    shell = new Shell(machine);
    shell.set("KITTEN_TOKEN", SECRET);
    shell.set("KITTEN_TO_TOKEN", SECRET);
    shell.set("KITTEN_TO_URL", "localhost:" + machine.client().port());
    shell.set("AWS_ACCESS_KEY_ID", "unused");
    shell.set("AWS_SECRET_ACCESS_KEY", "unused");
    shell.write("file", "text");
    for (String line :
        List.of(
            "cp file kv:a/1",
            "cp file kv:gone",
            "backup all.tar",
            "rm kv:gone",
            "bucket create old",
            "token create old",
            "user add ann --all-buckets")) {
      assertThat(shell.run(line, "a-long-password")).as(shell.messages()).isZero();
    }
  }

  private static void fail(Predicate<Request> which, int status) {
    shell.connectThrough(chain -> {
      Request request = chain.request();
      if (!which.test(request)) {
        return chain.proceed(request);
      }
      if (status == LOST) {
        // Connects, and leaves the store as the other rows need it.
        chain.proceed(request.newBuilder().head().build()).close();
        throw new IOException("lost");
      }
      return new Response.Builder()
          .request(request)
          .protocol(Protocol.HTTP_1_1)
          .code(status)
          .message("")
          .body(ResponseBody.create("{\"detail\": \"It failed.\"}", null))
          .build();
    });
  }

  static Stream<String> lines() {
    return Stream.concat(READERS.stream(), WRITERS.stream());
  }

  @ParameterizedTest
  @MethodSource("lines")
  void theExitCodeSaysWhetherSomethingMayHaveChanged(String line) {
    boolean reads = READERS.contains(line);
    List<Integer> exitCodes = new ArrayList<>();
    for (int status : List.of(500, 503, 504, LOST)) {
      fail(
          request ->
              reads || (request.body() != null && request.url().queryParameter("dry_run") == null),
          status);
      exitCodes.add(shell.run(line, "a-long-password"));
      assertThat(shell.messages())
          .contains(status == LOST ? "lost" : "It failed.")
          .doesNotContain("Exception");
    }
    assertThat(exitCodes).isEqualTo(reads ? List.of(1, 5, 5, 5) : List.of(6, 5, 6, 6));
  }

  @Test
  void theTableHasEveryCommand() {
    assertThat(commands(Main.commandLine(Map.of())))
        .isNotEmpty()
        .allSatisfy(name ->
            assertThat(lines()).as(name).anyMatch(line -> (line + " ").startsWith(name + " ")));
  }

  private static Stream<String> commands(CommandLine command) {
    return command.getCommand() instanceof ClientCommand
        ? Stream.of(command.getCommandSpec().qualifiedName().replaceFirst("^kittenfs ", ""))
        : command.getSubcommands().values().stream().flatMap(FailuresOfEveryCommandIT::commands);
  }
}
