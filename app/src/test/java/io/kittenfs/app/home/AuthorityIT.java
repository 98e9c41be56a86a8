package io.kittenfs.app.home;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.io.MoreFiles;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The certificates of a cluster's nodes are signed by one authority, which all of them trust. */
class AuthorityIT {
  private static final String SECRET = "0123456789abcdef0123456789abcdef";

  private final SecureRandom random = new SecureRandom();
  @TempDir private Path directory;

  private X509Certificate read(String directoryName, String file) throws Exception {
    Path path = directory.resolve(directoryName).resolve(file);
    try (InputStream text = Files.newInputStream(path)) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(text);
    }
  }

  @Test
  void nodesWithOneSecretTrustEachOther() throws Exception {
    Authority.of(SECRET, random)
        .issueCertificate(directory.resolve("a"), List.of("storage_1", "10.0.0.5"));
    Authority.of(SECRET, random).issueCertificate(directory.resolve("b"), List.of("::1"));
    Authority.of(SECRET + "x", random).issueCertificate(directory.resolve("c"), List.of("::1"));

    read("b", "cert.pem").verify(read("a", "ca.pem").getPublicKey());
    assertThat(read("c", "ca.pem").getPublicKey()).isNotEqualTo(read("a", "ca.pem").getPublicKey());
    assertThat(read("a", "cert.pem").getSubjectAlternativeNames().toString())
        .contains("storage_1", "10.0.0.5");
  }

  @Test
  void oneInAFileStaysTheSame() throws Exception {
    Path file = directory.resolve("authority.p12");
    Authority.loadOrCreate(file, random)
        .issueCertificate(directory.resolve("a"), List.of("localhost"));
    Authority.loadOrCreate(file, random)
        .issueCertificate(directory.resolve("b"), List.of("localhost"));

    assertThat(MoreFiles.asByteSource(directory.resolve("a/ca.pem")).read())
        .isEqualTo(MoreFiles.asByteSource(directory.resolve("b/ca.pem")).read());
    read("b", "cert.pem").verify(read("a", "ca.pem").getPublicKey());
  }

  @Test
  void oneThatKeytoolMadeUnderAnotherNameIssuesValidCertificates() throws Exception {
    Path file = directory.resolve("authority.p12");
    List<String> keytool =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keystore",
                file.toString(),
                "-dname",
                "CN=KittenFS authority of storage-1"));
    keytool.addAll(
        Splitter.on(' ')
            .splitToList(
                "-alias authority -keyalg EC -groupname secp256r1 -storetype PKCS12 -storepass"
                    + " kittenfs -ext bc:critical=ca:true,pathlen:0 -ext ku:critical=keyCertSign"));
    assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();

    Authority.loadOrCreate(file, random)
        .issueCertificate(directory.resolve("a"), List.of("localhost"));

    PKIXParameters trust = new PKIXParameters(Set.of(new TrustAnchor(read("a", "ca.pem"), null)));
    trust.setRevocationEnabled(false);
    CertPathValidator.getInstance("PKIX")
        .validate(
            CertificateFactory.getInstance("X.509")
                .generateCertPath(List.of(read("a", "cert.pem"))),
            trust);
  }
}
