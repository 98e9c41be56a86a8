package io.kittenfs.e2e.doors;

import io.kittenfs.e2e.dev.SharedCluster;
import io.kittenfs.http.access.GuardedRoutes;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Programs for S3 can use a cluster, with the keys of a token. */
@EnabledOnOs(OS.LINUX)
class S3ClientsIT {
  @RegisterExtension static final SharedCluster CLUSTER = SharedCluster.guarded();

  /** Files of many sizes, two of which are sent in parts, and one with an odd name. */
  private static final String FILES =
      """
      mkdir -p files/sub
      for size in 0 1 70000 9000000 17000000; do head -c $size /dev/urandom >"files/$size b"; done
      echo ü >'files/sub/ü#1%25+.txt'
      touch -d '2020-01-01 12:00:00.123' files/sub/*
      """;

  @TempDir private Path directory;

  /** Runs commands in which $URL is a node, and the usual variables hold the keys of a token. */
  private void run(String programs, String commands) throws Exception {
    run(programs, "{\"name\": \"s3\", \"rights\": [\"read\", \"write\"]}", commands);
  }

  /**
   * As above.
   *
   * @param rights the token, as in {@code POST /tokens}
   */
  private void run(String programs, String rights, String commands) throws Exception {
    S3Keys keys = S3Keys.create(CLUSTER.get(), rights);
    Programs.run(
        programs,
        """
        cd '%s'
        unset AWS_CA_BUNDLE
        export AWS_EC2_METADATA_DISABLED=true
        export HOME=$PWD AWS_DEFAULT_REGION=us-east-1 URL=%s SECRET=%s
        export AWS_ACCESS_KEY_ID=%s AWS_SECRET_ACCESS_KEY=%s
        """
                .formatted(
                    directory,
                    CLUSTER.get().worker(0).url(),
                    GuardedRoutes.SECRET,
                    keys.accessKey(),
                    keys.secretKey())
            + FILES
            + commands);
  }

  @Test
  void awscli() throws Exception {
    run(
        "aws",
        """
        s3() { aws --endpoint-url $URL s3 "$@"; }
        s3 sync --only-show-errors files s3://aws-test/files
        s3 cp --only-show-errors --recursive s3://aws-test/files back
        diff -r files back
        s3 mv --only-show-errors --recursive s3://aws-test/files s3://aws-test/moved
        test "$(s3 ls --recursive s3://aws-test | wc -l)" = 6
        curl -fsS "$(s3 presign 's3://aws-test/moved/70000 b')" | cmp - 'files/70000 b'
        s3 rm --only-show-errors --recursive s3://aws-test
        AWS_SECRET_ACCESS_KEY=wrong fails s3 ls s3://aws-test 2>refusal
        grep SignatureDoesNotMatch refusal
        """);
  }

  @Test
  void rclone() throws Exception {
    run(
        "rclone",
        """
        export RCLONE_CONFIG=/dev/null RCLONE_CONFIG_K_TYPE=s3 RCLONE_CONFIG_K_PROVIDER=Other
        export RCLONE_CONFIG_K_ENDPOINT=$URL RCLONE_CONFIG_K_ENV_AUTH=true
        export RCLONE_CONFIG_K_UPLOAD_CUTOFF=5Mi RCLONE_CONFIG_K_CHUNK_SIZE=5Mi
        rclone sync files k:rclone-test/files
        rclone copy k:rclone-test/files back
        diff -r files back
        # Times are kept, so nothing is sent again.
        rclone sync -v files k:rclone-test/files 2>&1 | grep 'nothing to transfer'
        """);
  }

  @Test
  void restic() throws Exception {
    run(
        "restic",
        """
        export RESTIC_PASSWORD=secret RESTIC_REPOSITORY=s3:$URL/restic-test/repository
        restic init
        restic backup files
        restic check --read-data
        restic restore latest --target back
        diff -r files back/files
        restic forget --keep-last 1 --prune
        """);
  }

  @Test
  void s3cmd() throws Exception {
    run(
        "s3cmd",
        """
        cat >config <<END
        [default]
        access_key = $AWS_ACCESS_KEY_ID
        secret_key = $AWS_SECRET_ACCESS_KEY
        host_base = ${URL#http://}
        host_bucket = ${URL#http://}
        use_https = False
        END
        s3cmd -c config --no-progress sync files s3://s3cmd-test/
        mkdir back
        s3cmd -c config --no-progress --signature-v2 sync s3://s3cmd-test/files/ back/
        diff -r files back
        curl -fsS "$(s3cmd -c config signurl 's3://s3cmd-test/files/1 b' +600)" | cmp - 'files/1 b'
        """);
  }

  @Test
  void aTokenOpensItsKeysOnly() throws Exception {
    run(
        "aws",
        "{\"name\": \"s3\", \"rights\": [\"read\"], \"prefixes\": [\"rights-test/mine/\"]}",
        """
        curl -fsS -o /dev/null -H "Authorization: Bearer $SECRET" -d meow -X PUT $URL/kv/rights-test/mine/cat
        curl -fsS -o /dev/null -H "Authorization: Bearer $SECRET" -d woof -X PUT $URL/kv/rights-test/dog
        s3() { aws --endpoint-url $URL s3 "$@" --only-show-errors; }
        s3 cp s3://rights-test/mine/cat .
        grep meow cat
        fails s3 cp s3://rights-test/dog .
        fails s3 cp cat s3://rights-test/mine/cat
        fails s3 rm s3://rights-test/mine/cat
        aws --endpoint-url $URL s3 ls s3://rights-test/mine/
        fails aws --endpoint-url $URL s3 ls s3://rights-test/
        aws --endpoint-url $URL s3api head-bucket --bucket rights-test
        fails aws --endpoint-url $URL s3api head-bucket --bucket another
        """);
  }
}
