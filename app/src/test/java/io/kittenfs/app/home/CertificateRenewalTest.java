package io.kittenfs.app.home;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A certificate that was made by a wrong clock, or long ago, is replaced by a valid one. */
class CertificateRenewalTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  @TempDir private Path directory;

  private static X509Certificate read(Home home, String file) throws Exception {
    try (InputStream text = Files.newInputStream(home.tlsDirectory().resolve(file))) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(text);
    }
  }

  @ParameterizedTest
  @CsvSource({"3, true", "0, false", "-400, false", "-810, true", "-20000, true"})
  void ifItWasIssuedDaysFromNow(int days, boolean isRenewed) throws Exception {
    Home home = new Home(directory);
    Protection.addSecret(home);
    List<String> names = List.of("storage-1", "*.s3.example", "10.0.0.5", "::1");
    Protection.authority(home)
        .issueCertificate(home.tlsDirectory(), names, NOW.plus(Duration.ofDays(days)));
    X509Certificate before = read(home, "cert.pem");
    X509Certificate trusted = read(home, "ca.pem");
    CertificateRenewal renewal = new CertificateRenewal(home, () -> NOW);

    renewal.poll();
    X509Certificate after = read(home, "cert.pem");
    renewal.poll();

    assertThat(!after.equals(before)).isEqualTo(isRenewed);
    assertThat(NOW).isBetween(after.getNotBefore().toInstant(), after.getNotAfter().toInstant());
    assertThat(List.copyOf(after.getSubjectAlternativeNames()))
        .isEqualTo(List.copyOf(before.getSubjectAlternativeNames()));
    after.verify(trusted.getPublicKey());
    assertThat(read(home, "cert.pem")).isEqualTo(after);
  }
}
