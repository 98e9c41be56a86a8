package io.kittenfs.e2e.minio;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.sun.net.httpserver.HttpServer;
import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.http.RawClient;
import io.kittenfs.http.Reply;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** An OpenID provider on loopback that signs whatever a test asks for. */
final class SmallProvider implements AutoCloseable {
  static final String DISCOVERY = "/.well-known/openid-configuration";

  /** What it answers at each path. */
  final Map<String, Object> documents = new ConcurrentHashMap<>();

  /** The body of the last request for each path. */
  final Map<String, String> received = new ConcurrentHashMap<>();

  private final RSAKey key = new RSAKeyGenerator(2048).generate();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  SmallProvider() throws IOException, JOSEException {
    documents.put("/keys", new JWKSet(key).toJSONObject());
    offer(Map.of());
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String path = exchange.getRequestURI().getPath();
            received.put(path, new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            byte[] body = WireJson.write(documents.getOrDefault(path, Map.of()));
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(documents.containsKey(path) ? 200 : 404, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Sets the members of its discovery document that it has besides those for tokens. */
  void offer(Map<String, Object> further) {
    Map<String, Object> all =
        new HashMap<>(
            Map.of(
                "issuer",
                url(),
                "jwks_uri",
                url() + "/keys",
                "userinfo_endpoint",
                url() + "/userinfo",
                "subject_types_supported",
                List.of("public")));
    all.putAll(further);
    documents.put(DISCOVERY, all);
  }

  /** The variables of a store that uses it, with further names and values. */
  Map<String, String> variables(String... further) {
    Map<String, String> all =
        new HashMap<>(Map.of("KITTEN_OIDC_ISSUER", url(), "KITTEN_OIDC_CLIENT_ID", "store"));
    for (int i = 0; i < further.length; i += 2) {
      all.put(further[i], further[i + 1]);
    }
    return all;
  }

  /** A valid token for a subject, with further names and values of claims. Null removes a claim. */
  String token(String subject, Object... further) throws JOSEException {
    long now = Instant.now().getEpochSecond();
    Map<String, Object> claims =
        new HashMap<>(
            Map.of("iss", url(), "aud", "store", "sub", subject, "iat", now, "exp", now + 3600));
    for (int i = 0; i < further.length; i += 2) {
      claims.put((String) further[i], further[i + 1]);
    }
    claims.values().removeIf(Objects::isNull);
    JWSObject token =
        new JWSObject(new JWSHeader(JWSAlgorithm.RS256), new Payload(WireJson.write(claims)));
    token.sign(new RSASSASigner(key));
    return token.serialize();
  }

  /** Calls AssumeRoleWithWebIdentity at a node, with further names and values of parameters. */
  static Reply signOn(RawClient node, String token, String... further) {
    StringBuilder form =
        new StringBuilder(
            "Action=AssumeRoleWithWebIdentity&WebIdentityToken=" + URLEncoder.encode(token, UTF_8));
    for (int i = 0; i < further.length; i += 2) {
      form.append('&')
          .append(further[i])
          .append('=')
          .append(URLEncoder.encode(further[i + 1], UTF_8));
    }
    return node.sendText(
        "POST", "/", form.toString(), "Content-Type: application/x-www-form-urlencoded");
  }

  /** The header field with the session of such an answer. */
  static String session(Reply answer) {
    assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    return GuardedRoutes.bearer(
        element(answer, "SessionToken") + ":" + element(answer, "SecretAccessKey"));
  }

  static String element(Reply answer, String name) {
    return answer.text().replaceAll("(?s).*<" + name + ">(.*?)</" + name + ">.*", "$1");
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
