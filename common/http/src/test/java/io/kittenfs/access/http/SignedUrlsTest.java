package io.kittenfs.access.http;

import static io.kittenfs.access.http.GuardedRoutes.SECRET;
import static io.kittenfs.access.http.GuardedRoutes.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.access.Credential;
import io.kittenfs.access.Credential.Right;
import io.kittenfs.fixture.LogOutput;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.http.NonBlockingRoute;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import io.kittenfs.http.server.HttpService;
import io.kittenfs.http.server.ListeningPort;
import io.kittenfs.http.server.LoopbackSettings;
import io.kittenfs.http.server.Routes;
import io.kittenfs.http.settings.HttpSettings;
import io.kittenfs.model.cluster.NodeIdentity;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.tls.TlsFiles;
import io.kittenfs.transport.AdjustableClock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A signed URL opens one key by one method for a time, and nothing else. */
class SignedUrlsTest {
  private static final Instant NOW = Instant.EPOCH;
  private static final Instant IN_AN_HOUR = NOW.plusSeconds(3600);
  private static final Credential PHOTOS =
      token("photos", List.of(Right.READ, Right.WRITE), List.of("photos/"), null);
  private static final Credential READER =
      token("reader", List.of(Right.READ), List.of(), NOW.plusSeconds(60));

  private final AdjustableClock clock = new AdjustableClock();
  private final AtomicInteger answered = new AtomicInteger();
  private volatile List<Credential> tokens = List.of(PHOTOS, READER);
  private HttpService service;
  private RawClient client;

  private static Credential token(
      String token, List<Right> rights, List<String> prefixes, Instant expiresAt) {
    return Credential.of(
        Credential.hashOf(token), token, rights, prefixes, NOW, Optional.ofNullable(expiresAt));
  }

  @BeforeEach
  void start() {
    HttpSettings settings = LoopbackSettings.anyPort();
    service =
        HttpService.start(
            settings,
            ListeningPort.open(settings),
            new NodeTls(TlsFiles.NONE),
            () -> NodeIdentity.ofMaster(Optional.empty()),
            new AccessControl(Optional.of(GuardedRoutes.CLUSTER), () -> tokens, clock),
            this::addTo);
    client = new RawClient(service.port());
  }

  @AfterEach
  void stop() {
    service.close();
  }

  private void addTo(Routes routes) {
    routes.get("/secret", this::answer);
    routes
        .openTo(Access.PER_KEY_OR_SIGNED)
        .getValue(
            "/kv",
            (exchange, key, none) -> {
              answer(exchange);
              return NonBlockingRoute.ANSWERED;
            },
            (exchange, key) -> answer(exchange))
        .putKey("/kv", (exchange, key) -> answer(exchange), "ttl")
        .deleteKey("/kv", (exchange, key) -> answer(exchange));
    routes
        .openTo(Access.PER_KEY)
        .getList("/kv", this::answer, "prefix")
        .patchKey("/kv", (exchange, key) -> answer(exchange), "ttl")
        .getValue("/get", (exchange, key) -> answer(exchange));
  }

  private void answer(Exchange exchange) throws IOException {
    answered.incrementAndGet();
    Json.write(exchange, 200, "done");
  }

  private static String query(Credential token, String method, String key, Instant until) {
    return UrlSignature.make(token, method, key, until).query();
  }

  private static String url(String method, String key) {
    return "/kv/" + key + "?" + query(PHOTOS, method, key, IN_AN_HOUR);
  }

  private int status(String method, String target, String... headers) {
    return client.send(method, target, headers).status();
  }

  @Test
  void opensOneKeyByOneMethod() {
    assertThat(status("GET", url("GET", "photos/1"))).isEqualTo(200);
    assertThat(status("HEAD", url("GET", "photos/1"))).isEqualTo(200);
    assertThat(status("PUT", url("PUT", "photos/1") + "&ttl=10m")).isEqualTo(200);
    assertThat(status("DELETE", url("DELETE", "photos/1"))).isEqualTo(200);
    assertThat(answered).hasValue(4);

    for (String signed : new String[] {"GET", "PUT", "DELETE"}) {
      for (String sent : new String[] {"GET", "HEAD", "PUT", "DELETE", "PATCH"}) {
        if (!signed.equals(sent) && !(signed + sent).equals("GETHEAD")) {
          assertThat(status(sent, url(signed, "photos/1"))).as(signed + sent).isIn(401, 403);
        }
      }
    }
    assertThat(answered).hasValue(4);
  }

