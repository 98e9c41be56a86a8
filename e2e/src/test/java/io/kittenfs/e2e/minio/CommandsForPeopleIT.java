package io.kittenfs.e2e.minio;

import static io.kittenfs.e2e.minio.SmallProvider.session;
import static io.kittenfs.e2e.minio.SmallProvider.signOn;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** People who sign on use mc, and an admin tells them apart with the commands. */
@EnabledOnOs(OS.LINUX)
class CommandsForPeopleIT {
  @TempDir private Path directory;

  @Test
  void keysAndHistory() throws Exception {
    try (SmallProvider provider = new SmallProvider();
        ServerProcess server =
            ServerProcess.kittenfs(
                directory.resolve("data"), provider.variables("KITTEN_BUCKETS", "box"))) {
      server
          .root()
          .basic(
              "POST",
              "/tokens",
              "{\"name\": \"ann\", \"rights\": [\"write\"], \"access_key\": \"ann\", \"secret_key\": \"a-password\"}");
      new SigningClient(server.client(), "ann", "a-password").s3("PUT", "/box/local", "");
      List<String> names = List.of("Иван", "Петр", "ann", "twin", "twin");
      for (int i = 0; i < names.size(); i++) {
        String token =
            provider.token("s" + i, "policy", "readwrite", "preferred_username", names.get(i));
        Files.writeString(directory.resolve("token" + i), token);
        server
            .client()
            .sendText("PUT", "/kv/box/" + i, "", session(signOn(server.client(), token)));
      }
      Files.writeString(directory.resolve("name"), "sso:Иван");

      server.run(
          directory,
          "mc",
          """
          export LC_ALL=C.UTF-8
          unset AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
          ivan=$(cat name)
          export MC_HOST_s=$URL MC_STS_ENDPOINT_s=$URL MC_WEB_IDENTITY_TOKEN_FILE_s=token0
          export MC_HOST_key=http://his-key:its-secret@127.0.0.1:$PORT
          mc admin accesskey create s --access-key his-key --secret-key its-secret
          mc admin accesskey ls s | grep his-key
          mc cp name key/box/name
          fails mc admin accesskey create s ann

          kittenfs ls --versions kv:box/ | grep "by $ivan/his-key"
          export MC_HOST_ann=http://ann:a-password@127.0.0.1:$PORT
          mc admin accesskey create ann --access-key secret --secret-key its-secret
          MC_HOST_hers=http://secret:its-secret@127.0.0.1:$PORT mc cp name hers/box/hers
          kittenfs ls --versions kv:box/ | grep "by ann/secret"
          kittenfs token rm secret
          kittenfs undo --by "$ivan" --since 1h
          kittenfs undo --by ann --since 1h
          fails kittenfs undo --by sso:twin --since 1h 2>refusal
          grep 'Give one of their ids' refusal
          [ "$(mc ls key/box | awk '{print $NF}' | xargs)" = '1 2 3 4' ]

          kittenfs user ls | grep "$ivan .*policy readwrite"
          kittenfs user rm "$ivan"
          fails mc ls key/box
          """);
    }
  }
}
