package io.kittenfs.junit;

import com.adobe.testing.s3mock.S3MockApplication;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Starts stores as their JUnit extensions do, and stores an object in each. Prints the milliseconds
 * until the first object, their median for further stores, and the median time of a stop.
 */
final class FirstObject {
  private static final int STORES = 8;

  private FirstObject() {}

  public static void main(String[] arguments) throws Exception {
    long[] starts = new long[STORES];
    long[] stops = new long[STORES];
    long begun = System.nanoTime();
    ServerLoader loader = arguments[0].equals("kittenfs") ? new ServerLoader() : null;
    for (int i = 0; i < STORES; i++) {
      AutoCloseable store = loader == null ? s3Mock() : kittenFs(loader);
      long stored = System.nanoTime();
      starts[i] = (stored - begun) / 1_000_000;
      store.close();
      begun = System.nanoTime();
      stops[i] = (begun - stored) / 1_000_000;
    }
    Arrays.sort(starts, 1, STORES);
    Arrays.sort(stops);
    System.out.println("RESULT " + starts[0] + " " + starts[STORES / 2] + " " + stops[STORES / 2]);
    System.exit(0);
  }

  private static AutoCloseable kittenFs(ServerLoader loader) throws IOException {
    RunningStore store = RunningStore.start(loader);
    put(store.endpoint() + "/kv/bucket/key", store.token());
    return store::stop;
  }

  private static AutoCloseable s3Mock() throws IOException {
    Map<String, Object> settings = new HashMap<>();
    settings.put(S3MockApplication.PROP_HTTP_PORT, 0);
    settings.put(S3MockApplication.PROP_HTTPS_PORT, 0);
    settings.put(S3MockApplication.PROP_SILENT, true);
    settings.put(S3MockApplication.PROP_INITIAL_BUCKETS, "bucket");
    settings.put("server.address", "127.0.0.1");
    S3MockApplication store = S3MockApplication.start(settings);
    put("http://127.0.0.1:" + store.getHttpPort() + "/bucket/key", "none");
    return store::stop;
  }

  private static void put(String url, String token) throws IOException {
    HttpURLConnection request = (HttpURLConnection) URI.create(url).toURL().openConnection();
    request.setRequestMethod("PUT");
    request.setRequestProperty("Authorization", "Bearer " + token);
    request.setRequestProperty("Content-Type", "application/octet-stream");
    request.setDoOutput(true);
    request.getOutputStream().write(new byte[100]);
    request.getInputStream().close();
    request.disconnect();
  }
}
