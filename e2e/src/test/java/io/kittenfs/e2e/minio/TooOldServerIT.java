package io.kittenfs.e2e.minio;

import io.kittenfs.e2e.AppJar;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A command refuses a server of 1.2.0 before it changes anything, and names the version once. */
@EnabledOnOs(OS.LINUX)
class TooOldServerIT {
  @Test
  void commandsNameTheVersionAndChangeNothing(@TempDir Path directory) throws Exception {
    try (ServerProcess old =
        ServerProcess.kittenfs(ServerProcess.jarOf120(), directory.resolve("old"), Map.of())) {
      old.run(
          directory,
          "grep",
          """
          new() { '%s' "$@"; }
          refused() {
            status=0
            new "$@" 2>said || status=$?
            cat said
            [ $status = 1 ]
            [ "$(grep -c 'runs KittenFS 1.2.0.*, which is too old.*Upgrade the server' said)" = 1 ]
          }
          mkdir files && for name in a b c; do echo $name >files/$name; done
          kittenfs bucket create box
          kittenfs cp files/ kv:box/
          kittenfs backup old.tar
          kittenfs rm kv:box/c
          kittenfs ls -r --versions kv: >before

          refused cp files/ kv:box/more/
          refused rm --yes kv:box/
          refused restore old.tar
          refused backup new.tar
          refused mirror kv:box/ copy
          refused user ls
          KITTEN_URL=http://127.0.0.1:%d refused rm kv:box/a

          [ ! -e new.tar ]
          kittenfs ls -r --versions kv: | cmp before -
          new cat kv:box/a | cmp files/a -
          """
              .formatted(
                  String.join("' '", AppJar.command(Map.of()).command()),
                  old.nodes().get(1).port()));
    }
  }
}
