package io.kittenfs.app.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import okhttp3.Credentials;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/** Posts changes to a URL, one at a time. It gets no credentials but those in the URL. */
final class Webhook {
  /** A redirected POST becomes a GET, and would seem to have succeeded. */
  private final OkHttpClient http =
      new OkHttpClient.Builder().followRedirects(false).readTimeout(Duration.ofMinutes(1)).build();

  private final HttpUrl url;
  private final Retries retries;

  Webhook(HttpUrl url, Retries retries) {
    this.url = url;
    this.retries = retries;
  }

  /** Returns once the answer is a 2xx. */
  void deliver(JsonNode change) {
    Request.Builder request =
        new Request.Builder()
            .url(url)
            .post(RequestBody.create(change.toString(), MediaType.get("application/json")));
    if (!url.password().isEmpty()) {
      request.header(
          "Authorization",
          Credentials.basic(url.username(), url.password(), StandardCharsets.UTF_8));
    }
    while (true) {
      String failure;
      try (Response answer = http.newCall(request.build()).execute()) {
        if (answer.isSuccessful()) {
          retries.succeeded();
          return;
        }
        failure = "status " + answer.code();
      } catch (IOException e) {
        failure = e.getMessage();
      }
      retries.failed(
          url.redact() + " did not take kv:" + change.path("key").asText() + ": " + failure + ".");
    }
  }
}
