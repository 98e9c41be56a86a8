package io.kittenfs.tls;

import io.kittenfs.text.WireName;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * A certificate that ends soon, and on which the connections to a node depend. Immutable.
 *
 * @param name the subject of an authority, or what is wrong with files; empty text for the node's
 *     own certificate
 */
public record CertificateEnd(CertificateLocation place, String name, Instant endsAt) {
  private static final Duration EXPIRY_WARNING_PERIOD = Duration.ofDays(14);

  /** Where a node has a certificate. */
  public enum CertificateLocation implements WireName {
    /** First in {@code --tls-cert}. */
    OWN,
    /** Further down in {@code --tls-cert}. */
    CHAIN,
    /** In {@code --tls-ca}. */
    AUTHORITIES,
    /** In files that have changed and cannot be used, so that the next start fails. */
    UNUSABLE_FILES
  }

  /** Checks what arrives from other nodes. */
  public CertificateEnd {
    Objects.requireNonNull(place, "place");
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(endsAt, "ends_at");
  }

  /** The end of a node's own certificate. */
  public static CertificateEnd ofOwnCertificate(Instant expiresAt) {
    return new CertificateEnd(CertificateLocation.OWN, "", expiresAt);
  }

  /**
   * The end of a certificate, if that is soon: in less than 14 days, and in less than a quarter of
   * the time for which it was issued.
   */
  public static Optional<CertificateEnd> ifExpiringSoon(
      CertificateLocation place, X509Certificate certificate, Instant now) {
    Instant end = certificate.getNotAfter().toInstant();
    Duration quarter = Duration.between(certificate.getNotBefore().toInstant(), end).dividedBy(4);
    if (!now.plus(EXPIRY_WARNING_PERIOD).isAfter(end) || !now.plus(quarter).isAfter(end)) {
      return Optional.empty();
    }
    return Optional.of(
        place == CertificateLocation.OWN
            ? ofOwnCertificate(end)
            : new CertificateEnd(place, certificate.getSubjectX500Principal().getName(), end));
  }
}
