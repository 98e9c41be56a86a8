import com.google.common.math.Quantiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSource;

/**
 * Measures how soon a client that waits for a key has its value, with KittenFS and etcd in turn.
 * Arguments: a token, the ports of KittenFS, those of etcd, and the number of writes.
 */
public final class WakeUps {
  /** For the waiter to reach its node before the write. */
  private static final long SETTLING_MILLIS = 10;

  private record Sample(double sinceAnswer, double sinceRequest) {}

  private final OkHttpClient http = new OkHttpClient();
  private final ExecutorService thread = Executors.newSingleThreadExecutor();

  /** By member, each with a key of its own. */
  private final Map<String, BufferedSource> watches = new HashMap<>();

  private WakeUps() {}

  public static void main(String[] arguments) throws Exception {
    String[] ours = arguments[1].split(" ");
    String[] theirs = arguments[2].split(" ");
    int count = Integer.parseInt(arguments[3]);
    WakeUps client = new WakeUps();
    List<Sample> kittenfs = new ArrayList<>();
    List<Sample> etcd = new ArrayList<>();
    try {
      // All pairs of nodes occur. The first half only warms up.
      for (int i = 0; i < 2 * count; i++) {
        kittenfs.add(
            client.kittenfs(arguments[0], url(ours, i), url(ours, i / 3), "/kv/wake/" + i));
        etcd.add(client.etcd(url(theirs, i), url(theirs, i / 3)));
      }
    } finally {
      client.thread.shutdown();
    }
    print("KittenFS, three copies", kittenfs.subList(count, 2 * count));
    print("etcd, three members", etcd.subList(count, 2 * count));
  }

  private static String url(String[] ports, int turn) {
    return "http://127.0.0.1:" + ports[turn % ports.length];
  }

  private Sample kittenfs(String token, String reader, String writer, String path)
      throws Exception {
    Request.Builder request = new Request.Builder().header("Authorization", "Bearer " + token);
    Request wait = request.url(reader + path + "?wait=9s").build();
    return measure(
        () -> send(wait).body().string(),
        request.url(writer + path).put(RequestBody.create("meow", null)).build());
  }

  private Sample etcd(String reader, String writer) throws Exception {
    String key =
        "\"key\": \""
            + Base64.getEncoder().encodeToString(reader.getBytes(StandardCharsets.UTF_8))
            + "\"";
    BufferedSource watch = watches.get(reader);
    if (watch == null) {
      watch =
          send(post(reader + "/v3/watch", "{\"create_request\": {" + key + "}}")).body().source();
      watches.put(reader, watch);
      // The first line confirms the watch.
      watch.readUtf8LineStrict();
    }
    return measure(
        watch::readUtf8LineStrict,
        post(writer + "/v3/kv/put", "{" + key + ", \"value\": \"meow\"}"));
  }

  private static Request post(String url, String json) {
    return new Request.Builder().url(url).post(RequestBody.create(json, null)).build();
  }

  private Response send(Request request) throws IOException {
    Response response = http.newCall(request).execute();
    if (!response.isSuccessful()) {
      throw new IOException(response + ": " + response.body().string());
    }
    return response;
  }

  private Sample measure(Callable<String> waiter, Request write) throws Exception {
    Future<Long> woken =
        thread.submit(
            () -> {
              if (!waiter.call().contains("meow")) {
                throw new IOException("the waiter did not get the value");
              }
              return System.nanoTime();
            });
    Thread.sleep(SETTLING_MILLIS);
    long sent = System.nanoTime();
    send(write).close();
    long answered = System.nanoTime();
    return new Sample((woken.get() - answered) / 1e6, (woken.get() - sent) / 1e6);
  }

  private static void print(String name, List<Sample> samples) {
    System.out.printf(
        "| %s | %s | %s |%n",
        name,
        summary(samples.stream().map(Sample::sinceAnswer).toList()),
        summary(samples.stream().map(Sample::sinceRequest).toList()));
  }

  private static String summary(List<Double> millis) {
    return String.format(
        Locale.ROOT,
        "%.1f, %.1f",
        Quantiles.median().compute(millis),
        Quantiles.percentiles().index(99).compute(millis));
  }
}
