package io.kittenfs.app.serve;

import com.google.common.net.InetAddresses;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.cli.NodeProtection;
import io.kittenfs.error.KittenException;
import io.kittenfs.machine.HostAddress;
import io.kittenfs.tls.NodeTls;
import io.kittenfs.tls.TlsFiles;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * A certificate that was made for MinIO. MinIO never calls itself, but the nodes of {@code kittenfs
 * serve} call each other, so such a certificate may lack what they need.
 *
 * @param host by which the nodes can call each other; empty if the usual addresses will do
 */
record MinioCertificate(Path file, Optional<String> host, boolean isForClients) {
  /** The certificate that the variables name, if any. */
  static Optional<MinioCertificate> of(Map<String, String> environment) {
    Optional<Path> key = EnvironmentDefaults.read(environment, "KITTEN_TLS_KEY").map(Path::of);
    return EnvironmentDefaults.read(environment, NodeProtection.CERTIFICATE)
        .flatMap(file -> key.map(it -> read(new TlsFiles.Identity(Path.of(file), it))));
  }

  private static MinioCertificate read(TlsFiles.Identity files) {
    try (NodeTls tls = new NodeTls(new TlsFiles(Optional.of(files), Optional.empty()))) {
      if (tls.anyHost().isEmpty()) {
        throw KittenException.invalid(
            files.certificate() + " names no host. Make a certificate with a subjectAltName.");
      }
      String address = InetAddresses.toAddrString(HostAddress.find(Optional.empty()));
      boolean namesThisMachine = tls.isFor("localhost") && tls.isFor(address);
      return new MinioCertificate(
          files.certificate(), tls.anyHost().filter(any -> !namesThisMachine), tls.isForClients());
    }
  }

  /** Refuses a certificate with which three copies could not connect to each other. */
  void requireForCopies() {
    if (!isForClients) {
      throw KittenException.invalid(
          file
              + " lacks clientAuth in its Extended Key Usage, which three copies need. Make a"
              + " certificate that has it, or let a proxy do TLS. Nothing was changed.");
    }
  }
}
