package io.kittenfs.e2e.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.e2e.dev.DevCluster;
import io.kittenfs.e2e.dev.DevNode;
import io.kittenfs.fixture.Effort;
import io.kittenfs.fixture.LogOutput;
import io.kittenfs.http.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends many random invalid requests to all nodes of a cluster. Each is answered as docs/api.md
 * describes, and none does any harm. Failures include a request that reproduces them.
 */
class MalformedRequestsTest {
  private static final int REQUESTS = Effort.times(2_000);
  private static final int SENDERS = 8;
  private static final int KEPT = 20;
  private static final int LINES_OF_A_FAILURE = 40;
  private static final int LARGE = 100_000;

  /** An error, or a part of a stack trace. */
  private static final Pattern FAILURE =
      Pattern.compile(".* ERROR .*|.*\\b[\\w.]+(?:Exception|Error)\\b.*|\\s+at [\\w.$/]+\\(.*");

  /** On a busy machine, heartbeats may be late. */
  private static final Pattern KNOWN = Pattern.compile(".* WARN Registration - .*");

  private final long seed = Effort.seed();
  private final AtomicLong next = new AtomicLong();
  private final AtomicLong answers = new AtomicLong();

  /** The failures, each with a request that reproduces it. */
  private final Map<String, String> faults = new ConcurrentHashMap<>();

  @Test
  void areAnsweredAndDoNoHarm(@TempDir Path directory) throws Exception {
    System.out.println("seed " + seed);
    try (LogOutput log = LogOutput.kept();
        DevCluster cluster = DevCluster.startGuarded(directory, 2)) {
      keep(cluster);

      sendAll(cluster);

      assertThat(new TreeMap<>(faults)).isEmpty();
      assertThat(firstFailure(log.text())).isEmpty();
      assertThat(answers.get()).isGreaterThan(REQUESTS * 9 / 10);
      assertKept(cluster);
    }
  }

  private static String value(int number) {
    return "x".repeat(number % 2 == 0 ? number : LARGE + number);
  }

  private static void keep(DevCluster cluster) {
    for (int i = 0; i < KEPT; i++) {
      assertThat(cluster.worker(0).send("PUT", "/put/kept-" + i, value(i)).status()).isEqualTo(201);
      assertThat(cluster.master().send("PUT", "/kv/kept-" + i, value(i)).status()).isEqualTo(201);
    }
  }

  private static void assertKept(DevCluster cluster) {
    for (int i = 0; i < KEPT; i++) {
      assertThat(cluster.worker(0).send("GET", "/get/kept-" + i).text()).isEqualTo(value(i));
      for (DevNode node : cluster.nodes()) {
        assertThat(node.send("GET", "/kv/kept-" + i).text()).isEqualTo(value(i));
      }
    }
    for (DevNode node : cluster.nodes()) {
      assertThat(node.send("GET", "/ready").status()).isEqualTo(200);
      // The senders can reach the limit of ZIP downloads, but must not have used it up.
      assertThat(node.send("GET", "/kv:zip?prefix=").status()).isEqualTo(200);
    }
  }

  private void sendAll(DevCluster cluster) throws Exception {
    ExecutorService senders = Executors.newFixedThreadPool(SENDERS);
    try {
      for (Future<?> sender :
          IntStream.range(0, SENDERS).mapToObj(i -> senders.submit(() -> send(cluster))).toList()) {
        sender.get();
      }
    } finally {
      senders.shutdownNow();
    }
  }

  private void send(DevCluster cluster) {
    try (Connection master = new Connection(cluster.master().port());
        Connection worker = new Connection(cluster.worker(0).port())) {
      for (long number = next.getAndIncrement();
          number < REQUESTS;
          number = next.getAndIncrement()) {
        RandomRequest request = RandomRequest.of(seed, number);
        GoodRequest began = request.began();
        boolean toMaster = began.isFor("master") && (number % 2 == 0 || !began.isFor("worker"));
        send(request, toMaster ? master : worker);
      }
    }
  }

  private void send(RandomRequest request, Connection connection) {
    try {
      for (Reply reply : connection.ask(request)) {
        answers.incrementAndGet();
        AnswerRules.faultOf(reply, request.isHead()).ifPresent(fault -> add(fault, request));
      }
    } catch (IOException | RuntimeException e) {
      add(e.toString(), request);
    }
  }

  /** Adds a failure with its route, because different routes may fail with the same response. */
  private void add(String fault, RandomRequest request) {
    GoodRequest began = request.began();
    faults.putIfAbsent(
        began.method() + " " + began.target() + ": " + fault.replaceAll("[0-9]+", "N"),
        request.visible());
  }

  /** The log from its first failure on; empty if there is none. */
  private static String firstFailure(String log) {
    return KNOWN
        .matcher(log)
        .replaceAll("")
        .lines()
        .dropWhile(line -> !FAILURE.matcher(line).matches())
        .limit(LINES_OF_A_FAILURE)
        .collect(Collectors.joining("\n"));
  }
}
