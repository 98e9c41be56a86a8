package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kittenfs.http.Reply;
import io.kittenfs.model.history.PastBucket;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A policy also holds where a comparison of status codes with MinIO does not reach. */
class LimitsOfPoliciesIT {
  private static final String TAG = "whiskers";

  @AutoClose private static ServerProcess server;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    server = ServerProcess.kittenfs(directory.resolve("data"), Map.of("KITTEN_FSYNC", "off"));
    SigningClient root = server.root();
    assertThat(
            List.of(
                root.basic("POST", "/kv:buckets/box?versioning=enabled", ""),
                root.s3("PUT", "/box/a", "meow", "x-amz-tagging: note=" + TAG),
                root.s3("PUT", "/open", ""),
                root.s3("PUT", "/open/in/a", "meow"),
                root.s3("PUT", "/open/out", "meow"),
                root.s3(
                    "PUT",
                    "/open?policy",
                    """
                    {"Statement": [{"Effect": "Allow", "Principal": "*",
                      "Action": ["s3:GetObject", "s3:ListBucket", "s3:PutObject"],
                      "Resource": ["arn:aws:s3:::open", "arn:aws:s3:::open/*"]}]}\
                    """)))
        .allMatch(reply -> reply.status() < 300);
  }

  private static Map<String, Object> statement(String effect, String resource, String... actions) {
    return Map.of("Effect", effect, "Action", actions, "Resource", "arn:aws:s3:::" + resource);
  }

  @CanIgnoreReturnValue
  private static SigningClient keyWith(String name, List<Map<String, Object>> statements) {
    Map<String, Object> account =
        Map.of(
            "accessKey",
            name,
            "secretKey",
            "a-password",
            "policy",
            Map.of("Statement", statements));
    Reply added =
        new AdminClient(server.root())
            .sendEncrypted("PUT", "add-service-account", WireJson.text(account));
    assertThat(added.status()).as(added::text).isEqualTo(200);
    return new SigningClient(server.client(), name, "a-password");
  }

  private static Reply sign(SigningClient signer, String key) {
    return signer.basic(
        "POST", "/kv:sign", WireJson.text(Map.of("key", key, "method", "GET", "ttl", "1h")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void tagsNeedTheirAction(boolean hasAction) {
    SigningClient reader =
        keyWith(
            "tags-" + hasAction,
            List.of(
                statement(
                    "Allow",
                    "box/*",
                    "s3:GetObject",
                    "s3:GetObjectVersion",
                    "s3:List*",
                    hasAction ? "s3:GetObjectTagging" : "s3:GetBucketTagging")));
    String version = reader.basic("HEAD", "/kv/box/a", "").header("Kitten-Version");

    assertThat(
            List.of(
                reader.basic("GET", "/kv/box/a", ""),
                reader.basic("HEAD", "/kv/box/a", ""),
                reader.basic("GET", "/kv/box/a?wait=1ms", "", "If-None-Match: \"other\""),
                reader.basic("GET", "/kv:versions/box/a?version=" + version, ""),
                reader.basic("GET", "/kv:versions?prefix=box/&details=true", ""),
                reader.basic("POST", "/kv:batch?details=true", "{\"get\": \"box/a\"}"),
                reader.s3("GET", "/box?list-type=2&metadata=true", ""),
                reader.s3("GET", "/box?versions&metadata=true", "")))
        .allMatch(reply -> reply.status() == 200)
        .allMatch(reply -> (reply.headers() + reply.text()).contains(TAG) == hasAction);
    // The holder of a signed URL is a visitor, and sees no tags.
    assertThat(
            List.of(server.client().send("GET", sign(reader, "box/a").json().path("url").asText())))
        .allMatch(reply -> reply.status() == 200 && !reply.headers().toString().contains(TAG));
  }

  @Test
  void aBackupFailsInsteadOfLosingTags(@TempDir Path directory) throws Exception {
    keyWith(
        "backup",
        List.of(statement("Allow", "*", "s3:GetObject", "s3:GetObjectVersion", "s3:List*")));

    server.run(
        directory,
        "bash",
        """
        export KITTEN_TO_URL=$URL KITTEN_TO_TOKEN=$KITTEN_TOKEN KITTEN_TOKEN=backup:a-password
        fails kittenfs backup saved.tar 2>refusal
        grep s3:GetObjectTagging refusal
        fails kittenfs mirror kv:box/ kv:copy/ 2>refusal
        grep s3:GetObjectTagging refusal
        """);
  }

  @Test
  void attributesAlsoNeedTheRightToReadTheObject() {
    SigningClient user =
        keyWith("attributes", List.of(statement("Allow", "box/*", "s3:GetObjectAttributes")));

    assertThat(user.s3("GET", "/box/a?attributes", "", "x-amz-object-attributes: ETag").text())
        .contains("AccessDenied", "(s3:GetObject)");
  }

  @Test
  void aDenyHoldsInAPublicBucket() {
    SigningClient user =
        keyWith(
            "denied",
            List.of(
                statement("Allow", "box/*", "s3:*"),
                statement("Deny", "open/in/*", "s3:GetObject", "s3:PutObject"),
                statement("Deny", "open", "s3:ListBucket")));

    assertThat(
            Stream.of(
                    user.s3("GET", "/open/in/a", ""),
                    user.s3("PUT", "/open/in/b", ""),
                    user.s3("GET", "/open?list-type=2", ""),
                    user.s3("HEAD", "/open", ""),
                    user.basic("GET", "/kv/open/in/a", ""),
                    user.basic("GET", "/kv?prefix=open/", ""),
                    user.basic("GET", "/kv:zip?prefix=open/", ""))
                .map(Reply::status))
        .containsOnly(403);
    assertThat(
            Stream.of(
                    user.s3("GET", "/open/out", ""),
                    user.basic("GET", "/kv/open/out", ""),
                    server.client().send("GET", "/open/in/a"))
                .map(Reply::status))
        .containsOnly(200);
  }

  @Test
  void aSessionOfRootSeesNoBucketBeyondItsPolicy() {
    SigningClient.Session session =
        server
            .root()
            .assumeRole(
                WireJson.text(Map.of("Statement", statement("Allow", "box/*", "s3:Delete*"))));

    assertThat(Stream.of("HEAD /box", "GET /box?location", "PUT /box", "GET /"))
        .map(line -> line.split(" ", 2))
        .map(words -> session.keys().s3(words[0], words[1], "", session.header()).status())
        .containsOnly(403);
  }

  @Test
  void noLinkOpensThePast() {
    SigningClient reader = keyWith("past", List.of(statement("Allow", "box/*", "s3:*")));
    String key = new PastBucket("box", Instant.now().minusSeconds(1)).name() + "/a";

    assertThat(sign(reader, key).text()).contains("does not open the past");
  }

  @Test
  void aRefusalNamesThePolicyOfItsStatement() {
    AdminClient admin = new AdminClient(server.root());
    admin.send(
        "PUT",
        "add-canned-policy?name=office",
        """
        {"Statement": [{"Effect": "Deny", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::*",
          "Condition": {"NotIpAddress": {"aws:SourceIp": "192.0.2.0/24"}}}]}\
        """);
    admin.sendEncrypted(
        "PUT",
        "add-user?accessKey=clerk",
        """
        {"secretKey": "a-password", "status": "enabled"}\
        """);

    assertThat(
            admin
                .send(
                    "PUT",
                    "set-user-or-group-policy?isGroup=false&policyName=readwrite,office&userOrGroup=clerk",
                    "")
                .text())
        .contains("(statement 1 of the policy office)");
  }
}
