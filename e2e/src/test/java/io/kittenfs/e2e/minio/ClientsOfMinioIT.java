package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minio.BucketExistsArgs;
import io.minio.CopyObjectArgs;
import io.minio.GetObjectArgs;
import io.minio.GetObjectTagsArgs;
import io.minio.ListObjectsArgs;
import io.minio.MakeBucketArgs;
import io.minio.MinioClient;
import io.minio.PutObjectArgs;
import io.minio.SourceObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clients that people use with MinIO work with the settings that they have. */
@EnabledOnOs(OS.LINUX)
class ClientsOfMinioIT {
  private static final String MC =
      "mc alias set new $URL \"$AWS_ACCESS_KEY_ID\" \"$AWS_SECRET_ACCESS_KEY\"\n";
  private static ServerProcess server;
  @TempDir private Path directory;

  @BeforeAll
  static void start(@TempDir Path shared) throws IOException {
    server = ServerProcess.kittenfs(shared.resolve("data"), Map.of());
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void mc() throws Exception {
    server.run(
        directory,
        "minio mc",
        MC
            + """
            fails mc alias set wrong $URL "$AWS_ACCESS_KEY_ID" not-the-password
            mc ready new
            fails mc ls new/local
            mc mb new/local
            mc mb --ignore-existing new/local
            echo meow | mc pipe new/local/pub/cat
            for place in new/local new/local/pub/; do
              mc anonymous set download $place
              mc anonymous get $place | grep download
              curl -fsS $URL/local/pub/cat | grep meow
              curl -fsS "$URL/local?prefix=pub/" | grep pub/cat
              mc anonymous set none $place
              fails curl -fs $URL/local/pub/cat
              fails curl -fs "$URL/local?prefix=pub/"
            done
            mc anonymous set public new/local
            mc ilm rule add --expire-days 7 --prefix tmp/ new/local
            mc ilm rule add --expire-days 90 new/local
            mc ilm rule ls new/local | grep tmp/
            mc ilm rule add --noncurrent-expire-days 7 new/local
            mc ilm rule add --expire-days 7 --tags mood=sad new/local
            mc ilm rule rm --all --force new/local
            mc tag set new/local/pub/cat 'mood=very happy'
            mc tag list new/local/pub/cat | grep 'very happy'
            mc tag remove new/local/pub/cat
            mc anonymous set download new/local
            mc rb --force new/local
            mc mb new/local
            mc anonymous get new/local | grep private
            """);
  }

  @Test
  void bucketsAreCopiedFromARunningMinio() throws Exception {
    try (ServerProcess old = ServerProcess.minio(directory.resolve("minio"))) {
      server.run(
          directory,
          "mc",
          MC
              + MC.replace("new $URL", "old " + old.url())
              + """
              mkdir files
              for size in 0 70000 20000000; do head -c $size /dev/urandom >"files/$size ü+"; done
              mc mb old/moved
              mc mirror --quiet --attr 'Cache-Control=max-age=60;owner=cat' files old/moved
              mc tag set 'old/moved/0 ü+' mood=happy
              mc mirror --preserve old new
              mc mirror --quiet new/moved back
              diff -r files back
              mc stat 'new/moved/20000000 ü+' | tee stat
              grep max-age=60 stat
              grep -i 'owner.*cat' stat
              mc tag list 'new/moved/0 ü+' | grep happy
              """);
    }
  }

  @Test
  void versionsWorkAsWithMinio() throws Exception {
    String script =
        MC
            + """
            export RCLONE_CONFIG=/dev/null RCLONE_CONFIG_K_TYPE=s3 RCLONE_CONFIG_K_PROVIDER=Minio RCLONE_RETRIES=1
            export RCLONE_CONFIG_K_ENDPOINT=$URL RCLONE_CONFIG_K_ENV_AUTH=true
            mc mb --with-versioning new/drafts
            echo first | mc pipe new/drafts/plan
            before=$(date -u +%FT%T.%NZ)
            # rclone compares whole seconds.
            until [ "$(date -u +%FT%T)" != "${before%.*}" ]; do mc ready new; done
            echo second | mc pipe new/drafts/plan
            echo new | mc pipe new/drafts/later
            mc rm new/drafts/plan
            test "$(rclone lsf --s3-version-at "$before" k:drafts)" = plan
            test "$(rclone cat --s3-version-at "$before" k:drafts)" = first
            test "$(s5cmd --endpoint-url $URL ls --all-versions 's3://drafts/*' | grep -c plan)" = 3
            mc undo new/drafts/plan
            test "$(mc cat new/drafts/plan)" = second
            mc undo new/drafts/plan
            test "$(mc cat new/drafts/plan)" = first
            mc rb --force new/drafts
            """;
    server.run(directory, "mc rclone s5cmd", script);
    try (ServerProcess minio = ServerProcess.minio(directory.resolve("minio"))) {
      minio.run(directory, "mc rclone s5cmd", script);
    }
  }

  @Test
  void aResticRepositoryComesBackWithOneCommand() throws Exception {
    server.run(
        directory,
        "restic mc",
        MC
            + """
            export KITTEN_URL=$URL KITTEN_TOKEN=$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY
            export RESTIC_REPOSITORY=s3:$URL/attacked RESTIC_PASSWORD=purr RESTIC_CACHE_DIR=$PWD/cache
            kittenfs bucket create attacked --versions
            mkdir files
            head -c 20M /dev/urandom >files/large
            restic init
            restic backup files
            before=$(date -u +%FT%T.%3NZ)
            for object in $(mc find new/attacked) new/attacked/snapshots/ransom; do
              head -c 100 /dev/urandom | mc pipe "$object"
            done
            mc rm --recursive --force new/attacked/data new/attacked/keys new/attacked/config
            fails restic --no-cache snapshots
            kittenfs undo --at "$before" kv:attacked/
            restic --no-cache check --read-data
            """);
  }

  @Test
  void openTofuEncryptsItsState() throws Exception {
    try (ServerProcess encrypted =
        ServerProcess.kittenfs(
            directory.resolve("data"), Map.of("KITTEN_ENCRYPTED_DISK", "true"))) {
      encrypted.run(
          directory,
          "tofu mc",
          MC
              + """
              mc mb new/states
              cat >main.tf <<END
              terraform {
                backend "s3" {
                  bucket = "states"
                  key = "state"
                  encrypt = true
                  region = "us-east-1"
                  endpoints = { s3 = "$URL" }
                  use_path_style = true
                  skip_credentials_validation = true
                  skip_requesting_account_id = true
                  skip_metadata_api_check = true
                }
              }
              resource "terraform_data" "cat" {}
              END
              export CHECKPOINT_DISABLE=1
              tofu init
              tofu apply -auto-approve
              mc stat new/states/state | grep -i 'encrypt'
              """);
    }
  }

  @Test
  void rcloneComparesTheEtagOfParts() throws Exception {
    server.run(
        directory,
        "rclone",
        """
        export RCLONE_CONFIG=/dev/null RCLONE_CONFIG_K_TYPE=s3 RCLONE_CONFIG_K_PROVIDER=Minio RCLONE_RETRIES=1
        export RCLONE_CONFIG_K_ENDPOINT=$URL RCLONE_CONFIG_K_ENV_AUTH=true RCLONE_CONFIG_K_UPLOAD_CUTOFF=5Mi
        head -c 12M /dev/urandom >dump
        rclone rcat k:rclone/piped < <(cat dump)
        rclone copy dump k:rclone
        rclone cat k:rclone/piped | cmp - dump
        """);
  }

  @ParameterizedTest
  @CsvSource({"minio.js, node", "aws.js, node", "browser.js, node chromium"})
  void javaScript(String program, String needed) throws Exception {
    Path root = Path.of(System.getProperty("kittenfs.root"));
    assumeTrue(Files.exists(root.resolve("node_modules/minio")), "needs npm ci");
    server.run(
        directory, needed, "node '" + root.resolve("e2e/src/test/js").resolve(program) + "'");
  }

  @Test
  void minioJava() throws Exception {
    String bucket = "minio-java";
    byte[] value = new byte[6 << 20];
    new Random(1).nextBytes(value);
    MinioClient client =
        MinioClient.builder()
            .endpoint(server.url())
            .credentials(ServerProcess.USER, ServerProcess.PASSWORD)
            .build();
    try {
      assertThat(client.bucketExists(BucketExistsArgs.builder().bucket(bucket).build())).isFalse();
      client.makeBucket(MakeBucketArgs.builder().bucket(bucket).build());
      assertThat(
              client
                  .putObject(
                      PutObjectArgs.builder()
                          .bucket(bucket)
                          .object("a b")
                          .tags(Map.of("mood", "happy"))
                          .stream(new ByteArrayInputStream(value), -1L, 5L << 20)
                          .build())
                  .etag())
          .contains("-2");
      client.copyObject(
          CopyObjectArgs.builder()
              .bucket(bucket)
              .object("copy")
              .source(SourceObject.builder().bucket(bucket).object("a b").build())
              .build());
      assertThat(client.getObject(GetObjectArgs.builder().bucket(bucket).object("copy").build()))
          .hasBinaryContent(value);
      assertThat(
              client
                  .getObjectTags(GetObjectTagsArgs.builder().bucket(bucket).object("copy").build())
                  .get())
          .containsEntry("mood", "happy");
      assertThat(client.listObjects(ListObjectsArgs.builder().bucket(bucket).build()))
          .map(item -> item.get().objectName())
          .containsExactly("a b", "copy");
    } finally {
      client.close();
    }
  }
}
