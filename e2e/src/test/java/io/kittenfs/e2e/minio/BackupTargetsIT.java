package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.access.http.GuardedRoutes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A server that is given only a target and a password backs itself up. After its loss, a new one
 * with the same settings gets everything back, and restic reads the same repository.
 */
class BackupTargetsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  @TempDir private Path directory;

  private static Map<String, String> settings(String target, String accessKey, String secretKey) {
    return new HashMap<>(
        Map.of(
            "KITTEN_BACKUP_TO",
            target,
            "KITTEN_BACKUP_PASSWORD",
            "correct horse",
            "AWS_ACCESS_KEY_ID",
            accessKey,
            "AWS_SECRET_ACCESS_KEY",
            secretKey,
            "AWS_CA_BUNDLE",
            "",
            "AWS_REGION",
            "us-east-1"));
  }

  private static String addressOn(ServerProcess server) {
    return "s3:" + server.url() + "/backups/a+b/kittenfs";
  }

  private void run(ServerProcess store, Map<String, String> settings, String commands)
      throws IOException, InterruptedException {
    StringBuilder exports = new StringBuilder();
    settings.forEach((name, value) -> exports.append("export %s='%s'\n".formatted(name, value)));
    store.run(
        directory,
        "restic",
        exports
            + """
            export RESTIC_REPOSITORY=$KITTEN_BACKUP_TO RESTIC_PASSWORD=$KITTEN_BACKUP_PASSWORD
            """
            + commands,
        TIMEOUT);
  }

  private static void awaitBackup(ServerProcess store) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> {
          JsonNode status = store.root().basic("GET", "/", "").json();
          assertThat(status.at("/backups/state").asText()).as(store.log()).isEqualTo("idle");
          assertThat(status.at("/backups/last/time").isTextual()).as(store.log()).isTrue();
          assertThat(status.path("problems")).isEmpty();
        });
  }

  private void loseTheServerAndComeBack(Map<String, String> settings) throws Exception {
    String link;
    String token;
    try (ServerProcess lost = ServerProcess.kittenfs(directory.resolve("lost"), settings)) {
      assertThat(lost.root().s3("PUT", "/docs", "").status()).isEqualTo(200);
      assertThat(lost.root().s3("PUT", "/docs/offer.txt", "the offer").status()).isEqualTo(200);
      token =
          lost.root()
              .basic("POST", "/tokens", "{\"name\": \"app\", \"rights\": [\"read\"]}")
              .json()
              .required("token")
              .asText();
      awaitBackup(lost);
      run(
          lost,
          settings,
          """
          head -c 20000000 /dev/urandom >large
          curl -fsS -u "$KITTEN_TOKEN" -T large "$URL/kv/docs/large"
          kittenfs share kv:docs/offer.txt >link
          kittenfs backup --to "$KITTEN_BACKUP_TO" 2>&1 | tee out
          grep "lacks the store's secret" out
          """);
      link = Files.readString(directory.resolve("link")).strip().replaceFirst("http://[^/]*", "");
    }
    try (ServerProcess next = ServerProcess.kittenfs(directory.resolve("next"), settings)) {
      run(
          next,
          settings,
          """
          KITTEN_TOKEN= kittenfs restore --from "$KITTEN_BACKUP_TO"
          curl -fsS -u "$KITTEN_TOKEN" "$URL/kv/docs/large" | cmp - large
          restic --no-cache --no-lock dump latest /objects/docs/large | cmp - large
          """);
      assertThat(next.client().send("GET", link).text()).isEqualTo("the offer");
      assertThat(
              next.client().send("GET", "/kv/docs/offer.txt", GuardedRoutes.bearer(token)).text())
          .isEqualTo("the offer");
      awaitBackup(next);
      run(next, settings, "restic --no-cache --no-lock check --read-data");
    }
  }

  @Test
  void aDirectory() throws Exception {
    loseTheServerAndComeBack(settings(directory.resolve("repository").toString(), "", ""));
  }

  @Test
  void minio() throws Exception {
    try (ServerProcess target = ServerProcess.minio(directory.resolve("minio"))) {
      loseTheServerAndComeBack(
          settings(addressOn(target), ServerProcess.USER, ServerProcess.PASSWORD));
    }
  }

  @Test
  void garage() throws Exception {
    try (ServerProcess target = OtherStores.garage(directory.resolve("garage"))) {
      Map<String, String> settings =
          settings(addressOn(target), OtherStores.ACCESS_KEY, OtherStores.SECRET_KEY);
      settings.put("AWS_REGION", OtherStores.REGION_OF_GARAGE);
      loseTheServerAndComeBack(settings);
    }
  }

  @Test
  void seaweedfs() throws Exception {
    try (ServerProcess target = OtherStores.seaweedfs(directory.resolve("seaweedfs"))) {
      loseTheServerAndComeBack(
          settings(addressOn(target), OtherStores.ACCESS_KEY, OtherStores.SECRET_KEY));
    }
  }

  @Test
  void aSecondKittenFsWithALockedBucket() throws Exception {
    try (ServerProcess target = ServerProcess.kittenfs(directory.resolve("second"), Map.of())) {
      run(target, settings("", "", ""), "kittenfs bucket create backups --lock 30d --quota 1GB");
      loseTheServerAndComeBack(
          settings(addressOn(target), ServerProcess.USER, ServerProcess.PASSWORD));
    }
  }

  @Test
  void keysThatMayNotDeleteLeaveNoLock() throws Exception {
    try (ServerProcess target = ServerProcess.minio(directory.resolve("minio"))) {
      target.run(
          directory,
          "mc",
          """
          mc alias set m "$URL" "$AWS_ACCESS_KEY_ID" "$AWS_SECRET_ACCESS_KEY"
          mc mb m/backups
          echo '{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Resource": "arn:aws:s3:::*",
            "Action": ["s3:ListBucket", "s3:GetBucketLocation", "s3:GetObject", "s3:PutObject"]}]}' >policy
          mc admin user svcacct add m "$AWS_ACCESS_KEY_ID" --access-key adds --secret-key only-adds --policy policy
          """);
      loseTheServerAndComeBack(settings(addressOn(target), "adds", "only-adds"));
      run(
          target,
          settings(addressOn(target), ServerProcess.USER, ServerProcess.PASSWORD),
          "restic --no-cache check");
    }
  }

  @Test
  void theStoreItselfIsRefused() throws Exception {
    try (ServerProcess store = ServerProcess.kittenfs(directory.resolve("store"), Map.of())) {
      run(
          store,
          settings(addressOn(store), ServerProcess.USER, ServerProcess.PASSWORD),
          """
          kittenfs bucket create docs
          echo text | curl -fsS -u "$KITTEN_TOKEN" -T - "$URL/kv/docs/a"
          fails kittenfs backup --to "$KITTEN_BACKUP_TO" 2>out
          grep 'in the store itself' out
          """);
    }
  }
}
