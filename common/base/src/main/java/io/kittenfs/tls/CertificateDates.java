package io.kittenfs.tls;

import com.google.common.base.Throwables;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/** Explains a handshake that failed because of the dates in a certificate. */
public final class CertificateDates {
  /** The form in which Java names the date of a certificate that it refuses. */
  private static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss zzz yyyy", Locale.US);

  private CertificateDates() {}

  /**
   * What is wrong, such as "has expired: it ended at …, and the clock here shows …"; empty if the
   * failure has another cause.
   */
  public static Optional<String> problem(Throwable failure) {
    for (Throwable cause : Throwables.getCausalChain(failure)) {
      if (cause instanceof CertificateNotYetValidException) {
        return Optional.of("is not yet valid: it begins at " + describeValidityAndClock(cause));
      }
      if (cause instanceof CertificateExpiredException) {
        return Optional.of("has expired: it ended at " + describeValidityAndClock(cause));
      }
    }
    return Optional.empty();
  }

  /** Java checks certificates by the clock of the system, so no other one is passed in. */
  private static String describeValidityAndClock(Throwable refusal) {
    return String.valueOf(refusal.getMessage()).replaceFirst("^Not(Before|After): ", "")
        + ", and the clock here shows "
        + FORMAT.format(ZonedDateTime.now(ZoneId.systemDefault()));
  }

  /** What to do about such a problem. */
  public static String remedy() {
    return "Set the clocks of both machines, for example with NTP. kittenfs serve then renews a"
        + " certificate of its own; replace any other.";
  }
}
