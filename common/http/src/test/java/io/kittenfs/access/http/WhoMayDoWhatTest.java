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
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WhoMayDoWhatTest {
  private static final Instant NOW = Instant.EPOCH;

  private final AdjustableClock clock = new AdjustableClock();
  private final AtomicInteger answered = new AtomicInteger();
  private volatile List<Credential> tokens =
      List.of(
          token("reader", List.of(Right.READ), List.of(), null),
          token("writer", List.of(Right.WRITE), List.of(), null),
          token("photos", List.of(Right.READ, Right.WRITE), List.of("photos/", "films/"), null),
          token("inbox", List.of(Right.WRITE), List.of("inbox/"), null),
          token("admin", List.of(Right.ADMIN), List.of(), null),
          token("brief", List.of(Right.READ), List.of(), NOW.plusSeconds(60)));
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
    routes.get("/secret", this::answer).postWithoutBody("/act", this::answer, "how");
    routes.openTo(Access.READERS).get("/status", this::answer);
    routes
        .openTo(Access.PER_KEY)
        .getValue(
            "/kv",
            (exchange, key, none) -> {
              answer(exchange);
              return NonBlockingRoute.ANSWERED;
            },
            (exchange, key) -> answer(exchange))
        .getList("/kv", this::answer, "prefix")
        .putKey("/kv", (exchange, key) -> answer(exchange))
        .deleteKey("/kv", (exchange, key) -> answer(exchange))
        .deleteList("/kv", this::answer, "prefix", "dry_run");
  }

  private void answer(Exchange exchange) throws IOException {
    answered.incrementAndGet();
    Json.write(exchange, 200, "done");
  }

  private int status(String token, String method, String target, String... headers) {
    String[] all = java.util.Arrays.copyOf(headers, headers.length + 1);
    all[headers.length] = bearer(token);
    return client.send(method, target, all).status();
  }

  @ParameterizedTest
  @CsvSource({
    "reader, GET, /kv/a, 200",
    "reader, HEAD, /kv/a, 200",
    "reader, GET, /kv?prefix=, 200",
    "reader, PUT, /kv/a, 403",
    "reader, DELETE, /kv/a, 403",
    "reader, DELETE, /kv?prefix=a/, 403",
    "reader, GET, /status, 200",
    "reader, GET, /secret, 403",
    "reader, POST, /act, 403",
    "writer, GET, /kv/a, 403",
    "writer, GET, /kv, 403",
    "writer, GET, /status, 403",
    "writer, PUT, /kv/a, 200",
    "writer, DELETE, /kv?prefix=a/, 200",
    "writer, DELETE, /kv?prefix=a/&dry_run=true, 403",
    "photos, DELETE, /kv?prefix=photos/&dry_run=true, 200",
    "photos, GET, /kv/photos/cat.jpg, 200",
    "photos, GET, /kv/photos/, 200",
    "photos, GET, /kv?key=photos/cat.jpg, 200",
    "photos, GET, /kv/%70hotos%2Fcat.jpg, 200",
    "photos, PUT, /kv/films/cat, 200",
    "photos, GET, /kv/photos, 403",
    "photos, GET, /kv/photos2/cat.jpg, 403",
    "photos, GET, /kv/private/photos/, 403",
    "photos, GET, /kv?key=private, 403",
    "photos, GET, /kv, 403",
    "photos, GET, /kv/, 403",
    "photos, GET, /kv?prefix=photos, 403",
    "photos, GET, /kv?prefix=photos/2026/, 200",
    "photos, DELETE, /kv?prefix=p, 403",
    "photos, DELETE, /kv?prefix=photos/, 200",
    "photos, GET, /status, 200",
    "photos, GET, /secret, 403",
    "admin, GET, /kv, 200",
    "admin, PUT, /kv/a, 200",
    "admin, GET, /secret, 200",
    "admin, POST, /act, 200",
  })
  void aTokenOpensWhatItSays(String token, String method, String target, int status) {
    assertThat(status(token, method, target)).isEqualTo(status);
    assertThat(answered).hasValue(status == 200 ? 1 : 0);
  }

  @Test
  void whoCopiesAValueHasToBeAbleToReadIt() {
    assertThat(status("photos", "PUT", "/kv/films/1", "Kitten-Copy-From: photos/1")).isEqualTo(200);
    assertThat(status("photos", "PUT", "/kv/films/1", "Kitten-Copy-From: private")).isEqualTo(403);
    assertThat(
            status(
                "photos",
                "PUT",
                "/kv/films/1",
                "Kitten-Copy-From: photos/1",
                "Kitten-Copy-From: private"))
        .isEqualTo(403);
    assertThat(status("writer", "PUT", "/kv/a", "Kitten-Copy-From: b")).isEqualTo(403);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Accept: */*",
        "Authorization: Bearer nobody",
        "Authorization: Bearer",
        "Authorization: reader",
        "Authorization: Basic reader",
        "Authorization: Basic ????",
        "Authorization: Kitten-Node 00",
        "Authorization:",
        "Authorization: Bearer reader\r\nAuthorization: Bearer reader"
      })
  void whoIsNotKnownIsAskedWhoItIs(String headers) {
    for (String target : new String[] {"/kv/a", "/kv", "/status", "/secret"}) {
      Reply reply = client.send("GET", target, headers);

      assertThat(reply.status()).as(target).isEqualTo(401);
      assertThat(reply.header("WWW-Authenticate")).isEqualTo("Basic realm=\"KittenFS\"");
      assertThat(reply.header("Content-Type")).isEqualTo("application/problem+json");
      assertThat(reply.detail()).contains("token").doesNotContain("nobody");
    }
    assertThat(answered).hasValue(0);
  }

  private static String basic(String user, String password) {
    byte[] pair = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
    return "Authorization: Basic " + Base64.getEncoder().encodeToString(pair);
  }

  @Test
  void aTokenIsAPasswordOfAnybody() {
    assertThat(client.send("GET", "/kv/a", basic("", "reader")).status()).isEqualTo(200);
    assertThat(client.send("GET", "/kv/a", basic("tom", "reader")).status()).isEqualTo(200);
    assertThat(client.send("GET", "/kv/a", basic("reader", "")).status()).isEqualTo(401);
    assertThat(client.send("GET", "/kv/a", "authorization: bearer reader").status()).isEqualTo(200);
  }

  @Test
  void whoKnowsTheSecretMayDoEverything() {
    assertThat(status(SECRET, "POST", "/act")).isEqualTo(200);
    assertThat(client.send("GET", "/secret", basic("tom", SECRET)).status()).isEqualTo(200);
    String node = "Authorization: " + GuardedRoutes.CLUSTER.nodeCredentials();
    assertThat(client.send("GET", "/secret", node).status()).isEqualTo(200);
    assertThat(node).doesNotContain(SECRET);
  }

  @Test
  void aTokenThatExpiredSaysSoToItsOwner() {
    assertThat(status("brief", "GET", "/kv/a")).isEqualTo(200);
    clock.advance(Duration.ofSeconds(60));

    Reply late = client.send("GET", "/kv/a", bearer("brief"));
    assertThat(late.status()).isEqualTo(401);
    assertThat(late.detail()).contains("1970-01-01T00:01:00Z");
  }

  @Test
  void aTokenThatWasDeletedOpensNothing() {
    assertThat(status("reader", "GET", "/kv/a")).isEqualTo(200);
    tokens = tokens.stream().map(token -> token.tombstone(NOW)).toList();
    assertThat(status("reader", "GET", "/kv/a")).isEqualTo(401);
  }

  @Test
  void aRefusalSaysWhatIsMissing() {
    assertThat(client.send("PUT", "/kv/a", bearer("reader")).detail())
        .contains("write", "token reader");
    assertThat(client.send("GET", "/kv/a", bearer("photos")).detail())
        .contains("photos/", "films/", "?prefix=");
  }

  @Test
  void theLogSaysWhoChangedWhat() {
    try (LogOutput log = new LogOutput()) {
      status("admin", "POST", "/act?how=%0Aforged");
      log.await("POST /act?how=%0Aforged by token admin (");
      assertThat(log.text()).contains("from 127.0.0.1: 200");

      status("admin", "GET", "/secret");
      status("admin", "PUT", "/kv/a");
      status("reader", "POST", "/act");
      client.send("POST", "/act", "Authorization: " + GuardedRoutes.CLUSTER.nodeCredentials());
      status(SECRET, "POST", "/act");
      log.await("POST /act by the store's secret from 127.0.0.1: 200");
      assertThat(log.count(" by ")).isEqualTo(2);
      assertThat(log.text()).doesNotContain(SECRET);
    }
  }

  @Test
  void theLogHasNoSignatureOfAUrl() {
    try (LogOutput log = new LogOutput()) {
      for (String name :
          List.of("Signature", "X-Any-Signature", "x-any-security-token", "%53ign%61ture")) {
        status("admin", "POST", "/act?how=1&" + name + "=c2lnbmVk&last");
        log.await("POST /act?how=1&" + name + "=...&last by token admin (");
      }
      assertThat(log.text()).doesNotContain("c2lnbmVk");
    }
  }

  @Test
  void theLogCountsThoseWhoAreNotKnown() {
    try (LogOutput log = new LogOutput()) {
      String line = "Refused requests from 127.0.0.1";
      client.send("GET", "/kv/a");
      assertThat(log.count(line)).isZero();
      for (int i = 0; i < 5; i++) {
        status("guess", "GET", "/kv/a");
      }
      assertThat(log.count(line)).isEqualTo(1);
      clock.advance(Duration.ofMinutes(1));
      status("guess", "GET", "/kv/a");
      assertThat(log.text()).containsPattern(line + ".*: 5\\R");
      assertThat(log.text()).doesNotContain("guess");
    }
  }
}
