package io.kittenfs.e2e.minio;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A command that a store of 1.2.0 lacks names the upgrade, and does not exit with "not found". */
@EnabledOnOs(OS.LINUX)
class NewCommandsAtOldStoreIT {
  @Test
  void eachNamesTheUpgrade(@TempDir Path directory) throws Exception {
    try (ServerProcess old =
        ServerProcess.kittenfs(ServerProcess.jarOf120(), directory.resolve("old"), Map.of())) {
      old.run(
          directory,
          "grep",
          """
          kittenfs bucket create box
          echo a-long-password | kittenfs user add ann --bucket box --s3-key
          for command in 'disable ann' 'enable ann' 'give ann --bucket box' 'take ann --bucket box'; do
            status=0
            kittenfs user $command 2>said || status=$?
            cat said
            [ $status = 1 ]
            grep -q 'upgrade all its machines' said
          done
          """);
    }
  }
}
