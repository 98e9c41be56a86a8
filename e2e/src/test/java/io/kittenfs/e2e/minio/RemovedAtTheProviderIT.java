package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.collect.ImmutableSetMultimap;
import io.kittenfs.access.AccountChange;
import io.kittenfs.access.ChosenKeys;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Person;
import io.kittenfs.access.http.OpenIdSettings;
import io.kittenfs.app.TestServer;
import io.kittenfs.app.serve.KittenServer;
import io.kittenfs.app.serve.ServerSettings;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import io.kittenfs.wire.WireJson;
import io.kittenfs.worker.WorkerMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys and links of a person work only for a while after the provider last vouched for her. */
class RemovedAtTheProviderIT {
  @TempDir private Path directory;
  @AutoClose private SmallProvider provider;
  @AutoClose private KittenServer server;
  private RawClient master;
  private Clock clock;

  @BeforeEach
  void start() throws Exception {
    provider = new SmallProvider();
    startOnDay(0);
    master.sendText("PUT", "/kv/box/a", "text", SmallStore.SECRET);
  }

  private void startOnDay(int day) throws IOException {
    if (server != null) {
      server.close();
    }
    clock = Clock.offset(Clock.systemUTC(), Duration.ofDays(day));
    server =
        new KittenServer(
            ServerSettings.of(
                directory, 0, TestServer.merged(provider.variables(), TestServer.GUARDED)),
            WorkerMachine.ofSystem(),
            clock,
            reason -> {});
    server.startNodes();
    assertThat(server.awaitReady()).isTrue();
    master = new RawClient(server.address().port());
  }

  private String signOn(String name) throws Exception {
    long now = clock.instant().getEpochSecond();
    return SmallProvider.session(
        SmallProvider.signOn(
            master, provider.token(name, "policy", "readwrite", "iat", now, "exp", now + 3600)));
  }

  private JsonNode newKey(String session) {
    return master.sendText("POST", "/ui/own/keys", "{\"name\": \"laptop\"}", session).json();
  }

  private SigningClient clientOf(JsonNode key) {
    return new SigningClient(
        master, key.path("access_key").asText(), key.path("secret_key").asText(), clock);
  }

  private int read(JsonNode key) {
    return clientOf(key).s3("GET", "/box/a", "").status();
  }

  @Test
  void keysAndLinksStopUntilTheNextSignOn() throws Exception {
    String ann = signOn("ann");
    JsonNode ofAnn = newKey(ann);
    JsonNode ofBob = newKey(signOn("bob"));
    String link =
        master
            .sendText(
                "POST",
                "/tokens/links",
                WireJson.text(Map.of("key", "box/a", "method", "GET", "ttl", "90d")),
                ann)
            .json()
            .path("url")
            .asText();

    startOnDay(29);
    assertThat(read(ofAnn)).isEqualTo(200);
    signOn("bob");

    startOnDay(32);
    await().until(() -> read(ofAnn) == 403);
    assertThat(clientOf(ofAnn).s3("GET", "/box/a", "").text()).contains("sign on again");
    assertThat(clientOf(ofAnn).basic("PUT", "/kv/box/b", "text").text()).contains("sign on again");
    assertThat(master.send("GET", link).status()).isEqualTo(403);
    assertThat(read(ofBob)).isEqualTo(200);

    signOn("ann");
    assertThat(read(ofAnn)).isEqualTo(200);
    assertThat(master.send("GET", link).text()).isEqualTo("text");
  }

  @Test
  void aPersonOfAnEarlierReleaseGetsTheWholePeriodAlsoWithoutAProvider() throws Exception {
    ChosenKeys keys = ChosenKeys.forToken("of-ann", "a-password");
    OpenIdSettings settings =
        new OpenIdSettings(
            provider.url(),
            "store",
            Optional.empty(),
            Optional.empty(),
            ImmutableSetMultimap.of(),
            List.of());
    Credential signedOn =
        Credential.ofPerson(
            "sso:ann",
            new Person(settings.id(), "ann", "policy", List.of("readonly"), 1),
            clock.instant(),
            new SecureRandom());
    Credential ann = signedOn.with(signedOn.account().withPolicies(List.of("readonly")));
    Credential ofAnn =
        Credential.ofUser(keys, clock.instant(), new SecureRandom()).asKeyOf(ann.id());
    JsonNode key =
        JsonNodeFactory.instance
            .objectNode()
            .put("access_key", keys.accessKey())
            .put("secret_key", keys.secretKey());
    provider.documents.clear();
    startOnDay(400);
    Reply stored =
        master.sendText(
            "POST",
            "/local/accounts",
            WireJson.text(AccountChange.of(ann, ofAnn)),
            SmallStore.SECRET);
    assertThat(stored.status()).as(stored.text()).isEqualTo(204);

    startOnDay(400);
    await()
        .until(
            () -> master.send("GET", "/tokens", SmallStore.SECRET).text().contains("signedOnAt"));
    startOnDay(429);
    assertThat(read(key)).isEqualTo(200);
    startOnDay(432);
    await().until(() -> read(key) == 403);
  }
}
