package io.kittenfs.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kittenfs.error.KittenException;
import io.kittenfs.fixture.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that cannot use its TLS files does not start, and reports the file and the reason. */
class FilesOfNoUseTest {
  @TempDir private Path directory;
  private final TestAuthority authority = new TestAuthority();

  private static void assertRefused(TlsFiles files, String why) {
    assertThatThrownBy(() -> new NodeTls(files).close())
        .isInstanceOf(KittenException.class)
        .hasMessageContaining("cannot be used for TLS")
        .hasMessageContaining(why);
  }

  @Test
  void aMissingFile() {
    Path missing = directory.resolve("missing.pem");
    assertRefused(new TlsFiles(Optional.empty(), Optional.of(missing)), "there is no " + missing);
  }

  @Test
  void aKeyOfAnotherCertificate() {
    TlsFiles.Identity one = authority.issue(directory.resolve("one"), "localhost");
    TlsFiles.Identity other = authority.issue(directory.resolve("other"), "localhost");
    assertRefused(
        new TlsFiles(
            Optional.of(new TlsFiles.Identity(one.certificate(), other.key())), Optional.empty()),
        "the key does not belong to the certificate");
  }

  @Test
  void butAKeyWithItsParametersInFrontIsOfUse() throws IOException {
    TlsFiles.Identity own = authority.issue(directory, "localhost");
    String parameters =
        "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n";
    Files.writeString(own.key(), parameters + Files.readString(own.key()));

    try (NodeTls tls = new NodeTls(new TlsFiles(Optional.of(own), Optional.empty()))) {
      assertThat(tls.servesTls()).isTrue();
    }
  }

  @Test
  void bytesThatAreNoText() throws IOException {
    Path binary = Files.write(directory.resolve("ca.der"), new byte[] {0x30, (byte) 0x82, -1});
    assertRefused(new TlsFiles(Optional.empty(), Optional.of(binary)), binary.toString());
  }
}
