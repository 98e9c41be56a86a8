package io.kittenfs.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.util.concurrent.Uninterruptibles;
import io.kittenfs.app.Main;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.StoredFields;
import io.kittenfs.model.cluster.NodeUrl;
import io.kittenfs.simulation.checks.Reply;
import io.kittenfs.wire.KvProtocol;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.Buffer;
import picocli.CommandLine;

/**
 * Runs commands of {@code kittenfs} against a simulated node. A command has real threads, and the
 * calling task sends its requests one at a time. Virtual time stands still in between.
 */
record SimulatedCommands(SimulatedClient client, NodeUrl node, String token, InstantSource clock) {
  /** How a command has ended, and what it has printed on standard error and on standard output. */
  record Ended(int exitCode, String messages, String output) {}

  private static final ImmutableList<String> RESPONSE_FIELDS =
      ImmutableList.<String>builder()
          .addAll(StoredFields.NAMES)
          .add(
              "Content-Length",
              "ETag",
              "Last-Modified",
              "Expires",
              "Repr-Digest",
              KvProtocol.VERSION_ID_HEADER)
          .build();

  /** Fails unless the command succeeds. */
  void run(String... arguments) {
    Ended ended = attempt(arguments);
    assertThat(ended.exitCode()).as("%s: %s", List.of(arguments), ended.messages()).isZero();
  }

  Ended attempt(String... arguments) {
    BlockingQueue<Runnable> requests = new LinkedBlockingQueue<>();
    Interceptor network =
        chain -> CompletableFuture.supplyAsync(() -> send(chain.request()), requests::add).join();
    StringWriter messages = new StringWriter();
    StringWriter output = new StringWriter();
    CommandLine line =
        Main.commandLine(
                new CommandContext(
                    Map.of(
                        "KITTEN_URL",
                        node.toString(),
                        "KITTEN_TOKEN",
                        token,
                        "KITTEN_BACKUP_PASSWORD",
                        "simulated"),
                    FileSystems.getDefault(),
                    InputStream.nullInputStream(),
                    network,
                    clock,
                    pause ->
                        CompletableFuture.runAsync(() -> client.pause(pause), requests::add)
                            .join()),
                arguments[0])
            .setOut(new PrintWriter(output, true))
            .setErr(new PrintWriter(messages, true));
    CompletableFuture<Integer> exitCode =
        CompletableFuture.supplyAsync(
            () -> line.execute(arguments), task -> new Thread(task).start());
    Future<?> _ = exitCode.whenComplete((code, failure) -> requests.add(() -> {}));
    while (!exitCode.isDone()) {
      Uninterruptibles.takeUninterruptibly(requests).run();
    }
    return new Ended(exitCode.join(), messages.toString(), output.toString());
  }

  private Response send(Request request) {
    String[] fields =
        request.headers().names().stream()
            .filter(name -> !name.equals("Expect"))
            .map(name -> name + ": " + request.header(name))
            .toArray(String[]::new);
    HttpUrl url = request.url();
    String target =
        url.encodedPath() + (url.encodedQuery() == null ? "" : "?" + url.encodedQuery());
    Reply reply = client.exchange(node, request.method(), target, body(request), fields);
    Response.Builder response =
        new Response.Builder()
            .request(request)
            .protocol(Protocol.HTTP_1_1)
            .code(reply.status())
            .message("")
            .body(ResponseBody.create(reply.text().getBytes(StandardCharsets.UTF_8), null));
    RESPONSE_FIELDS.stream()
        .filter(name -> reply.header(name) != null)
        .forEach(name -> response.header(name, reply.header(name)));
    return response.build();
  }

  private static String body(Request request) {
    try (Buffer bytes = new Buffer()) {
      if (request.body() != null) {
        request.body().writeTo(bytes);
      }
      return bytes.readUtf8();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
