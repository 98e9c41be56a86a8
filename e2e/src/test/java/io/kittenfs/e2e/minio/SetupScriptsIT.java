package io.kittenfs.e2e.minio;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Scripts that set MinIO up run unchanged, at each start, and many at once. */
@EnabledOnOs(OS.LINUX)
class SetupScriptsIT {
  /** Each takes a name for what it creates, and then tries it. */
  private static final String SCRIPTS =
      """
      mc alias set s $URL "$AWS_ACCESS_KEY_ID" "$AWS_SECRET_ACCESS_KEY"
      echo meow >file
      as() { MC_HOST_u=http://$1:a-long-password@127.0.0.1:$PORT mc "${@:2}"; }
      policy() {
        echo '{"Version": "2012-10-17", "Statement": [
          {"Effect": "Allow", "Action": ["s3:ListBucket", "s3:GetBucketLocation"], "Resource": "arn:aws:s3:::'$1'"},
          {"Effect": "Allow", "Action": ["s3:GetObject", "s3:PutObject"], "Resource": "arn:aws:s3:::'$1'/*"}]}' >$1.json
        mc mb --ignore-existing s/$1
      }
      installer() {
        policy $1
        mc admin policy info s $1 || mc admin policy create s $1 $1.json
        mc admin user info s $1 || mc admin user add s $1 a-long-password
        mc admin policy attach s $1 --user $1
        as $1 cp file u/$1/a
        fails as $1 rm u/$1/a
      }
      development() {
        mc admin user add s $1 a-long-password
        mc admin user info s $1 | grep readwrite || mc admin policy attach s readwrite --user=$1
        as $1 mb -p u/$1
        fails as $1 admin user ls u
      }
      chart() {
        policy $1
        mc admin policy create s $1 $1.json
        printf '%s\\n' $1 a-long-password | mc admin user add s
        mc admin policy attach s $1 --user $1
        mc admin user svcacct info s $1-app || mc admin user svcacct add s $1 --access-key $1-app --secret-key a-long-password
        mc quota set s/$1 --size 1GiB
        as $1-app cp file u/$1/a
        fails as $1-app mb u/$1-more
      }
      keys() {
        policy $1
        mc admin accesskey info s $1 || mc admin accesskey create s --access-key $1 --secret-key a-long-password --policy $1.json
        as $1 cp file u/$1/a
        fails as $1 rm u/$1/a
      }
      uploads() {
        mc mb -p s/$1
        mc anonymous set upload s/$1/in
        mc anonymous set public s/$1/all
        curl -fsS -T file $URL/$1/in/a -T file $URL/$1/all/a
        curl -fsS $URL/$1/all/a | grep meow
        fails curl -fs $URL/$1/in/a
        fails curl -fs -T file $URL/$1/a
      }
      """;

  @TempDir private Path directory;

  private ServerProcess start() throws IOException {
    return ServerProcess.kittenfs(directory.resolve("data"), Map.of("_JAVA_OPTIONS", "-Xmx128m"));
  }

  @Test
  void twentyRunAtOnceAndASecondRunChangesNothing() throws Exception {
    String all =
        SCRIPTS
            + """
            pids=
            for script in installer development chart keys uploads; do
              for i in 1 2 3 4; do $script $script-$i >$script-$i.log 2>&1 & pids+=" $!:$script-$i"; done
            done
            for pid in $pids; do wait ${pid%:*} || { cat ${pid#*:}.log; false; }; done
            """;
    List<String> states = new ArrayList<>();
    for (int start = 0; start < 2; start++) {
      try (ServerProcess server = start()) {
        server.run(directory, "mc", all, Duration.ofMinutes(5));
        JsonNode tokens = server.root().basic("GET", "/tokens", "").json();
        tokens.forEach(token -> ((ObjectNode) token).remove("last_used_on"));
        states.add(
            tokens
                + " "
                + server.root().basic("GET", "/kv:buckets", "").json().findValues("settings"));
      }
    }
    assertThat(states.get(1)).contains("chart-4-app", "revision").isEqualTo(states.get(0));
  }

