package io.kittenfs.machine;

import io.kittenfs.model.cluster.NodeUrl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the address at which other machines reach this one. The machine's host name does not help:
 * many hosts files map it to 127.0.1.1, and with several networks it may be in any of them.
 */
public final class HostAddress {
  private HostAddress() {}

  /**
   * The address from which this machine connects to its master, because the other workers reach
   * that network, too; else the first address other than loopback, private before public; else
   * loopback. May resolve the master's name.
   *
   * @param master empty when there is none
   */
  public static InetAddress find(Optional<NodeUrl> master) {
    return master
        .flatMap(HostAddress::localAddressTowards)
        // A master on this machine is reached by loopback, which other machines cannot use.
        .filter(address -> !address.isLoopbackAddress())
        .or(HostAddress::firstNetworkAddress)
        .orElseGet(InetAddress::getLoopbackAddress);
  }

  private static Optional<InetAddress> localAddressTowards(NodeUrl url) {
    // Connecting a datagram socket sends nothing; the system only chooses the route.
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(InetAddress.getByName(url.host()), url.port()));
      return Optional.of(socket.getLocalAddress())
          .filter(address -> !address.isAnyLocalAddress() && !address.isLinkLocalAddress());
    } catch (IOException | UncheckedIOException e) {
      return Optional.empty();
    }
  }

  private static Optional<InetAddress> firstNetworkAddress() {
    try (Stream<NetworkInterface> interfaces = NetworkInterface.networkInterfaces()) {
      return interfaces
          .filter(HostAddress::isUp)
          .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
          .flatMap(NetworkInterface::inetAddresses)
          .filter(address -> address instanceof Inet4Address)
          .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
          .min(Comparator.comparing(address -> !address.isSiteLocalAddress()));
    } catch (SocketException e) {
      return Optional.empty();
    }
  }

  private static boolean isUp(NetworkInterface candidate) {
    try {
      return candidate.isUp();
    } catch (SocketException e) {
      return false;
    }
  }
}
