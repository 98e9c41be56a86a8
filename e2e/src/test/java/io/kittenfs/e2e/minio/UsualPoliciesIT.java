package io.kittenfs.e2e.minio;

import io.kittenfs.access.http.GuardedRoutes;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The policies that people write work with real clients, as they do on MinIO. */
@EnabledOnOs(OS.LINUX)
class UsualPoliciesIT {
  private static final String FUNCTIONS =
      """
      mc alias set s $URL "$AWS_ACCESS_KEY_ID" "$AWS_SECRET_ACCESS_KEY"
      policy() { echo "{\\"Version\\": \\"2012-10-17\\", \\"Statement\\": [${2//ARN/arn:aws:s3:::}]}" >p && mc admin policy create s "$1" p; }
      user() { mc admin user add s "$1" a-long-password && export "MC_HOST_$1=http://$1:a-long-password@127.0.0.1:$PORT"; }
      """;

  private static final String VERSIONS =
      """
      mc mb --with-versioning s/kept
      echo old | mc pipe s/kept/a
      old=$(mc stat --json s/kept/a | jq -r .versionID)
      echo new | mc pipe s/kept/a
      policy usual '{"Effect": "Allow", "Action": ["s3:ListBucket", "s3:GetObject", "s3:PutObject", "s3:DeleteObject"], "Resource": ["ARNkept", "ARNkept/*"]}'
      user reader && mc admin policy attach s readonly --user reader
      user writer && mc admin policy attach s usual --user writer
      for name in reader writer; do
        mc cat $name/kept/a | grep new
        mc cp $name/kept/a copy
        curl -sf "$(mc share download --json $name/kept/a | jq -r .share)" | grep new
      done
      mc cp writer/kept/a writer/kept/b
      mc mv writer/kept/b writer/kept/c
      rclone copy copy ":s3,provider=Minio,no_check_bucket,access_key_id=writer,secret_access_key=a-long-password,endpoint='$URL':kept/"
      """;

  private static final String GROUPS =
      """
      mc mb s/home s/team-a s/team-b s/a-logs s/other
      policy home '{"Effect": "Allow", "Action": "s3:ListBucket", "Resource": "ARNhome", "Condition": {"StringLike": {"s3:prefix": "${aws:username}/*"}}},
        {"Effect": "Allow", "Action": "s3:*", "Resource": ["ARNhome/${aws:username}/*", "ARNteam-*/*", "ARN*-logs/*"]},
        {"Effect": "Allow", "Action": "admin:Prometheus"}'
      policy careful '{"Effect": "Deny", "Action": "s3:DeleteObject", "Resource": "ARNteam-*/*"},
        {"Effect": "Deny", "Action": "s3:*", "Resource": ["ARNteam-a/secret/*", "ARNteam-b"]}'
      user ann && user bob
      mc admin group add s staff ann bob
      mc admin policy attach s home careful --group staff
      mc admin group info s staff | grep 'careful,home\\|home,careful'
      mc admin user info s ann | grep staff
      fails mc admin policy remove s careful
      echo mine >file
      mc cp file ann/home/ann/ && mc ls ann/home/ann/ | grep file
      fails mc cat bob/home/ann/file
      mc cp file bob/team-a/ && mc cp file s/team-a/secret/
      fails mc rm bob/team-a/file
      fails mc cat bob/team-a/secret/file
      test "$(mc ls --json ann | jq -r .key | xargs)" = "a-logs/ team-a/"
      mc admin group disable s staff
      fails mc cat ann/home/ann/file
      mc admin group enable s staff
      fails mc admin group remove s staff
      mc admin group remove s staff bob
      fails mc cat bob/team-a/file
      mc cat ann/team-a/file
      """;

  @TempDir private Path directory;

  @Test
  void onMinio() throws Exception {
    try (ServerProcess minio = ServerProcess.minio(directory.resolve("data"))) {
      minio.run(directory, "mc rclone jq", FUNCTIONS + VERSIONS + GROUPS);
    }
  }

  @Test
  void onKittenFsAlsoForKvAndAfterARestore() throws Exception {
    Map<String, String> secret = Map.of("KITTEN_CLUSTER_SECRET", GuardedRoutes.SECRET);
    String asAnn =
        """
        get() { curl -s -o answer -w '%{http_code}' -u ann:a-long-password "$URL$1"; }
        test "$(get /kv/home/ann/file) $(get /kv/team-a/file) $(get '/kv?prefix=home/ann/')" = "200 200 200"
        test "$(get /kv/team-a/secret/file) $(get '/kv?prefix=home/') $(get '/kv?prefix=team-')" = "403 403 403"
        test "$(get '/kv:changes?prefix=team-a/') $(get '/kv:changes?prefix=team-a/open/')" = "403 200"
        get /kv:buckets && grep a-logs answer && fails grep other answer
        """;
    try (ServerProcess server = ServerProcess.kittenfs(directory.resolve("data"), secret)) {
      server.run(
          directory,
          "mc rclone jq",
          FUNCTIONS
              + VERSIONS
              + "fails mc cat --version-id $old writer/kept/a\n"
              + GROUPS
              + asAnn
              + "kittenfs backup all.tar");
    }
    try (ServerProcess server = ServerProcess.kittenfs(directory.resolve("new"), secret)) {
      server.run(directory, "mc", "kittenfs restore all.tar\n" + asAnn);
    }
  }
}
