package io.kittenfs.app.home;

import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the certificate that a home has issued for itself when it expires soon, or is not valid
 * now because the clock was wrong at the start. The nodes notice the new files by themselves.
 */
public final class CertificateRenewal {
  private static final Logger LOGGER = LoggerFactory.getLogger(CertificateRenewal.class);
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  /**
   * How long before its expiry a certificate is renewed: earlier than the master warns of the
   * expiry.
   */
  private static final Duration RENEWAL_MARGIN = Duration.ofDays(30);

  private final Home home;
  private final InstantSource clock;

  /**
   * The certificate authority, loaded once at the start. It may be derived from the secret, whose
   * file may already have been replaced for the next start.
   */
  private final Authority authority;

  private X509Certificate currentCertificate;
  private boolean hasFailed;

  CertificateRenewal(Home home, InstantSource clock) throws IOException, GeneralSecurityException {
    this.home = home;
    this.clock = clock;
    this.authority = Protection.authority(home);
    this.currentCertificate = read();
  }

  /** Keeps the certificate that was just issued valid, as long as the process runs. */
  public static void start(Home home, InstantSource clock, Scheduler scheduler)
      throws IOException, GeneralSecurityException {
    CertificateRenewal renewal = new CertificateRenewal(home, clock);
    new TaskQueue(scheduler, "certificate-renewal").runEvery(INTERVAL, renewal::poll);
  }

  private X509Certificate read() throws IOException, GeneralSecurityException {
    try (InputStream text = Files.newInputStream(home.tlsDirectory().resolve("cert.pem"))) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(text);
    }
  }

  /** Renews the certificate when it is due. Called by one thread at a time. */
  void poll() {
    Instant now = clock.instant();
    Instant begin = currentCertificate.getNotBefore().toInstant();
    Instant end = currentCertificate.getNotAfter().toInstant();
    if (!now.isBefore(begin) && now.plus(RENEWAL_MARGIN).isBefore(end)) {
      return;
    }
    try {
      List<String> names =
          currentCertificate.getSubjectAlternativeNames().stream()
              .map(name -> (String) name.get(1))
              .toList();
      authority.issueCertificate(home.tlsDirectory(), names, now);
      currentCertificate = read();
      hasFailed = false;
      LOGGER.warn(
          "The certificate was renewed: it was valid from {} to {}, and the clock shows {}",
          begin,
          end,
          now);
    } catch (IOException | GeneralSecurityException e) {
      if (!hasFailed) {
        LOGGER.error(
            "The certificate in {} cannot be renewed yet: {}", home.tlsDirectory(), e.toString());
      }
      hasFailed = true;
    }
  }
}
