package io.kittenfs.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.http.Access;
import io.kittenfs.access.http.AccessControl;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Effort;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.OneConnection;
import io.kittenfs.http.settings.HttpSettings;
import io.kittenfs.model.Key;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.tls.TlsFiles;
import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Random requests on one connection get the same answers with {@link GetFastPath} as without. */
class FastPathChangesNoAnswerTest {
  private static final String TOKEN = GuardedRoutes.bearer(GuardedRoutes.SECRET);
  private static final LongAdder FAST_READS = new LongAdder();

  private static HttpService fast;
  private static HttpService usual;

  /**
   * A request, and how it is sent.
   *
   * @param split where it is cut in two
   * @param gapNanos between the two parts, so that the second meets each step of the server
   * @param isAwaited whether all answers are read before the next request is sent
   */
  private record Step(String request, int split, long gapNanos, boolean isAwaited) {}

  @BeforeAll
  static void start() {
    fast = serve();
    System.setProperty(Http1Connections.DISABLE_FAST_PATH_PROPERTY, "true");
    try {
      usual = serve();
    } finally {
      System.clearProperty(Http1Connections.DISABLE_FAST_PATH_PROPERTY);
    }
  }

  @AfterAll
  static void stop() {
    fast.close();
    usual.close();
  }

  private static HttpService serve() {
    HttpSettings settings = LoopbackSettings.anyPort();
    return HttpService.start(
        settings,
        ListeningPort.open(settings),
        new NodeTls(TlsFiles.NONE),
        () -> NodeIdentity.ofMaster(Optional.empty()),
        new AccessControl(Optional.of(GuardedRoutes.CLUSTER), List::of, InstantSource.system()),
        routes ->
            routes
                .openTo(Access.PER_KEY)
                .getValue(
                    "/kv",
                    (exchange, key, none) -> answer(exchange, key),
                    FastPathChangesNoAnswerTest::echo)
                .getValueFromMemory(
                    "/kv",
                    (exchange, key) -> {
                      FAST_READS.increment();
                      echo(exchange, key);
                      return true;
                    }));
  }

  private static CompletableFuture<Boolean> answer(Exchange exchange, Key key) throws IOException {
    echo(exchange, key);
    return NonBlockingRoute.ANSWERED;
  }

  private static void echo(Exchange exchange, Key key) throws IOException {
    byte[] seen = (key.text() + exchange.headers("User-Agent")).getBytes(StandardCharsets.UTF_8);
    exchange.status(200);
    exchange.header("Content-Length", Integer.toString(seen.length));
    exchange.output().write(seen);
  }

  private static Step step(Choices choices) {
    String target = choices.of("/kv/a", "/kv/b");
    String withBody = OneConnection.get(target, "Content-Length: 1") + "x";
    String allowed = OneConnection.get(target, TOKEN);
    String request =
        choices.of(
            withBody,
            withBody,
            withBody,
            allowed,
            allowed,
            allowed,
            OneConnection.get(target),
            OneConnection.get(target, TOKEN, "User-Agent: other"),
            OneConnection.get(target, TOKEN, "Content-Length: 1") + "x");
    int head = request.indexOf("\r\n\r\n") + 4;
    return new Step(
        request,
        choices.of(head, head, head, request.length(), choices.nextInt(head)),
        choices.nextInt(300_000),
        choices.nextBoolean());
  }

  /** The answers until the server closes the connection, as it may after a refused body. */
  private static List<String> answers(HttpService service, List<Step> steps) throws IOException {
    List<String> answers = new ArrayList<>();
    try (OneConnection connection = new OneConnection(service.port())) {
      for (int sent = 1; sent <= steps.size(); sent++) {
        Step step = steps.get(sent - 1);
        connection.send(step.request().substring(0, step.split()));
        LockSupport.parkNanos(step.gapNanos());
        connection.send(step.request().substring(step.split()));
        while ((step.isAwaited() || sent == steps.size()) && answers.size() < sent) {
          String answer = connection.receive();
          if (answer.endsWith("(end)")) {
            return answers;
          }
          // A refusal has a random id.
          answers.add(
              answer.startsWith("HTTP/1.1 200")
                  ? answer
                  : answer.substring(0, answer.indexOf('\r')));
        }
      }
    } catch (SocketException e) {
      // The server has closed the connection.
    }
    return answers;
  }

  @Test
  void withAndWithoutTokensAndBodies() {
    Seeds.each(
        300,
        choices -> {
          List<Step> steps = choices.list(3, 12, () -> step(choices));
          List<String> expected = answers(usual, steps);
          List<String> actual = answers(fast, steps);
          int both = Math.min(expected.size(), actual.size());
          assertThat(actual.subList(0, both)).isEqualTo(expected.subList(0, both));
          assertThat(actual).hasSizeGreaterThanOrEqualTo(awaitedBeforeABody(steps));
          for (int i = 0; i < actual.size(); i++) {
            if (!steps.get(i).request().contains(TOKEN)) {
              assertThat(actual.get(i)).startsWith("HTTP/1.1 401");
            }
          }
        });
    // A single seed may draw no request for the fast path.
    if (Effort.times(1) > 1) {
      assertThat(FAST_READS.sum()).isPositive();
    }
  }

  private static int awaitedBeforeABody(List<Step> steps) {
    return (int)
        steps.stream()
            .takeWhile(step -> !step.request().endsWith("x"))
            .filter(Step::isAwaited)
            .count();
  }
}
