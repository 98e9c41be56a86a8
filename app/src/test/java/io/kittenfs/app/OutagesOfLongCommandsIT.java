package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import okhttp3.Interceptor;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.Okio;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that may run for long finish, wherever an outage of a minute or two meets them. */
class OutagesOfLongCommandsIT {
  private static final String VALUE = "0123456789".repeat(10_000);

  /** More than other commands bear. */
  private static final int FAILED_ATTEMPTS = 25;

  @AutoClose private static OneMachine machine;

  /** How an outage begins. Then nothing answers for a while. */
  enum Start {
    BEFORE_A_REQUEST,
    BEFORE_AN_ANSWER,
    IN_A_DOWNLOAD
  }

  private static final class Outage implements Interceptor {
    private final Start start;
    private final int firstRequest;
    private int requests;

    Outage(Start start, int firstRequest) {
      this.start = start;
      this.firstRequest = firstRequest;
    }

    synchronized boolean hasBegun() {
      return requests > firstRequest;
    }

    @Override
    public synchronized Response intercept(Chain chain) throws IOException {
      int since = requests++ - firstRequest;
      if (since < 0 || since >= FAILED_ATTEMPTS) {
        return chain.proceed(chain.request());
      }
      if (since > 0 || start == Start.BEFORE_A_REQUEST) {
        throw new ConnectException("The server restarts.");
      }
      return new Cut(chain.proceed(chain.request())).answer(start);
    }
  }

  private record Cut(Response whole) {
    Response answer(Start start) throws IOException {
      byte[] body = whole.body().bytes();
      if (start == Start.BEFORE_AN_ANSWER || body.length != VALUE.length()) {
        throw new IOException("The connection broke.");
      }
      InputStream broken =
          new InputStream() {
            @Override
            public int read() throws IOException {
              throw new IOException("The connection broke.");
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
              return read();
            }
          };
      InputStream half =
          new SequenceInputStream(new ByteArrayInputStream(body, 0, body.length / 2), broken);
      return whole
          .newBuilder()
          .body(ResponseBody.create(Okio.buffer(Okio.source(half)), null, body.length))
          .build();
    }
  }

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    machine = new OneMachine(data);
  }

  @ParameterizedTest
  @CsvSource({
    "cp in kv:to, kv",
    "cp kv:from out, file",
    "cp kv:from kv:to, kv",
    "mv kv:from kv:to, kv",
    "mirror kv:from/ out, file",
    "restore saved.tar, kv"
  })
  void theCommandFinishes(String command, String target) throws IOException {
    for (Start start : Start.values()) {
      // The first request shows whether the address is right.
      int firstRequest = 1;
      while (finishesDespite(new Outage(start, firstRequest), command, target.equals("kv"))) {
        firstRequest++;
      }
      assertThat(firstRequest).isGreaterThan(1);
    }
  }

  /** Returns whether the outage has met the command. */
  private static boolean finishesDespite(Outage outage, String command, boolean isUpload)
      throws IOException {
    try (Shell shell = new Shell(machine)) {
      machine.clear();
      machine.put("to/a", VALUE);
      assertThat(shell.run("backup saved.tar")).as(shell::messages).isZero();
      machine.clear();
      machine.put("from/a", VALUE);
      shell.write("in/a", VALUE);
      shell.connectThrough(outage);

      assertThat(shell.run(command))
          .as(() -> outage.start + " " + outage.firstRequest + ": " + shell.messages())
          .isZero();

      String copy = isUpload ? machine.get("to/a") : Files.readString(shell.file("out/a"));
      assertThat(copy.equals(VALUE)).isTrue();
      assertThat(machine.get("from/a").equals(VALUE)).isEqualTo(!command.startsWith("mv"));
      return outage.hasBegun();
    }
  }
}
