package io.kittenfs.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kittenfs.tls.CertificateEnd.CertificateLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node knows which of the certificates that its connections depend on must be renewed. */
class EndOfACertificateTest {
  private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
  private static final int LONG = 3_000;

  @TempDir private Path directory;

  private static Instant day(int number) {
    return BEGIN.plus(Duration.ofDays(number));
  }

  private static HeldCertificate.Builder lasting(String name, int days) {
    return new HeldCertificate.Builder()
        .commonName(name)
        .validityInterval(BEGIN.toEpochMilli(), day(days).toEpochMilli());
  }

  private static HeldCertificate.Builder authority(String name, int days) {
    return lasting(name, days).certificateAuthority(1);
  }

  private Path write(String file, List<HeldCertificate> certificates) throws IOException {
    return Files.writeString(
        directory.resolve(file),
        certificates.stream().map(HeldCertificate::certificatePem).collect(Collectors.joining()));
  }

  private List<CertificateEnd> endingSoon(
      Instant now, List<HeldCertificate> chain, HeldCertificate... authorities) throws IOException {
    Path key = Files.writeString(directory.resolve("key.pem"), chain.get(0).privateKeyPkcs8Pem());
    TlsFiles files =
        new TlsFiles(
            Optional.of(new TlsFiles.Identity(write("cert.pem", chain), key)),
            Optional.of(write("ca.pem", List.of(authorities))));
    try (NodeTls tls = new NodeTls(files)) {
      return tls.expiringSoon(now);
    }
  }

  private List<CertificateEnd> endingSoon(int days, Duration age) throws IOException {
    HeldCertificate own = lasting("node", days).build();
    return endingSoon(BEGIN.plus(age), List.of(own), own);
  }

  @Test
  void twoWeeksBeforeItsEnd() throws IOException {
    CertificateEnd end = CertificateEnd.ofOwnCertificate(day(365));
    assertThat(endingSoon(365, Duration.ofDays(350))).isEmpty();
    assertThat(endingSoon(365, Duration.ofDays(352))).containsExactly(end);
    assertThat(endingSoon(365, Duration.ofDays(400))).containsExactly(end);
  }

  @Test
  void laterIfItWasIssuedForAShortTime() throws IOException {
    assertThat(endingSoon(1, Duration.ofHours(17))).isEmpty();
    assertThat(endingSoon(1, Duration.ofHours(19)))
        .containsExactly(CertificateEnd.ofOwnCertificate(day(1)));
  }

  @Test
  void eachOfTheChainAndItsAuthorities() throws IOException {
    HeldCertificate root = authority("root", 102).build();
    HeldCertificate middle = authority("middle", 101).signedBy(root).build();
    HeldCertificate own = lasting("node", LONG).signedBy(middle).build();
    CertificateEnd ofRoot =
        new CertificateEnd(CertificateLocation.AUTHORITIES, "CN=root", day(102));

    assertThat(endingSoon(day(95), List.of(own, middle), root))
        .containsExactly(
            new CertificateEnd(CertificateLocation.CHAIN, "CN=middle", day(101)), ofRoot);
    assertThat(endingSoon(day(95), List.of(own), root, middle))
        .containsExactly(
            new CertificateEnd(CertificateLocation.AUTHORITIES, "CN=middle", day(101)), ofRoot);
  }

  @Test
  void notAnAuthorityThatWasRenewedOrThatSignedOthers() throws IOException {
    HeldCertificate root = authority("root", 100).build();
    HeldCertificate renewed = authority("root", LONG).keyPair(root.keyPair()).build();
    HeldCertificate namesake = authority("root", LONG).build();
    List<HeldCertificate> chain = List.of(lasting("node", LONG).signedBy(root).build());

    assertThat(endingSoon(day(95), chain, root, renewed, authority("other", 100).build()))
        .isEmpty();
    assertThat(endingSoon(day(95), chain, root, namesake)).hasSize(1);
  }

  @Test
  void thereIsNoneWithoutTls() {
    try (NodeTls tls = new NodeTls(TlsFiles.NONE)) {
      assertThat(tls.expiringSoon(BEGIN)).isEmpty();
    }
  }

  @Test
  void aCertificateWhoseFileIsDamagedUntilThatIsMended() throws IOException {
    HeldCertificate own = lasting("node", LONG).build();
    Path key = Files.writeString(directory.resolve("key.pem"), own.privateKeyPkcs8Pem());
    Path file = write("cert.pem", List.of(own));
    try (NodeTls tls =
        new NodeTls(
            new TlsFiles(
                Optional.of(new TlsFiles.Identity(file, key)),
                Optional.empty(),
                Duration.ofMillis(10)))) {
      Files.writeString(file, "junk");
      await().until(() -> !tls.expiringSoon(BEGIN).isEmpty());
      assertThat(tls.expiringSoon(BEGIN))
          .map(CertificateEnd::place)
          .containsExactly(CertificateLocation.UNUSABLE_FILES);
      write("cert.pem", List.of(own));
      await().until(() -> tls.expiringSoon(BEGIN).isEmpty());
    }
  }
}
