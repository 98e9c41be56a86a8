package io.kittenfs.e2e.minio;

import static io.kittenfs.e2e.minio.SmallProvider.session;
import static io.kittenfs.e2e.minio.SmallProvider.signOn;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ObjectArrays;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import io.kittenfs.fixture.Choices;
import io.kittenfs.fixture.Seeds;
import io.kittenfs.http.Query;
import io.kittenfs.http.Reply;
import io.kittenfs.wire.WireJson;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sign-on takes the tokens of real providers, and refuses all else with a reason. */
class ProviderTokensIT {
  private static final String POLICY = "policy";
  @AutoClose private static SmallProvider provider;
  @AutoClose private static SmallStore store;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    provider = new SmallProvider();
    store = new SmallStore(directory, provider.variables());
    store.addPolicy("Domain Users", "Allow", "s3:GetObject");
    store.addPolicy("keep", "Deny", "s3:DeleteObject");
  }

  private static String rights(String token, String... parameters) {
    return store.rights(session(signOn(store.worker(), token, parameters)));
  }

  private static String refusal(String token, String... parameters) {
    Reply answer = signOn(store.worker(), token, parameters);
    assertThat(answer.status()).as(answer.text()).isIn(400, 403);
    return answer.text();
  }

  @Test
  void aTokenCountsOnlyFromItsNbf() throws JOSEException {
    long now = Instant.now().getEpochSecond();
    assertThat(refusal(provider.token("early", POLICY, "readonly", "nbf", now + 3000)))
        .contains("before use time");
    assertThat(refusal(provider.token("early", POLICY, "readonly", "nbf", 1e30))).contains("nbf");
    assertThat(rights(provider.token("early", POLICY, "readonly", "nbf", now + 30)))
        .isEqualTo("read");
  }

  @Test
  void anAccessTokenNamesTheClientInAzp() throws JOSEException {
    assertThat(rights(provider.token("job", POLICY, "readonly", "aud", "account", "azp", "store")))
        .isEqualTo("read");
    assertThat(refusal(provider.token("job", POLICY, "readonly", "aud", "account", "azp", "other")))
        .contains("azp");
    assertThat(refusal(provider.token("job", POLICY, "readonly", "events", Map.of())))
        .contains("logout");
  }

  @Test
  void aClaimNamesSeveralPolicies() throws JOSEException {
    assertThat(rights(provider.token("list", POLICY, List.of("readonly,writeonly"))))
        .isEqualTo("read,write");
    assertThat(rights(provider.token("text", POLICY, "unknown, Domain Users"))).isEqualTo("read");
    assertThat(rights(provider.token("harmless", POLICY, "readonly,keep"))).isEqualTo("read");
    String denied =
        session(
            signOn(store.worker(), provider.token("denied", POLICY, List.of("readwrite", "keep"))));
    assertThat(store.master().send("DELETE", "/kv/box/a", denied).status()).isEqualTo(403);
    assertThat(store.master().sendText("PUT", "/kv/box/a", "meow", denied).status())
        .isLessThan(300);
  }

  @Test
  void aClaimNamesAHomeFolder() throws JOSEException {
    String policy =
        "{\"Statement\": [{\"Effect\": \"Allow\", \"Action\": \"s3:PutObject\", \"Resource\": \"arn:aws:s3:::home/${jwt:sub}/*\"}]}";
    assertThat(store.admin().send("PUT", "add-canned-policy?name=home", policy).status())
        .isEqualTo(200);
    String tom = session(signOn(store.worker(), provider.token("tom", POLICY, "home")));

    assertThat(store.master().sendText("PUT", "/kv/home/tom/a", "meow", tom).status())
        .isEqualTo(201);
    assertThat(store.master().sendText("PUT", "/kv/home/ann/a", "meow", tom).status())
        .isEqualTo(403);
  }

  private void addPolicyForAddresses() {
    String policy =
        "{\"Statement\": [{\"Effect\": \"Allow\", \"Action\": \"s3:GetObject\", \"Resource\": \"arn:aws:s3:::mail/${jwt:email}/*\"}]}";
    assertThat(store.admin().send("PUT", "add-canned-policy?name=mail", policy).status())
        .isEqualTo(200);
  }

  private String signOnForMail(String subject, Object... claims) throws JOSEException {
    Object[] all = ObjectArrays.concat(claims, new Object[] {POLICY, "mail"}, Object.class);
    return session(signOn(store.worker(), provider.token(subject, all)));
  }

  private boolean readsMailOf(String address, String credentials) {
    return store.master().send("GET", "/kv/mail/" + address + "/none", credentials).status() == 404;
  }

  @Test
  void anAbsentClaimKeepsItsStoredValue() throws JOSEException {
    addPolicyForAddresses();
    String key = store.key(signOnForMail("1", "preferred_username", "ann", "email", "ann@a"));

    String program = signOnForMail("1");
    assertThat(List.of(key, program)).allMatch(it -> readsMailOf("ann@a", it));

    signOnForMail("1", "email", "new@a");
    assertThat(List.of("ann@a", "new@a"))
        .map(it -> readsMailOf(it, key))
        .containsExactly(false, true);
    assertThat(store.master().send("GET", "/whoami", program).json().path("name").asText())
        .isEqualTo("sso:ann");

    signOnForMail("1", "email", "");
    assertThat(readsMailOf("new@a", key)).isFalse();
  }

  @Test
  void anUnverifiedAddressHasNoValueUntilItIsVerified() throws JOSEException {
    addPolicyForAddresses();

    assertThat(
            List.of(
                readsMailOf("bea@a", signOnForMail("2", "email", "bea@a", "email_verified", false)),
                readsMailOf("bea@a", signOnForMail("2", "email", "bea@a")),
                readsMailOf("bea@a", signOnForMail("2", "email", "bea@a", "email_verified", true)),
                readsMailOf("bea@a", signOnForMail("2", "email_verified", "false")),
                readsMailOf(
                    "bea@a", signOnForMail("2", "email", "bea@a", "email_verified", "true"))))
        .containsExactly(false, false, true, false, true);
  }

  @Test
  void userInfoCountsOnlyForItsSubject() throws JOSEException {
    provider.documents.put("/userinfo", Map.of("sub", "info", POLICY, "readonly"));
    assertThat(rights(provider.token("info"), "WebIdentityAccessToken", "opaque"))
        .isEqualTo("read");
    assertThat(refusal(provider.token("other"), "WebIdentityAccessToken", "opaque"))
        .contains("UserInfo");
  }

  @Test
  void theParametersOfMinioAreTaken() throws JOSEException {
    Instant before = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Reply answer =
        signOn(
            store.worker(),
            provider.token("day", POLICY, "readonly"),
            "DurationSeconds",
            "86400",
            "WebIdentityRefreshToken",
            "any",
            "Policy",
            "");
    assertThat(store.rights(session(answer))).isEqualTo("read");
    assertThat(Instant.parse(SmallProvider.element(answer, "Expiration")))
        .isAfterOrEqualTo(before.plus(Duration.ofDays(1)));
  }

  @Test
  void otherAlgorithmsAreRefusedByName() throws JOSEException {
    String token = provider.token("any", POLICY, "readonly");
    for (JWSAlgorithm algorithm : List.of(JWSAlgorithm.EdDSA, JWSAlgorithm.HS256)) {
      assertThat(
              refusal(new JWSHeader(algorithm).toBase64URL() + token.substring(token.indexOf('.'))))
          .contains(algorithm.getName(), "RSA or ECDSA");
    }
  }

  private static Reply logIn(SmallStore at, Map<String, String> fields) {
    Map<String, String> all = new HashMap<>(fields);
    all.put("back", "http://localhost/ui/");
    return at.master()
        .sendText(
            "POST",
            "/ui/login/provider",
            WireJson.text(all),
            "Host: localhost",
            "Origin: http://localhost");
  }

  @Test
  void aProviderWithoutALoginPageGetsNoButton() {
    assertThat(
            store.master().send("GET", "/ui/login/provider").json().path("offered").asBoolean(true))
        .isFalse();
    assertThat(logIn(store, Map.of()).detail()).contains("no login page");
  }

  @Test
  void theSecretGoesWhereTheProviderTakesIt(@TempDir Path directory) throws Exception {
    try (SmallProvider other = new SmallProvider();
        SmallStore own =
            new SmallStore(directory, other.variables("KITTEN_OIDC_CLIENT_SECRET", "hidden"))) {
      other.offer(
          Map.of(
              "authorization_endpoint",
              other.url() + "/login",
              "token_endpoint",
              other.url() + "/token",
              "token_endpoint_auth_methods_supported",
              List.of("client_secret_post")));
      JsonNode begun = logIn(own, Map.of()).json();
      Query asked = new Query(URI.create(begun.path("url").asText()).getRawQuery());
      Map<String, String> login =
          Map.of(
              "verifier",
              begun.path("verifier").asText(),
              "answer",
              "code=c&state=" + asked.get("state").orElseThrow());
      Map<String, Object> tokens =
          new HashMap<>(
              Map.of(
                  "token_type",
                  "Bearer",
                  "access_token",
                  "a",
                  "id_token",
                  other.token(
                      "ann", POLICY, "readonly", "nonce", asked.get("nonce").orElseThrow())));
      other.documents.put("/token", tokens);

      assertThat(logIn(own, login).status()).isEqualTo(201);
      assertThat(other.received.get("/token")).contains("client_secret=hidden");

      Seeds.each(
          100,
          choices -> {
            Map<String, Object> changed = new HashMap<>(tokens);
            changed.put(
                choices.of(
                    "token_type",
                    "access_token",
                    "id_token",
                    "expires_in",
                    "scope",
                    "refresh_token"),
                anything(choices));
            other.documents.put("/token", changed);
            Map<String, String> sent = new HashMap<>(login);
            sent.merge(
                choices.of("verifier", "answer", "unknown", "unknown"),
                choices.text(0, 20),
                String::concat);
            Reply answer = logIn(own, sent);
            assertThat(answer.status()).as(answer.text()).isIn(201, 400, 403, 503);
          });
    }
  }

  private static Object anything(Choices choices) {
    return choices.<Object>of(
        null,
        "",
        " ",
        true,
        -1,
        0,
        1.5e300,
        Long.MAX_VALUE,
        Long.MIN_VALUE,
        choices.text(0, 200),
        choices.ascii(0, 20),
        "a\0\n<b>",
        List.of(),
        Arrays.asList(null, 1, List.of(), "readonly"),
        Map.of("a", List.of(1)));
  }

  @Test
  void noInputGivesAnInternalError() {
    Seeds.each(
        400,
        choices -> {
          String token =
              provider.token(
                  "drawn" + choices.between(0, 5),
                  POLICY,
                  "readonly",
                  choices.of(
                      "sub",
                      "iss",
                      "aud",
                      "azp",
                      "iat",
                      "exp",
                      "nbf",
                      "jti",
                      POLICY,
                      "preferred_username",
                      "email"),
                  anything(choices));
          String header =
              Base64.getUrlEncoder()
                  .withoutPadding()
                  .encodeToString(
                      WireJson.write(
                          Collections.singletonMap(
                              choices.of("alg", "kid", "typ", "crit", "jwk", "x5c", "enc", "b64"),
                              anything(choices))));
          String sent =
              choices.of(
                  token,
                  token,
                  token,
                  token,
                  header + token.substring(token.indexOf('.')),
                  token.substring(0, choices.between(0, token.length())),
                  token + ".a.b",
                  choices.text(0, 50));
          Reply answer =
              signOn(
                  store.worker(),
                  sent,
                  choices.of(
                      "RoleArn",
                      "RoleArn",
                      "Policy",
                      "DurationSeconds",
                      "WebIdentityAccessToken",
                      "WebIdentityRefreshToken"),
                  String.valueOf(anything(choices)));
          assertThat(answer.status()).as(answer.text()).isIn(200, 400, 403);
        });
  }
}
