package io.kittenfs.e2e.minio;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A command that a store of 1.2.0 lacks names the upgrade, and does not exit with "not found". */
@EnabledOnOs(OS.LINUX)
class NewCommandsAtOldStoreIT {
  private static final Path PREVIOUS =
      Path.of(System.getProperty("kittenfs.releases", ""), "882c5f2f", "kittenfs.jar")
          .toAbsolutePath();

  @Test
  void eachNamesTheUpgrade(@TempDir Path directory) throws Exception {
    assumeTrue(Files.exists(PREVIOUS), "1.2.0 is not built");
    try (ServerProcess old = ServerProcess.kittenfs(PREVIOUS, directory.resolve("old"), Map.of())) {
      old.run(
          directory,
          "grep",
          """
          kittenfs bucket create box
          echo a-long-password | kittenfs user add ann --bucket box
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
