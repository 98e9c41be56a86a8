package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.http.Reply;
import io.kittenfs.model.BucketName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An object in a public bucket with the name of a route is either read at its URL, or not stored.
 * The routes keep working.
 */
class BucketsNamedLikeRoutesIT {
  private static final List<String> HIDDEN =
      List.of(
          "/ready/here",
          "/minio/health/live",
          "/minio/health/cluster/read",
          "/minio/admin/v3/info",
          "/minio/admin/v3/list-users");

  /** Their routes answer without a token, so their lists need a final slash. */
  private static final List<String> OPEN = List.of("health", "ready", "ca.pem", "openapi.yaml");

  private static ServerProcess server;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    server = ServerProcess.kittenfs(directory.resolve("data"), Map.of());
    for (String bucket : buckets().toList()) {
      assertThat(server.root().s3("PUT", "/" + bucket, "").status()).isEqualTo(200);
    }
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  /** The paths of the described routes that begin with a possible bucket, and the hidden ones. */
  private static Stream<String> paths() {
    Stream<String> described =
        Pattern.compile("(?m)^  (/\\S+):$")
            .matcher(server.client().send("GET", "/openapi.yaml").text())
            .results()
            .map(path -> path.group(1).replaceAll("\\{\\w+}", "0"));
    return Stream.concat(described, HIDDEN.stream())
        .filter(path -> BucketName.isValid(bucketOf(path)))
        .distinct();
  }

  private static String bucketOf(String path) {
    return path.split("/", -1)[1];
  }

  static Stream<String> buckets() {
    return paths().map(BucketsNamedLikeRoutesIT::bucketOf).distinct();
  }

  static Stream<String> objects() {
    return paths().filter(path -> path.lastIndexOf('/') > 0);
  }

  private static void allow(String bucket, String actions) {
    String policy =
        """
        {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*",
          "Action": [%s], "Resource": ["arn:aws:s3:::%s", "arn:aws:s3:::%<s/*"]}]}
        """
            .formatted(actions, bucket);
    Reply reply = server.root().s3("PUT", "/" + bucket + "?policy", policy);
    assertThat(reply.status()).as(reply.text()).isEqualTo(204);
  }

  private static void publish(String bucket) {
    allow(bucket, "\"s3:GetObject\", \"s3:PutObject\", \"s3:ListBucket\"");
  }

  private static Reply postForm(String path, String value) {
    String field = "--cut\r\nContent-Disposition: form-data; name=";
    String form =
        "%s\"key\"\r\n\r\n%s\r\n%s\"file\"; filename=\"a\"\r\n\r\n%s\r\n--cut--\r\n"
            .formatted(field, path.substring(path.indexOf('/', 1) + 1), field, value);
    return server
        .client()
        .sendText(
            "POST", "/" + bucketOf(path), form, "Content-Type: multipart/form-data; boundary=cut");
  }

  private static void assertReadOrRefused(Reply stored, String path, String value) {
    if (HIDDEN.contains(path)) {
      assertThat(stored.status()).isEqualTo(400);
      assertThat(stored.text()).contains(path + " is a route of KittenFS");
      assertThat(server.root().basic("GET", "/kv" + path, "").status()).isEqualTo(404);
    } else {
      assertThat(stored.status()).as(stored.text()).isBetween(200, 204);
      assertThat(server.client().send("GET", path).text()).isEqualTo(value);
      assertThat(server.client().send("HEAD", path).status()).isEqualTo(200);
      assertThat(server.root().s3("GET", path, "").text()).isEqualTo(value);
    }
  }

  @ParameterizedTest
  @MethodSource("objects")
  void anObjectIsReadAtItsUrlOrNotStored(String path) {
    publish(bucketOf(path));

    assertReadOrRefused(server.root().s3("PUT", path, "signed"), path, "signed");
    assertReadOrRefused(server.client().sendText("PUT", path, "unsigned"), path, "unsigned");
    assertReadOrRefused(postForm(path, "posted"), path, "posted");
  }

  @ParameterizedTest
  @MethodSource("buckets")
  void aPublicBucketIsListed(String bucket) {
    publish(bucket);

    assertThat(server.client().send("GET", "/" + bucket + "/").text())
        .contains("<ListBucketResult");
    assertThat(server.client().send("GET", "/" + bucket).text().contains("<ListBucketResult"))
        .isEqualTo(!OPEN.contains(bucket));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/tokens", "/metrics", "/workers/0"})
  void aTokenStillReachesTheRoute(String path) {
    publish(bucketOf(path));
    Reply reply = server.root().basic("GET", path, "");

    assertThat(reply.status()).isEqualTo(200);
    assertThat(reply.header("x-amz-request-id")).isNull();
  }

  @Test
  void aRouteAsksForATokenUnlessItsBucketMayBeListed() {
    allow("metrics", "\"s3:GetObject\"");

    assertThat(server.client().send("GET", "/metrics").status()).isEqualTo(401);
  }

  @Test
  void aPrivateObjectMayHaveThePathOfAnOpenRoute() {
    server.root().s3("DELETE", "/minio?policy", "");

    assertThat(server.root().s3("PUT", "/minio/health/ready", "meow").status()).isEqualTo(200);
    assertThat(server.root().s3("GET", "/minio/health/ready", "").text()).isEqualTo("meow");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/minio/admin/v3/info", "/minio/admin/v3/groups"})
  void anAdminCallDoesNotAnswerForAnObjectFromKv(String path) {
    assertThat(server.root().basic("PUT", "/kv" + path, "meow").status()).isEqualTo(201);

    Reply read = server.root().s3("GET", path, "");
    assertThat(read.status()).isEqualTo(409);
    assertThat(read.text()).contains("<Error>", "/kv" + path);
    assertThat(
            server
                .root()
                .s3("GET", path, "", "User-Agent: MinIO (linux; amd64) madmin-go/3")
                .status())
        .isEqualTo(200);
    assertThat(server.root().basic("GET", "/kv" + path, "").text()).isEqualTo("meow");

    server.root().basic("DELETE", "/kv" + path, "");
    assertThat(server.root().s3("GET", path, "").status()).isEqualTo(200);
    assertThat(server.root().s3("GET", path + "?versionId=null", "").status()).isEqualTo(409);
  }
}
