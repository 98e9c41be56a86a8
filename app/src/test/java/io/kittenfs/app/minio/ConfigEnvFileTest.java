package io.kittenfs.app.minio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The image reads MinIO's file of variables as it was meant, or names the line. */
class ConfigEnvFileTest {
  @TempDir private Path directory;

  private List<String> read(String text) throws IOException {
    return ConfigEnvFile.read(Files.writeString(directory.resolve("config.env"), text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "MINIO_ROOT_USER=admin  # checked\nMINIO_ROOT_PASSWORD='$ä #1' # long",
        "# The root user\rMINIO_ROOT_USER=admin\rMINIO_ROOT_PASSWORD=\"$ä #1\"\r",
        "\ufeffexport MINIO_ROOT_USER = admin\r\nPATH=/none\r\n\r\n MINIO_ROOT_PASSWORD='$ä #1'"
      })
  void savedFormsGiveTheSameVariables(String text) throws IOException {
    assertThat(read(text)).containsExactly("MINIO_ROOT_USER=admin", "MINIO_ROOT_PASSWORD=$ä #1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "MINIO_ROOT_PASSWORD=hidden #1",
        "MINIO_NOTIFY_WEBHOOK_AUTH_TOKEN_A=hidden\t# old",
        "MINIO_ROOT_PASSWORD: hidden",
        "MINIO_ROOT_USER=admin MINIO_ROOT_PASSWORD=hidden"
      })
  void anUnclearLineIsNamedButNotShown(String line) {
    assertThatThrownBy(() -> read("# First\n" + line))
        .hasMessageContaining("config.env, line 2: ")
        .hasMessageNotContaining("hidden");
  }
}
