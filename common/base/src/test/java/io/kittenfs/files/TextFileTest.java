package io.kittenfs.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A text is the same whichever editor saved it. */
class TextFileTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"UTF-8, ''", "UTF-8, \ufeff", "UTF-16LE, \ufeff", "UTF-16BE, \ufeff"})
  void theEncodingIsNoPartOfIt(String encoding, String mark) throws IOException {
    Path file = directory.resolve("file");
    Files.writeString(file, mark + "pässwörd123 €🐈\r\n", Charset.forName(encoding));

    assertThat(TextFile.read(file)).isEqualTo("pässwörd123 €🐈\r\n");
    try (InputStream in = Files.newInputStream(file)) {
      assertThat(TextFile.readValue(in, "input")).contains("pässwörd123 €🐈");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"two cats", "two cats \n", " two cats\t\r\n"})
  void aValueIsTheSameInAFileAndInAStream(String text) throws IOException {
    Path file = Files.writeString(directory.resolve("file"), text);

    assertThat(TextFile.readValue(file)).isEqualTo("two cats");
    try (InputStream in = Files.newInputStream(file)) {
      assertThat(TextFile.readValue(in, "input")).contains("two cats");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ISO-8859-1", "windows-1252", "UTF-16LE", "UTF-16BE", "UTF-32"})
  void anotherEncodingIsRefusedByName(String encoding) throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "pässwörd", Charset.forName(encoding));

    assertThatThrownBy(() -> TextFile.read(file)).hasMessageContainingAll(file.toString(), "UTF-8");
    assertThat(TextFile.readLeniently(file)).contains("p");
  }
}
