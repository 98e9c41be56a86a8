package io.kittenfs.app.home;

import io.kittenfs.model.cluster.NodeUrl;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The flags that all nodes of a {@link Home} share: their address and protection.
 *
 * @param host address to listen on
 * @param address at which other machines reach this one; null if they do not
 * @param hasOwnCertificate whether environment variables name a certificate outside the home
 */
public record NodeFlags(Home home, String host, String address, boolean hasOwnCertificate) {
  /**
   * Returns flags without an advertised address, and creates no certificate. For nodes that only
   * this machine reaches, or whose security is set by other flags.
   */
  public static NodeFlags withoutAdvertisedAddress(Home home, String host) {
    return new NodeFlags(home, host, null, false);
  }

  /**
   * Flags of nodes that other machines reach. Creates a certificate signed by the authority of the
   * cluster.
   *
   * @param listenHost address to listen on
   * @param advertisedAddress at which other machines reach this one
   */
  public static NodeFlags forOtherMachines(
      Home home, String listenHost, String advertisedAddress, List<String> extraCertificateNames)
      throws IOException, GeneralSecurityException {
    Set<String> names = new LinkedHashSet<>(Certificate.namesOfThisMachine());
    names.add(advertisedAddress);
    names.addAll(extraCertificateNames);
    Protection.addCertificate(home, names);
    return new NodeFlags(home, listenHost, advertisedAddress, false);
  }

  public boolean isOpen() {
    return address != null;
  }

  /** The URL of a node on this machine. */
  public String url(int port) {
    return new NodeUrl(
            hasTls() ? NodeUrl.Scheme.HTTPS : NodeUrl.Scheme.HTTP,
            isOpen() ? address : "localhost",
            port)
        .toString();
  }

  public boolean hasTls() {
    return hasOwnCertificate || home.hasCertificate();
  }

  /** The arguments of one node: its own flags, and the shared ones. */
  public String[] argumentsFor(Home.Node node, String... extraFlags) {
    List<String> flags = new ArrayList<>(List.of(extraFlags));
    flags.add("--host=" + host);
    flags.add("--port=" + node.port());
    flags.add("--data=" + node.data());
    if (isOpen()) {
      flags.add("--advertise=" + url(node.port()));
    }
    if (Files.exists(home.secret())) {
      flags.add("--cluster-secret-file=" + home.secret());
    }
    if (home.hasCertificate()) {
      flags.add("--tls-cert=" + home.tlsDirectory().resolve("cert.pem"));
      flags.add("--tls-key=" + home.tlsDirectory().resolve("key.pem"));
      flags.add("--tls-ca=" + home.tlsDirectory().resolve("ca.pem"));
    }
    return flags.toArray(new String[0]);
  }
}
