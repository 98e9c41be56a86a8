package io.kittenfs.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.kittenfs.fixture.TestAuthority;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node knows at which hosts clients accept its certificate. */
class NamesOfACertificateTest {
  @TempDir private Path directory;

  @Test
  void namesAndAddressesCount() {
    TlsFiles.Identity issued =
        new TestAuthority().issue(directory, "storage-1.example", "10.0.0.5", "::1");
    try (NodeTls tls = new NodeTls(new TlsFiles(Optional.of(issued), Optional.empty()))) {
      assertThat(tls.isValidForHost("storage-1.example")).isTrue();
      assertThat(tls.isValidForHost("10.0.0.5")).isTrue();
      assertThat(tls.isValidForHost("[::1]")).isTrue();
      assertThat(tls.isValidForHost("storage-2.example")).isFalse();
      assertThat(tls.isValidForHost("10.0.0.6")).isFalse();
    }
  }
}
