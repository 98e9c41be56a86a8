package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.Buffer;
import okio.ForwardingSource;
import okio.Okio;
import okio.Source;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A download that cannot continue because its object has changed does not suggest damage. */
class ChangedWhileReadTest {
  @ParameterizedTest
  @CsvSource({"PUT, cat kv:box/a", "DELETE, cp kv:box/a file"})
  void theMessageNamesTheChange(String change, String line, @TempDir Path data) throws IOException {
    try (OneMachine machine = new OneMachine(data);
        Shell shell = new Shell(machine)) {
      machine.put("box/a", "meow");
      shell.connectThrough(chain -> {
        Response answer = chain.proceed(chain.request());
        if (answer.header("ETag") == null || !answer.isSuccessful()) {
          return answer;
        }
        machine.send(change, "/kv/box/a", "");
        return withBrokenBody(answer);
      });

      assertThat(shell.run(line)).isOne();
      assertThat(shell.messages()).contains("replaced or deleted").doesNotContain("damaged");
    }
  }

  private static Response withBrokenBody(Response answer) {
    ResponseBody body = answer.body();
    Source broken =
        new ForwardingSource(body.source()) {
          @Override
          public long read(Buffer sink, long count) throws IOException {
            throw new IOException("connection reset");
          }
        };
    return answer
        .newBuilder()
        .body(ResponseBody.create(Okio.buffer(broken), body.contentType(), body.contentLength()))
        .build();
  }
}
