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
import org.junit.jupiter.params.provider.CsvSource;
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
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          http://localhost:3000   | http://127.0.0.2:31010        | false
          http://localhost:3000   | http://localhost:3001         | false
          http://localhost:3000   | http://me:own@localhost:3000  | false
          https://a:1             | http://a:1                    | false
          https://a/mine          | https://a/yours               | false
          https://a:1,https://b:1 | https://a:1,https://c:1       | false
          https://a:1             | https://a:1@c                 | false
          not a URL/              | https://a:1                   | false
          ''                      | http://a:3000                 | false
          ''                      | localhost                     | true
          https://a:1,https://b:1 | https://B:1/ui/               | true
          https://a               | https://a:443/                | true
          https://a:1             | ''                            | true
          """)
  void aSavedTokenGoesOnlyToSavedAddresses(String saved, String wanted, boolean isSent)
      throws IOException {
    for (String store : List.of("KITTEN_", "KITTEN_TO_")) {
      String file = "%1$sURL=%2$s\n%1$sTOKEN=admin:password".formatted(store, saved);

      assertThat(read(file, Map.of(store + "URL", wanted)).containsKey(store + "TOKEN"))
          .isEqualTo(isSent);
      assertThat(read(file, Map.of(store + "URL", wanted, store + "TOKEN", "own")))
          .containsEntry(store + "TOKEN", "own");
    }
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
