package io.kittenfs.app.home;

import com.google.common.io.BaseEncoding;
import io.kittenfs.access.ClusterSecret;
import io.kittenfs.files.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Collection;

/** Creates the secret and the certificates of the nodes in a home. */
public final class Protection {
  private static final int SECRET_BYTES = 32;

  private Protection() {}

  /** Creates the secret of a new cluster, unless the home has one. */
  public static void addSecret(Home home) throws IOException {
    if (!Files.exists(home.secret())) {
      byte[] secret = new byte[SECRET_BYTES];
      new SecureRandom().nextBytes(secret);
      saveSecret(home, BaseEncoding.base16().lowerCase().encode(secret));
    }
  }

  /** Stores the secret of a cluster that this machine founds or joins. */
  public static void saveSecret(Home home, String secret) throws IOException {
    ClusterSecret.of(secret);
    PrivateFile.write(home.secret(), (secret + "\n").getBytes(StandardCharsets.US_ASCII));
  }

  /**
   * Writes a marker file that says that this store requires tokens, so that a later start without
   * the secret cannot serve it without authentication.
   */
  public static void requireTokens(Home home) throws IOException {
    if (!Files.exists(home.tokensRequiredMarker())) {
      PrivateFile.write(home.tokensRequiredMarker(), new byte[0]);
    }
  }

  /**
   * Creates a certificate, signed by the authority of the home. A new authority is derived from the
   * secret of the cluster, if there is one, so that all machines of the cluster have the same
   * authority.
   *
   * @param names host names and addresses of this machine
   */
  public static void addCertificate(Home home, Collection<String> names)
      throws IOException, GeneralSecurityException {
    authority(home).issueCertificate(home.tlsDirectory(), names);
  }

  /** The authority of the home, which is created if missing. */
  static Authority authority(Home home) throws IOException, GeneralSecurityException {
    SecureRandom random = new SecureRandom();
    Path known = home.tlsDirectory().resolve(Authority.FILE);
    return Files.exists(known) || !Files.exists(home.secret())
        ? Authority.loadOrCreate(known, random)
        : Authority.of(TextFile.readValue(home.secret()), random);
  }
}
