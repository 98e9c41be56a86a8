package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.app.TestServer;
import io.kittenfs.http.Reply;
import io.kittenfs.wire.WireJson;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A master and a worker with a root user in this process, which can restart with other settings.
 */
final class SmallStore extends TestServer {
  static final String SECRET = GuardedRoutes.bearer(GuardedRoutes.SECRET);

  private static final Map<String, String> ROOT =
      merged(
          GUARDED,
          Map.of(
              "KITTEN_ROOT_USER",
              ServerProcess.USER,
              "KITTEN_ROOT_PASSWORD",
              ServerProcess.PASSWORD));

  SmallStore(Path directory, Map<String, String> variables) {
    super(directory, 0, merged(variables, ROOT));
  }

  void restart(Map<String, String> variables) {
    stop();
    start(merged(variables, ROOT));
  }

  AdminClient admin() {
    return new AdminClient(new SigningClient(master(), ServerProcess.USER, ServerProcess.PASSWORD));
  }

  void addPolicy(String name, String effect, String action) {
    assertThat(
            admin()
                .send(
                    "PUT",
                    "add-canned-policy?name=" + name.replace(" ", "%20"),
                    "{\"Statement\": [{\"Effect\": \"%s\", \"Action\": \"%s\", \"Resource\": \"arn:aws:s3:::*\"}]}"
                        .formatted(effect, action))
                .status())
        .isEqualTo(200);
  }

  /** The rights of these credentials, joined by commas, or the status of the refusal. */
  String rights(String credentials) {
    Reply self = master().send("GET", "/whoami", credentials);
    if (self.status() != 200) {
      assertThat(worker().send("GET", "/kv/box/a", credentials).status()).isEqualTo(self.status());
      return "" + self.status();
    }
    return self.json()
        .path("rights")
        .valueStream()
        .map(JsonNode::asText)
        .collect(Collectors.joining(","));
  }

  /**
   * Adds a user with these further fields of {@code POST /tokens}, and returns the header field
   * with their password.
   */
  String addUser(String name, Map<String, ?> rights) {
    Map<String, Object> fields = new TreeMap<>(rights);
    fields.putAll(Map.of("name", name, "access_key", name, "secret_key", "a-password"));
    Reply made = master().sendText("POST", "/tokens", WireJson.text(fields), SECRET);
    assertThat(made.status()).as(made.text()).isEqualTo(201);
    return GuardedRoutes.bearer(name + ":a-password");
  }

  /** The header field with a new session, as the console gets one. */
  String session(String credentials) {
    return GuardedRoutes.bearer(
        master().send("POST", "/ui/login/session", credentials).json().path("token").asText());
  }

  /** Asks for a shared link to an object or a folder. */
  Reply share(String credentials, String key, String ttl) {
    return master()
        .sendText(
            "POST",
            "/tokens/links",
            WireJson.text(
                Map.of("key", key, "method", key.endsWith("/") ? "ZIP" : "GET", "ttl", ttl)),
            credentials);
  }

  /** Asks for a change of the user with this id. */
  Reply change(String credentials, String id, Map<String, ?> change) {
    return master()
        .sendText("POST", "/tokens/" + id + "/change", WireJson.text(change), credentials);
  }

  /** Asks for a key as the console does. */
  Reply makeKey(String credentials, String wanted) {
    return master().sendText("POST", "/ui/own/keys", wanted, credentials);
  }

  /** The header field with a new key that has all rights of its owner. */
  String key(String credentials) {
    Reply made = makeKey(credentials, "{\"name\": \"laptop\"}");
    assertThat(made.status()).as(made.text()).isEqualTo(201);
    return GuardedRoutes.bearer(made.json().path("token").asText());
  }

  String id(String credentials) {
    return master().send("GET", "/whoami", credentials).json().path("id").asText();
  }
}
