package io.kittenfs.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.commands.UserConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A variable means the same with spaces or a CR at its end, and an empty one is not set. */
class EmptyOrPaddedVariablesTest {
  @TempDir private Path directory;

  @Test
  void aCertificateIsWrittenToTheHomeThatAFileWithCrlfNames() {
    int exitCode =
        Main.commandLine(Map.of("KITTEN_HOME", directory.resolve("home") + "\r"))
            .setOut(new PrintWriter(new StringWriter()))
            .execute("certificate");

    assertThat(exitCode).isZero();
    assertThat(directory.resolve("home/tls/cert.pem")).exists();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "HOME has no effect")
  void theConfigurationIsFoundInTheHomeWhenNoOtherPlaceIsNamed() throws IOException {
    Path place = Files.createDirectories(directory.resolve(".config/kittenfs"));
    Files.writeString(place.resolve("config"), "KITTEN_URL=https://a:1");

    assertThat(
            UserConfig.mergeWith(
                Map.of("HOME", directory.toString(), "XDG_CONFIG_HOME", ""), warning -> {}))
        .containsEntry("KITTEN_URL", "https://a:1");
  }
}
