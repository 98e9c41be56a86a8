package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.ResponseBody;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exit code 6 means that something may have been stored, and 5 that nothing was. */
class ExitCodesOfWritesIT {
  private static final int LOST = 0;

  @AutoClose private static OneMachine machine;
  @AutoClose private final Shell shell = new Shell(machine);

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    machine = new OneMachine(data);
  }

  private void fill() throws IOException {
    machine.clear();
    for (String key : List.of("a/1", "a/2", "gone/1", "gone/2")) {
      machine.put(key, key);
      shell.write(key, key);
    }
    machine.send("DELETE", "/kv?prefix=gone/", "");
  }

  /** Lets some writes pass, and answers the others with this status, as a proxy does. */
  private void failAfter(int passing, int status, String body) {
    AtomicInteger writes = new AtomicInteger();
    shell.connectThrough(chain -> {
      Request request = chain.request();
      if (List.of("GET", "HEAD").contains(request.method())
          || request.url().queryParameter("dry_run") != null
          || writes.incrementAndGet() <= passing) {
        return chain.proceed(request);
      }
      if (status == LOST) {
        chain.proceed(request).close();
        throw new IOException("lost");
      }
      return new Response.Builder()
          .request(request)
          .protocol(Protocol.HTTP_1_1)
          .code(status)
          .message("")
          .body(ResponseBody.create(body, null))
          .build();
    });
  }

  @ParameterizedTest
  @CsvSource({
    "cp a/1 kv:x, 0",
    "cp - kv:x, 0",
    "cp a kv:x/, 1",
    "cp kv:a/1 kv:x, 0",
    "cp kv:a/ kv:x/, 1",
    "mv kv:a/1 kv:x, 0",
    "mv kv:a/ kv:x/, 1",
    "rm kv:a/1, 0",
    "rm kv:a/1 kv:a/2, 1",
    "rm -y kv:a/, 0",
    "rm -y kv:a/ --exclude=x, 0",
    "undo kv:gone/1, 0",
    "undo kv:gone/, 0",
    "undo kv:gone/ --exclude=x, 0",
    "public kv:a/, 0"
  })
  void eachCommandTellsWhatMayBeStored(String line, int passing) throws IOException {
    for (int status : List.of(500, 502, 503, 504, LOST)) {
      fill();
      failAfter(passing, status, "from a proxy");
      int unavailable = passing == 0 ? 5 : 1;
      assertThat(shell.run(line))
          .as("%d: %s", status, shell.messages())
          .isEqualTo(status == 503 ? unavailable : 6);
    }
  }

  @ParameterizedTest
  @CsvSource({"503, 1", "504, 6"})
  void aBatchThatFailsDoesNotHideThoseBeforeIt(int status, int exitCode) throws IOException {
    fill();
    String lines =
        IntStream.range(0, 1_000)
            .mapToObj("{\"put\": \"a/more-%d\", \"value\": \"\"}\n"::formatted)
            .collect(Collectors.joining());
    machine.send("POST", "/kv:batch", lines);
    failAfter(1, status, "from a proxy");
    assertThat(shell.run("rm -y kv:a/ --exclude=x")).as(shell::messages).isEqualTo(exitCode);
  }

  @ParameterizedTest
  @CsvSource({
    "503, 'Before that, 0 keys were deleted.', 5",
    "503, 'Before that, 10 keys were deleted.', 1",
    "502, Another node failed., 1",
    "500, A fault., 6"
  })
  void aNodeKnowsMoreThanAProxy(int status, String detail, int exitCode) throws IOException {
    fill();
    failAfter(0, status, "{\"status\": %d, \"detail\": \"%s\"}".formatted(status, detail));
    assertThat(shell.run("rm -y kv:a/")).isEqualTo(exitCode);
  }
}
