import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;

/**
 * Writes expiring values whose sizes are spread evenly over four orders of magnitude, and watches a
 * worker. Arguments: its local port, its process id, its disk, how many times the size of the disk
 * is written, and the highest rate in MB/s.
 */
public final class Cache {
  private static final int CLIENTS = 16;
  private static final int MEGABYTE = 1_000_000;

  private final String node;
  private final Path process;
  private final File disk;
  private final long total;
  private final double bytesPerNano;
  private final AtomicLong written = new AtomicLong();
  private final AtomicLong nextTurn = new AtomicLong(System.nanoTime());

  private record Sample(long live, long disk, long memory, long files, long listNanos) {}

  private Cache(String[] arguments) {
    node = "http://127.0.0.1:" + arguments[0];
    process = Path.of("/proc", arguments[1]);
    disk = new File(arguments[2]);
    total = Long.parseLong(arguments[3]) * disk.getTotalSpace();
    bytesPerNano = Double.parseDouble(arguments[4]) / 1000;
  }

  public static void main(String[] arguments) throws Exception {
    System.setProperty("http.maxConnections", Integer.toString(CLIENTS + 1));
    ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    try {
      new Cache(arguments).run(threads);
    } finally {
      threads.shutdownNow();
    }
  }

  private void run(ExecutorService threads) throws Exception {
    List<Future<Void>> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      Random random = new Random(i);
      clients.add(threads.submit(() -> write(random)));
    }
    System.out.println("\n| written, MB | live | disk | peak | memory | open files | list, ms |");
    System.out.println("|---|---|---|---|---|---|---|");
    for (int tenth = 1; tenth <= 10; tenth++) {
      List<Sample> samples = new ArrayList<>();
      do {
        Thread.sleep(500);
        samples.add(sample());
        for (Future<Void> client : clients) {
          if (client.isDone()) {
            client.get();
          }
        }
      } while (written.get() < total * tenth / 10);
      print(samples);
    }
    for (Future<Void> client : clients) {
      client.get();
    }
  }

  private Void write(Random random) throws IOException, InterruptedException {
    byte[] value = new byte[MEGABYTE];
    random.nextBytes(value);
    long ttlMillis = (long) (disk.getTotalSpace() / 3.0 / bytesPerNano / 1e6);
    while (written.get() < total) {
      int size = (int) (100 * Math.pow(10_000, random.nextDouble()));
      long now = System.nanoTime();
      long turn = nextTurn.updateAndGet(last -> Math.max(last, now) + (long) (size / bytesPerNano));
      TimeUnit.NANOSECONDS.sleep(turn - now);
      HttpURLConnection put = open("/kv/cache/" + random.nextLong() + "?ttl=" + ttlMillis + "ms");
      put.setRequestMethod("PUT");
      put.setDoOutput(true);
      put.setFixedLengthStreamingMode(size);
      try (OutputStream body = put.getOutputStream()) {
        body.write(value, 0, size);
      }
      answer(put);
      written.addAndGet(size);
    }
    return null;
  }

  private Sample sample() throws IOException {
    long begin = System.nanoTime();
    answer(open("/kv?prefix=cache/&limit=100"));
    long listNanos = System.nanoTime() - begin;
    return new Sample(
        numberAfter("\"values\":", answer(open("/stats"))),
        disk.getTotalSpace() - disk.getUsableSpace(),
        1024 * numberAfter("RssAnon:", Files.readString(process.resolve("status"))),
        process.resolve("fd").toFile().list().length,
        listNanos);
  }

  private static long numberAfter(String name, String text) {
    return Long.parseLong(text.replaceFirst("(?s).*" + name + "\\s*(\\d+).*", "$1"));
  }

  private void print(List<Sample> samples) {
    System.out.printf(
        "| %d | %d | %d | %d | %d | %d | %.1f |%n",
        written.get() / MEGABYTE,
        median(samples, Sample::live) / MEGABYTE,
        median(samples, Sample::disk) / MEGABYTE,
        samples.stream().mapToLong(Sample::disk).max().orElseThrow() / MEGABYTE,
        median(samples, Sample::memory) / MEGABYTE,
        median(samples, Sample::files),
        median(samples, Sample::listNanos) / 1e6);
  }

  private static long median(List<Sample> samples, ToLongFunction<Sample> figure) {
    return samples.stream().mapToLong(figure).sorted().toArray()[samples.size() / 2];
  }

  private HttpURLConnection open(String target) throws IOException {
    return (HttpURLConnection) URI.create(node + target).toURL().openConnection();
  }

  private static String answer(HttpURLConnection request) throws IOException {
    boolean isDone = request.getResponseCode() / 100 == 2;
    try (InputStream body = isDone ? request.getInputStream() : request.getErrorStream()) {
      String text = new String(body.readAllBytes(), StandardCharsets.UTF_8);
      if (!isDone) {
        throw new IOException(request.getURL() + " was answered with " + text);
      }
      return text;
    }
  }
}
