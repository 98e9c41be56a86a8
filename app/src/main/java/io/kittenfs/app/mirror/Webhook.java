package io.kittenfs.app.mirror;

import com.google.common.collect.Comparators;
import com.google.common.primitives.Longs;
import io.kittenfs.api.Change;
import io.kittenfs.app.client.ClientCommand;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import okhttp3.Credentials;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/** Posts changes to a URL, one at a time. It gets no credentials but those in the URL. */
final class Webhook {
  /**
   * These refuse one change. Any other status may come from a fault that all changes would meet.
   */
  private static final Set<Integer> FINAL_REFUSALS = Set.of(413, 422);

  private static final Duration MAX_RETRY_AFTER = Duration.ofHours(1);

  /** A redirected POST becomes a GET, and would seem to have succeeded. */
  private final OkHttpClient http =
      new OkHttpClient.Builder().followRedirects(false).readTimeout(Duration.ofMinutes(1)).build();

  private final HttpUrl url;
  private final Retries retries;
  private final PrintWriter messages;
  private final InstantSource clock;

  Webhook(HttpUrl url, Retries retries, PrintWriter messages, InstantSource clock) {
    this.messages = messages;
    this.clock = clock;
    this.url = url;
    this.retries = retries;
  }

  /** Returns once the answer is a 2xx, or refuses this change for good. */
  void deliver(Change change) {
    Request.Builder request =
        new Request.Builder()
            .url(url)
            .post(RequestBody.create(WireJson.text(change), MediaType.get("application/json")));
    if (!url.username().isEmpty() || !url.password().isEmpty()) {
      request.header(
          "Authorization",
          Credentials.basic(url.username(), url.password(), StandardCharsets.UTF_8));
    }
    String refusal = url.redact() + " did not take kv:" + change.key() + ": ";
    while (true) {
      String failure;
      Duration wanted = Duration.ZERO;
      try (Response answer = http.newCall(request.build()).execute()) {
        failure = "status " + answer.code() + ".";
        if (answer.isSuccessful() || FINAL_REFUSALS.contains(answer.code())) {
          if (!answer.isSuccessful()) {
            messages.println(ClientCommand.printable(refusal + failure + " It is skipped."));
          }
          retries.succeeded();
          return;
        }
        if (answer.code() / 100 == 4) {
          failure += " To skip a change, answer 422.";
        }
        wanted = Comparators.min(MAX_RETRY_AFTER, retryAfter(answer));
      } catch (IOException e) {
        failure = e.getMessage() + ".";
      }
      retries.failed(refusal + failure, wanted);
    }
  }

  private Duration retryAfter(Response answer) {
    Long seconds = Longs.tryParse(answer.header("Retry-After", "0"));
    if (seconds != null) {
      return Duration.ofSeconds(seconds);
    }
    Instant time = answer.headers().getInstant("Retry-After");
    return time == null ? Duration.ZERO : Duration.between(clock.instant(), time);
  }
}
