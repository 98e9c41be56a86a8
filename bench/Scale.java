import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The S3 client of scale.sh. Arguments: URL, access key, secret key, step, bucket, count. Prints the
 * seconds that the step has taken.
 */
public final class Scale {

  private static final int CONNECTIONS = 32;

  private final URI server;
  private final String[] keys;
  private final String bucket;

  private Scale(URI server, String[] keys, String bucket) {
    this.server = server;
    this.keys = keys;
    this.bucket = "/" + bucket;
  }

  public static void main(String[] arguments) {
    System.setProperty("http.maxConnections", Integer.toString(CONNECTIONS));
    Scale client =
        new Scale(URI.create(arguments[0]), new String[] {arguments[1], arguments[2]}, arguments[4]);
    System.out.println(client.run(arguments[3], Integer.parseInt(arguments[5])) / 1e9);
  }

  /** Returns nanoseconds. */
  private long run(String step, int count) {
    // Opens a connection, and loads the classes for it.
    send(step.equals("create") ? "PUT" : "HEAD", bucket, "", "");
    long start = System.nanoTime();
    switch (step) {
      case "create" -> {}
      case "put" -> inParallel(count, i -> send("PUT", object(i), "", "v".repeat(100)));
      case "begin-uploads" -> inParallel(count, i -> send("POST", object(i), "&uploads=", ""));
      case "first-pages" -> IntStream.range(0, count).forEach(i -> page(""));
      case "uploads" -> IntStream.range(0, count).forEach(i -> send("GET", bucket, "&uploads=", ""));
      case "list" -> walk(count, false);
      case "delete" -> {
        return walk(count, true);
      }
      default -> throw new IllegalArgumentException(step);
    }
    return System.nanoTime() - start;
  }

  /** Named as restic names its files. */
  private String object(int number) {
    String hash = Hashing.sha256().hashInt(number).toString();
    return bucket + "/data/" + hash.substring(0, 2) + "/" + hash;
  }

  private static void inParallel(int count, IntConsumer request) {
    new ForkJoinPool(CONNECTIONS)
        .submit(() -> IntStream.range(0, count).parallel().forEach(request))
        .join();
  }

  /** Lists all objects, and may delete each page. Returns the time of the deletions alone. */
  private long walk(int expected, boolean deletes) {
    long deleting = 0;
    int found = 0;
    for (List<String> next = List.of(""); !next.isEmpty(); ) {
      String page = page(next.get(0));
      List<String> names = texts(page, "Key");
      found += names.size();
      next = texts(page, "NextContinuationToken");
      if (deletes && !names.isEmpty()) {
        String list =
            names.stream()
                .map(name -> "<Object><Key>" + name + "</Key></Object>")
                .collect(Collectors.joining("", "<Delete>", "</Delete>"));
        long start = System.nanoTime();
        String answer = send("POST", bucket, "&delete=", list);
        deleting += System.nanoTime() - start;
        require(texts(answer, "Key").size() == names.size() && !answer.contains("<Error>"), answer);
      }
    }
    require(found == expected, found + " objects were listed");
    return deleting;
  }

  private String page(String token) {
    String after = token.isEmpty() ? "" : "&continuation-token=" + URLEncoder.encode(token, UTF_8);
    return send("GET", bucket, after + "&list-type=2", "");
  }

  private static List<String> texts(String xml, String element) {
    return Pattern.compile("<" + element + ">([^<]+)<")
        .matcher(xml)
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  private String send(String method, String path, String parameters, String body) {
    String query =
        Presign.query(new String[] {method, server.getAuthority(), path}, parameters, keys);
    try {
      HttpURLConnection call =
          (HttpURLConnection) URI.create(server + path + "?" + query).toURL().openConnection();
      call.setRequestMethod(method);
      if (method.equals("PUT") || method.equals("POST")) {
        byte[] bytes = body.getBytes(UTF_8);
        call.setRequestProperty("Content-Type", "application/octet-stream");
        call.setRequestProperty("Content-MD5", Base64.getEncoder().encodeToString(md5(bytes)));
        call.setDoOutput(true);
        try (OutputStream out = call.getOutputStream()) {
          out.write(bytes);
        }
      }
      try (InputStream answer = call.getInputStream()) {
        return new String(answer.readAllBytes(), UTF_8);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] md5(byte[] bytes) {
    try {
      return MessageDigest.getInstance("MD5").digest(bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void require(boolean isRight, String otherwise) {
    if (!isRight) {
      throw new IllegalStateException(otherwise);
    }
  }
}
