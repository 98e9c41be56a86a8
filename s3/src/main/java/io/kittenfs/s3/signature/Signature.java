package io.kittenfs.s3.signature;

import io.kittenfs.access.Credential;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Signer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.eclipse.jetty.http.HttpDateTime;

/** The signature of a request or a form, and the text that it signs. */
sealed interface Signature permits SignatureV2, SignatureV4 {
  /** How far the clock of a client may be from that of the node. */
  Duration MAX_CLOCK_SKEW = Duration.ofMinutes(15);

  /** The id of the token that claims to have signed. */
  String accessKey();

  /** The signer, or nothing if this token did not sign this text. */
  Optional<Signer> signer(Credential token);

  /** Refuses a request that was signed in the future, or long ago. */
  static void requireRecent(Instant signedAt, Instant now) {
    if (now.isAfter(signedAt.plus(MAX_CLOCK_SKEW))
        || now.isBefore(signedAt.minus(MAX_CLOCK_SKEW))) {
      throw new S3Error(
          403,
          "RequestTimeTooSkewed",
          "The clock of the client is more than 15 minutes apart from that of the server: "
              + now
              + ".");
    }
  }

  /** Refuses a signed URL after its end. */
  static void requireNotExpired(Instant expiresAt, Instant now) {
    if (now.isAfter(expiresAt)) {
      throw S3Error.denied("This URL expired at " + expiresAt + ".");
    }
  }

  /**
   * Reads a time such as {@code Thu, 01 Jan 2026 12:00:00 GMT}. Clients also write GMT as digits.
   */
  static Instant httpDate(String text) {
    long millis = HttpDateTime.parseToEpoch(text.replaceFirst("[+-]0000$", "GMT"));
    if (millis < 0) {
      throw invalidTimeError();
    }
    return Instant.ofEpochMilli(millis);
  }

  static S3Error invalidTimeError() {
    return S3Error.denied("The signature has no valid time.");
  }
}
