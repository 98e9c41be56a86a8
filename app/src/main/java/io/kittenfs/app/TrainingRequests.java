package io.kittenfs.app;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import okhttp3.Headers;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.ByteString;

/**
 * Sends the requests of one client in a {@link TrainingRun}, now and then on a new connection.
 *
 * @param url of one machine, without a path
 */
record TrainingRequests(OkHttpClient http, String url, Random random) {
  private static final int REQUESTS_PER_CONNECTION = 50;

  record Answer(Headers headers, ByteString body) {}

  /** Random bytes, which the store cannot compress. */
  byte[] value(int size) {
    byte[] value = new byte[size];
    random.nextBytes(value);
    return value;
  }

  /**
   * Returns a successful answer, and throws for any other.
   *
   * @param body null for none
   */
  @CanIgnoreReturnValue
  Answer send(String method, String target, Map<String, String> headers, byte[] body)
      throws IOException {
    Request.Builder request =
        new Request.Builder()
            .url(url + target)
            .method(method, body == null ? null : RequestBody.create(body))
            .headers(Headers.of(headers))
            .header("Accept-Encoding", "identity");
    if (random.nextInt(REQUESTS_PER_CONNECTION) == 0) {
      request.header("Connection", "close");
    }
    try (Response response = http.newCall(request.build()).execute()) {
      ByteString answer = response.body().byteString();
      if (!response.isSuccessful()) {
        throw new IOException(
            "%s %s: %d %s".formatted(method, target, response.code(), answer.utf8()));
      }
      return new Answer(response.headers(), answer);
    }
  }
}
