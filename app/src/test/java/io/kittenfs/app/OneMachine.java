package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.fixture.LeasedPorts;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A cluster in this process, on which commands can be run. */
public final class OneMachine extends TestServer {
  private final String[] credentials;
  private StringWriter out = new StringWriter();
  private StringWriter messages = new StringWriter();

  public OneMachine(Path data) throws IOException {
    this(data, Optional.empty());
  }

  /** With a secret, which {@link #put}, {@link #get} and {@link #send} then use. */
  OneMachine(Path data, Optional<String> secret) throws IOException {
    this(data, secret, Map.of());
  }

  /** With further settings of the nodes, as variables. */
  OneMachine(Path data, Optional<String> secret, Map<String, String> settings) throws IOException {
    super(
        data,
        LeasedPorts.next(),
        merged(settings, secret.map(it -> Map.of("KITTEN_CLUSTER_SECRET", it)).orElse(Map.of())));
    credentials = secret.map(GuardedRoutes::bearer).stream().toArray(String[]::new);
  }

  /** Runs a command and returns its exit code. */
  public int run(String... arguments) {
    return run(Map.of(), arguments);
  }

  /** The same with further variables. */
  public int run(Map<String, String> variables, String... arguments) {
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("KITTEN_URL", "http://localhost:" + port());
    out = new StringWriter();
    messages = new StringWriter();
    return Main.commandLine(environment)
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(messages, true))
        .execute(arguments);
  }

  /** Standard output of the last command. */
  String out() {
    return out.toString();
  }

  /** Standard error of the last command. */
  public String messages() {
    return messages.toString();
  }

  public RawClient client() {
    return master();
  }

  public static String encoded(String key) {
    return URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20");
  }

  public void put(String key, String value, String... headers) {
    assertThat(
            master()
                .sendText(
                    "PUT",
                    "/kv?key=" + encoded(key),
                    value,
                    ObjectArrays.concat(headers, credentials, String.class))
                .status())
        .isBetween(200, 201);
  }

  public String get(String key) {
    return master().send("GET", "/kv?key=" + encoded(key), credentials).text();
  }

  /** Sends a request with all rights. */
  Reply send(String method, String target, String body) {
    return master().sendText(method, target, body, credentials);
  }

  /** Deletes all keys for good. */
  public void clear() {
    assertThat(master().send("DELETE", "/kv?prefix=&exact&forever", credentials).status())
        .isEqualTo(200);
  }
}
