package io.kittenfs.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands find the cluster and the token in the configuration file of the user. */
class UserConfigTest {
  @TempDir private Path directory;

  private final List<String> warnings = new ArrayList<>();

  private Map<String, String> read(String text, Map<String, String> more) throws IOException {
    Path file = directory.resolve("kittenfs/config");
    Files.createDirectories(file.getParent());
    Files.write(file, text.getBytes(StandardCharsets.UTF_8));
    Map<String, String> environment = new HashMap<>(more);
    environment.put("XDG_CONFIG_HOME", directory.toString());
    return UserConfig.mergeWith(environment, warnings::add);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "KITTEN_URL=\"https://a:1\" # the \"first\"\nKITTEN_TOKEN=kfs_x  # mine",
        "KITTEN_URL=https://a:1\nKITTEN_TOKEN=kfs_x\u00a0",
        "KITTEN_URL=https://a:1\nKITTEN_TOKEN=kfs_x",
        "\ufeff# mine\r\n\r\nexport KITTEN_URL=\"https://a:1\"\r\n  KITTEN_TOKEN = 'kfs_x' \r\n"
      })
  void itIsReadAsPeopleSaveIt(String text) throws IOException {
    assertThat(read(text, Map.of()))
        .containsEntry("KITTEN_URL", "https://a:1")
        .containsEntry("KITTEN_TOKEN", "kfs_x");
  }

  @Test
  void theEnvironmentWins() throws IOException {
    assertThat(read("KITTEN_URL=https://a:1", Map.of("KITTEN_URL", "http://b:2")))
        .containsEntry("KITTEN_URL", "http://b:2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"export KITTEN_TOKEN='t' KITTEN_URL='u'", "KITTEN_TOKEN=t;KITTEN_URL=u"})
  void twoVariablesOnALineAreRefused(String line) {
    assertThatThrownBy(() -> read(line, Map.of())).hasMessageContaining("line of its own");
  }

  @Test
  void aLineThatIsNoVariableIsNamed() {
    assertThatThrownBy(() -> read("KITTEN_URL=https://a:1\nurl: b", Map.of()))
        .hasMessageContaining("line 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"~", "$HOME", "${HOME}"})
  void aPathMayBeginAtHomeAndHaveAnyLetters(String home) throws IOException {
    assertThat(
            read("KITTEN_TLS_CA=" + home + "/Åsa#1/ca.pem", Map.of("HOME", directory.toString())))
        .containsEntry("KITTEN_TLS_CA", directory + "/Åsa#1/ca.pem");
    assertThat(warnings).isEmpty();
  }

  @Test
  void anEmptyVariableHidesNothing() throws IOException {
    assertThat(read("KITTEN_TOKEN=kfs_x", Map.of("KITTEN_TOKEN", "")))
        .containsEntry("KITTEN_TOKEN", "kfs_x");
  }

  @Test
  void aMistypedVariableIsNamed() throws IOException {
    read("KITTEN_ULR=https://a:1", Map.of());
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("KITTEN_ULR", "Did you mean KITTEN_URL?");
  }
}