  @Test
  void whoChangesAnyPartOfItGetsNothing() {
    String url = url("GET", "photos/1");
    for (int i = 0; i < url.length(); i++) {
      char other = url.charAt(i) == '7' ? '8' : '7';
      String changed = url.substring(0, i) + other + url.substring(i + 1);
      assertThat(status("GET", changed)).as(changed).isBetween(400, 404);
    }
    for (int end = "/kv/".length(); end < url.length(); end++) {
      assertThat(status("GET", url.substring(0, end))).as("%s characters", end).isIn(401, 403);
    }
    assertThat(status("GET", url + "0")).isEqualTo(403);
    assertThat(status("GET", url + "&until=1")).isEqualTo(400);
    assertThat(answered).hasValue(0);
  }

  @Test
  void opensNoListNorOtherRoutes() {
    String query = query(PHOTOS, "GET", "photos/", IN_AN_HOUR);
    assertThat(status("GET", "/kv/photos/?" + query)).isEqualTo(200);
    assertThat(status("GET", "/kv?prefix=photos/&" + query)).isEqualTo(401);
    assertThat(status("GET", "/get/photos/?" + query)).isEqualTo(401);
    assertThat(status("GET", "/secret?" + query)).isEqualTo(401);
    assertThat(status("PUT", url("PUT", "photos/1"), "Kitten-Copy-From: photos/2")).isEqualTo(403);
    assertThat(answered).hasValue(1);
  }

  @Test
  void countsAsLongAsItsTimeAndItsToken() {
    String ofPhotos = url("GET", "photos/1");
    String ofReader = "/kv/a?" + query(READER, "GET", "a", IN_AN_HOUR);
    assertThat(status("GET", ofReader)).isEqualTo(200);
    clock.advance(Duration.ofMinutes(1));
    assertThat(client.send("GET", ofReader).detail()).contains("at 1970-01-01T00:01:00Z");
    clock.advance(Duration.ofMinutes(58));
    assertThat(status("GET", ofPhotos)).isEqualTo(200);
    clock.advance(Duration.ofMinutes(1));
    assertThat(client.send("GET", ofPhotos).detail()).contains("at 1970-01-01T01:00:00Z");

    String later = "/kv/photos/1?" + query(PHOTOS, "GET", "photos/1", IN_AN_HOUR.plusSeconds(60));
    assertThat(status("GET", later)).isEqualTo(200);
    tokens = List.of(PHOTOS.tombstone(NOW.plus(Duration.ofDays(1))), READER);
    assertThat(client.send("GET", later).detail()).contains("was deleted");
    assertThat(answered).hasValue(3);
  }

  @ParameterizedTest
  @CsvSource({"photos, GET, private, 3600", "reader, PUT, a, 30", "photos, GET, photos/1, 8000000"})
  void opensNoMoreThanItsTokenAndNotForEver(String name, String method, String key, long seconds) {
    Credential token = name.equals("photos") ? PHOTOS : READER;
    String query = query(token, method, key, NOW.plusSeconds(seconds));
    assertThat(status(method, "/kv/" + key + "?" + query)).isEqualTo(403);
    assertThat(answered).hasValue(0);
  }

  @Test
  void itDoesNotMatterWhoSendsIt() {
    String url = url("GET", "photos/1");
    assertThat(status("GET", url, bearer("nobody"))).isEqualTo(200);
    assertThat(status("GET", url + "0", bearer(SECRET))).isEqualTo(403);
  }

  @Test
  void theLogCountsThoseThatAreRefusedAndShowsNone() {
    try (LogOutput log = new LogOutput()) {
      String url = url("GET", "photos/1") + "0";
      for (int i = 0; i < 3; i++) {
        Reply refused = client.send("GET", url);
        assertThat(refused.status()).isEqualTo(403);
        assertThat(refused.detail()).contains("another method, key or time");
      }
      clock.advance(Duration.ofMinutes(1));
      client.send("GET", url);
      assertThat(log.text()).containsPattern("Refused requests from 127.0.0.1.*: 3\\R");
      assertThat(log.text()).doesNotContain(url.substring(url.length() - 64));
    }
  }

  /** As in docs/access.md, with OpenSSL. */
  @Test
  void othersMakeTheSameSignature() {
    Credential example = token("kfs_example", List.of(Right.READ), List.of(), null);
    Instant until = Instant.parse("2027-01-01T00:00:00Z");

    assertThat(query(example, "GET", "photos/cat.jpg", until))
        .isEqualTo(
            "token=7d1fd6c9e764&until=1798761600&signature="
                + "e6408e24cfe1d611954c1b768bf5a481fc5800b1b5b578fe209557f9e67bb121");
  }
}
