package io.kittenfs.tls;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The files that a node needs for TLS, all in PEM format.
 *
 * @param identity the certificate and key of the node; without them it serves plain HTTP
 * @param authorities the certificates of the authorities that sign those of other nodes; by default
 *     those that Java trusts
 * @param lookEvery the time between two checks for changed files
 * @param trustsOwnCertificateUnchecked whether the node accepts its own certificate from other
 *     nodes whatever hosts, uses and dates it names. A certificate for MinIO often has only a
 *     public name, because MinIO never calls itself
 */
public record TlsFiles(
    Optional<Identity> identity,
    Optional<Path> authorities,
    Duration lookEvery,
    boolean trustsOwnCertificateUnchecked) {
  /** For a node that serves plain HTTP, and trusts the authorities that Java trusts. */
  public static final TlsFiles NONE = new TlsFiles(Optional.empty(), Optional.empty());

  /** Files that are checked for changes every three seconds. */
  public TlsFiles(Optional<Identity> identity, Optional<Path> authorities) {
    this(identity, authorities, Duration.ofSeconds(3));
  }

  /** Files of a node that checks its own certificate like any other. */
  public TlsFiles(Optional<Identity> identity, Optional<Path> authorities, Duration lookEvery) {
    this(identity, authorities, lookEvery, false);
  }

  /** A copy of these files with another value for {@link #trustsOwnCertificateUnchecked}. */
  public TlsFiles trustingOwnCertificateUnchecked(boolean isUnchecked) {
    return new TlsFiles(identity, authorities, lookEvery, isUnchecked);
  }

  /**
   * The files that identify a node.
   *
   * @param certificate the certificate of the node, followed by the chain to an authority
   * @param key the private key of the first certificate, without a password
   */
  public record Identity(Path certificate, Path key) {}
}