  @Test
  void exitCodesAndErrorsAreThoseOfMinio() throws Exception {
    String calls =
        SCRIPTS
            + """
            policy box
            echo '{"Statement": 1}' >bad.json
            while read -r call; do
              mc --json $call >answer 2>&1 </dev/null && code=0 || code=$?
              echo "$call: $code $(grep -o '"Code": *"[A-Za-z]*"' answer | head -1)"
            done >outcomes <<'END'
            admin info s
            admin user info s ann
            admin user add s ann short
            admin user add s an a-long-password
            admin user add s ann a-long-password
            admin user ls s
            admin policy info s box
            admin policy attach s box --user ann
            admin policy create s box bad.json
            admin policy create s box box.json
            admin policy attach s box --user bob
            admin policy attach s box --user ann
            admin policy attach s box --user ann
            admin policy entities s --user ann
            admin user policy s ann
            admin policy ls s
            admin policy rm s box
            admin user svcacct info s app
            admin user svcacct add s ann --access-key app --secret-key a-long-password
            admin user svcacct add s ann --access-key app --secret-key a-long-password
            admin user svcacct edit s app --policy box.json --name other
            admin user svcacct disable s app
            admin user svcacct ls s ann
            admin accesskey ls s ann
            admin accesskey rm s app
            admin accesskey rm s app
            admin policy detach s box --user ann
            admin policy detach s box --user ann
            admin policy rm s box
            admin policy rm s box
            admin user disable s ann
            admin user disable s bob
            admin user rm s ann
            admin user rm s ann
            quota set s/none --size 1GB
            quota info s/box
            quota set s/box --size 1GB
            quota clear s/box
            END
            """;
    try (ServerProcess ours = start();
        ServerProcess minio = ServerProcess.minio(directory.resolve("minio"))) {
      minio.run(directory, "mc", calls + "mv outcomes expected");
      ours.run(directory, "mc", calls + "diff expected outcomes");
      // mc before 2023 attaches a policy by this call.
      ours.run(directory, "mc", "mc admin user add s old a-long-password");
      assertThat(
              ours.root()
                  .s3(
                      "PUT",
                      "/minio/admin/v3/set-user-or-group-policy?isGroup=false&policyName=readwrite&userOrGroup=old",
                      "")
                  .status())
          .isEqualTo(200);
      ours.run(
          directory,
          "mc",
          SCRIPTS
              + """
              as old ls u/box
              mc admin info s
              fails mc admin config get s api 2>refusal
              grep 'does not support' refusal
              """);
    }
  }

  @Test
  void theInfoCountsTheVersionsOfBucketsThatKeepThem() throws Exception {
    try (ServerProcess server = start()) {
      server.run(
          directory,
          "curl",
          """
          admin() { curl -fsS -u "$KITTEN_TOKEN" "$@"; }
          admin -X POST "$URL/kv:buckets/kept?versioning=enabled"
          admin -X POST $URL/kv:buckets/plain
          for key in kept/a kept/a kept/a plain/a plain/a; do admin -X PUT -d x $URL/kv/$key; done
          """);

      var info = new AdminClient(server.root()).get("info").json();

      assertThat(info.at("/objects/count").asInt()).isEqualTo(2);
      assertThat(info.at("/versions/count").asInt()).isEqualTo(3);
    }
  }

  @Test
  void aBackupHasUsersWithTheirPoliciesAndChildren() throws Exception {
    try (ServerProcess server = start()) {
      server.run(
          directory,
          "mc",
          SCRIPTS
              + """
              chart shop
              uploads open
              (kittenfs status || true) | grep -i 'anybody.*open\\|open.*anybody'
              echo first-password | kittenfs user add ann --grant list,put:shop
              echo a-long-password | KITTEN_TOKEN=ann:first-password kittenfs user passwd ann --s3-key
              kittenfs backup saved
              """);
    }
    try (ServerProcess server =
        ServerProcess.kittenfs(
            directory.resolve("new"),
            Map.of(
                "KITTEN_CLUSTER_SECRET",
                Files.readString(directory.resolve("data/cluster-secret")).strip()))) {
      server.run(
          directory,
          "mc",
          SCRIPTS
              + """
              kittenfs restore saved
              as shop-app cat u/shop/a | grep meow
              fails as shop-app rm u/shop/a
              as ann cp file u/shop/b
              fails as ann cat u/shop/b
              kittenfs user ls | grep ann
              kittenfs user rm shop
              fails as shop-app cat u/shop/a
              """);
    }
  }
}
