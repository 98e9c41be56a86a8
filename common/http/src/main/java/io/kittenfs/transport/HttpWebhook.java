package io.kittenfs.transport;

import com.google.common.collect.Comparators;
import com.google.common.primitives.Longs;
import io.kittenfs.model.WebhookTarget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/** Posts to a URL. It gets no credentials but those of its target. Thread-safe. */
public final class HttpWebhook implements Webhook {
  /**
   * These refuse one change. Any other status may come from a fault that all changes would meet.
   */
  private static final Set<Integer> FINAL_REFUSALS = Set.of(413, 422);

  private static final Duration MAX_RETRY_AFTER = Duration.ofHours(1);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** A redirected POST becomes a GET, and would seem to have succeeded. */
  private final OkHttpClient http =
      new OkHttpClient.Builder()
          .followRedirects(false)
          .readTimeout(TIMEOUT)
          .callTimeout(TIMEOUT.multipliedBy(2))
          .build();

  private final WebhookTarget target;
  private final InstantSource clock;

  public HttpWebhook(WebhookTarget target, InstantSource clock) {
    this.target = target;
    this.clock = clock;
  }

  @Override
  public Optional<Rejection> post(String json) {
    Request.Builder request =
        new Request.Builder()
            .url(target.url())
            .post(
                RequestBody.create(
                    json.getBytes(StandardCharsets.UTF_8), MediaType.get("application/json")));
    target.authorization().ifPresent(value -> request.header("Authorization", value));
    try (Response answer = http.newCall(request.build()).execute()) {
      if (answer.isSuccessful()) {
        return Optional.empty();
      }
      boolean isFinal = FINAL_REFUSALS.contains(answer.code());
      String advice =
          isFinal
              ? " It is skipped."
              : answer.code() / 100 == 4 ? " To skip a change, answer 422." : "";
      return Optional.of(
          new Rejection(
              "status " + answer.code() + "." + advice,
              isFinal,
              Comparators.min(MAX_RETRY_AFTER, retryAfter(answer))));
    } catch (IOException e) {
      return Optional.of(new Rejection(e.getMessage() + ".", false, Duration.ZERO));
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

  @Override
  public void close() {
    http.dispatcher().cancelAll();
    http.connectionPool().evictAll();
  }
}
