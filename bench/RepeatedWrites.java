import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Counts with conditional S3 writes, and repeats each of them at random, at once or after later
 * ones. Fails unless every repetition gets the first answer and changes nothing. Arguments: the
 * number of writes, and local ports of a cluster without a secret.
 */
public final class RepeatedWrites {
  private static final int CLIENTS = 32;

  /** How many later writes may come before a repetition. */
  private static final int LATEST = 16;

  private final String[] ports;
  private final int client;
  private final Random random;

  /** A write that replaces the value with this ETag, or creates it if that is null. */
  private record Write(int number, String before, String etag) {}

  private RepeatedWrites(String[] ports, int client) {
    this.ports = ports;
    this.client = client;
    this.random = new Random(client);
  }

  public static void main(String[] arguments) throws Exception {
    System.setProperty("http.maxConnections", Integer.toString(CLIENTS));
    int each = Integer.parseInt(arguments[0]) / CLIENTS;
    String[] ports = List.of(arguments).subList(1, arguments.length).toArray(String[]::new);
    List<Callable<Integer>> clients =
        IntStream.range(0, CLIENTS)
            .<Callable<Integer>>mapToObj(client -> () -> new RepeatedWrites(ports, client).count(each))
            .toList();
    ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    long repetitions = 0;
    try {
      for (Future<Integer> done : threads.invokeAll(clients)) {
        repetitions += done.get();
      }
    } finally {
      threads.shutdown();
    }
    System.out.printf("%d writes and %d repetitions: each counted once%n", each * CLIENTS, repetitions);
  }

  /** Counts up to this number, and returns how many writes it repeated. */
  private int count(int to) throws IOException {
    List<Write> recent = new ArrayList<>();
    int repetitions = 0;
    String etag = null;
    for (int number = 1; number <= to; number++) {
      // Refused if a repetition has brought an earlier value back.
      Write write = new Write(number, etag, put(number, etag));
      etag = write.etag();
      recent.add(write);
      if (recent.size() > LATEST) {
        recent.remove(0);
      }
      if (random.nextBoolean()) {
        Write again = recent.get(random.nextInt(recent.size()));
        require(put(again.number(), again.before()).equals(again.etag()), "another answer to " + again);
        repetitions++;
      }
    }
    try (InputStream value = open("GET").getInputStream()) {
      String found = new String(value.readAllBytes(), StandardCharsets.UTF_8);
      require(found.equals(Integer.toString(to)), "the counter is " + found + ", not " + to);
    }
    return repetitions;
  }

  private String put(int number, String before) throws IOException {
    HttpURLConnection put = open("PUT");
    put.setRequestProperty(before == null ? "If-None-Match" : "If-Match", before == null ? "*" : before);
    put.setRequestProperty("amz-sdk-invocation-id", client + "-" + number);
    put.setDoOutput(true);
    try (OutputStream body = put.getOutputStream()) {
      body.write(Integer.toString(number).getBytes(StandardCharsets.UTF_8));
    }
    require(put.getResponseCode() == 200, "write " + number + " got " + put.getResponseCode());
    put.getInputStream().close();
    return put.getHeaderField("ETag");
  }

  private HttpURLConnection open(String method) throws IOException {
    String port = ports[random.nextInt(ports.length)];
    URI counter = URI.create("http://127.0.0.1:" + port + "/counters/" + client);
    HttpURLConnection request = (HttpURLConnection) counter.toURL().openConnection();
    request.setRequestMethod(method);
    request.setRequestProperty("Authorization", "AWS4-HMAC-SHA256 Credential=any");
    return request;
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException("client " + client + ": " + otherwise);
    }
  }
}
