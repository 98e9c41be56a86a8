package io.kittenfs.app.serve;

import static java.util.Comparator.comparing;

import com.google.common.base.CharMatcher;
import com.google.common.net.InetAddresses;
import io.kittenfs.app.home.NodeFlags;
import io.kittenfs.error.KittenException;
import io.kittenfs.machine.HostAddress;
import io.kittenfs.model.cluster.NodeUrl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Where the nodes of {@code kittenfs serve} listen, by its flags.
 *
 * @param host address to listen on; null to choose one
 * @param advertise its address behind NAT; empty if others reach one of its own
 * @param join empty without {@code --join}
 * @param own the entry for this machine in a {@code --join} list of several machines; empty if
 *     there is no such entry
 * @param masterPort 0 if it runs no master
 * @param workerPort 0 to choose one
 */
record Placement(
    String host,
    Optional<String> advertise,
    Optional<JoinList> join,
    Optional<NodeUrl> own,
    int masterPort,
    int workerPort) {
  static final int MASTER_PORT = 3000;

  /**
   * Reads the flags, each of which is null if it is missing.
   *
   * @throws KittenException with a message for the user if they are wrong
   */
  static Placement of(
      String host, String advertiseFlagValue, Integer port, String joinFlagValue, int defaultPort)
      throws IOException {
    if (advertiseFlagValue == null) {
      return of(host, Optional.empty(), port, joinFlagValue, defaultPort);
    }
    return of(
        Objects.requireNonNullElse(host, "0.0.0.0"),
        Optional.of(publicHost(advertiseFlagValue)),
        port,
        joinFlagValue,
        defaultPort);
  }

  private static String publicHost(String advertiseFlagValue) {
    String bare = CharMatcher.anyOf("[]").trimFrom(advertiseFlagValue.strip());
    if (InetAddresses.isInetAddress(bare)
        ? InetAddresses.forString(bare).isAnyLocalAddress()
        : !bare.matches("[A-Za-z0-9._-]+")) {
      throw KittenException.invalid(
          "--advertise of serve needs a name or an address without a port, such as 203.0.113.5."
              + " Forward each port to the same one on this machine.");
    }
    return bare;
  }

  private static Placement of(
      String host,
      Optional<String> advertiseFlagValue,
      Integer port,
      String joinFlagValue,
      int defaultPort)
      throws IOException {
    int given = port == null ? defaultPort : port;
    if (joinFlagValue == null) {
      return new Placement(host, advertiseFlagValue, Optional.empty(), Optional.empty(), given, 0);
    }
    boolean isList = joinFlagValue.contains(",");
    JoinList list = parse(joinFlagValue, isList ? given : defaultPort);
    List<NodeUrl> here =
        advertiseFlagValue.isPresent()
            ? list.addressesOf(advertiseFlagValue.get())
            : list.addressesOfThisMachine(host);
    if (!isList) {
      int workerPort = port == null ? defaultPort + 1 : port;
      return new Placement(
          host,
          advertiseFlagValue,
          Optional.of(list),
          Optional.empty(),
          here.isEmpty() ? list.urls(false).get(0).port() : 0,
          workerPort);
    }
    List<NodeUrl> own = here.stream().filter(url -> port == null || url.port() == port).toList();
    if (own.size() > 1) {
      throw KittenException.invalid(
          "Several addresses of --join are of this machine. Choose one with --host or --port.");
    }
    if (own.isEmpty()) {
      return new Placement(
          host, advertiseFlagValue, Optional.of(list), Optional.empty(), given, given + 1);
    }
    NodeUrl self = own.get(0);
    return new Placement(
        host == null ? listenAddress(self.host()) : host,
        advertiseFlagValue,
        Optional.of(list),
        Optional.of(self),
        self.port(),
        self.port() + 1);
  }

  private static JoinList parse(String joinFlagValue, int port) {
    try {
      return JoinList.parse(joinFlagValue, port);
    } catch (KittenException e) {
      throw KittenException.invalid(
          "--join needs a host, such as --join storage-1 or --join 10.0.0.5:3000, or several with"
              + " commas between them. Put an IPv6 address in brackets: [fd00::1].");
    }
  }

  /**
   * The address to listen on for a name: all addresses if the name resolves to loopback. Many
   * machines resolve their own name to loopback, where no other machine reaches them.
   */
  private static String listenAddress(String name) throws IOException {
    boolean isName = !InetAddresses.isUriInetAddress(name) && !name.equals("localhost");
    return isName && InetAddress.getByName(name).isLoopbackAddress() ? "0.0.0.0" : name;
  }

  /** Whether {@code --join} names several machines. */
  boolean joinsSeveralMachines() {
    return join.filter(list -> list.masters().size() > 1).isPresent();
  }

  /**
   * Whether this machine creates the first token of a new store. Of several machines, it is the one
   * whose address sorts first: each knows that without asking, in any order of the list, and
   * whichever of them is in charge.
   */
  boolean createsFirstToken() {
    return join.map(list -> list.urls(false).stream().min(comparing(NodeUrl::toString)))
        .map(own::equals)
        .orElse(true);
  }

  /**
   * Whether this machine joins loopback addresses without {@code --host}, and so opens no network
   * port.
   */
  boolean staysOnLoopback() {
    return host == null && join.filter(JoinList::isLoopback).isPresent();
  }

  /**
   * Whether the flags show that other machines should reach these nodes: by an advertised address,
   * by a {@code --host} other than loopback or, without {@code --host}, by a list of machines.
   */
  boolean isBeyondThisMachine() {
    return host == null
        ? joinsSeveralMachines()
        : advertise.isPresent() || !Set.of("127.0.0.1", "::1", "[::1]", "localhost").contains(host);
  }

  /** Whether the nodes listen on one address that the user has chosen. */
  boolean hasSingleAddress() throws IOException {
    return host != null && !InetAddress.getByName(host).isAnyLocalAddress();
  }

  /**
   * Maps this machine's public address to its local one, for calls between its own nodes on these
   * ports. Many NAT routers do not send a machine its own packets back.
   */
  UnaryOperator<InetSocketAddress> ownNodeAddressMapper(Set<Integer> ports) throws IOException {
    if (advertise.isEmpty()) {
      return UnaryOperator.identity();
    }
    String name = address();
    Optional<InetAddress> outside = JoinList.resolve(name);
    // Label the local address with the public host name, because the TLS certificate is checked
    // against that name.
    InetAddress inside =
        InetAddress.getByAddress(name, InetAddress.getByName(localAddress()).getAddress());
    return to ->
        ports.contains(to.getPort())
                && (to.getHostString().equalsIgnoreCase(name)
                    || outside.equals(Optional.ofNullable(to.getAddress())))
            ? new InetSocketAddress(inside, to.getPort())
            : to;
  }

  /** The URL at which this machine reaches its own node on a port. */
  String localUrl(NodeFlags flags, int port) throws IOException {
    NodeUrl.Scheme scheme = flags.hasTls() ? NodeUrl.Scheme.HTTPS : NodeUrl.Scheme.HTTP;
    return advertise.isEmpty()
        ? flags.url(port)
        : new NodeUrl(scheme, localAddress(), port).toString();
  }

  /** The address at which this machine reaches itself behind NAT. */
  String localAddress() throws IOException {
    return hasSingleAddress() ? host : "127.0.0.1";
  }

  /** The address at which other machines reach this one. */
  String address() throws IOException {
    if (own.isPresent()) {
      return CharMatcher.anyOf("[]").trimFrom(own.get().host());
    }
    if (advertise.isPresent()) {
      return advertise.get();
    }
    if (staysOnLoopback()) {
      return "127.0.0.1";
    }
    return hasSingleAddress()
        ? host
        : InetAddresses.toAddrString(HostAddress.find(join.map(list -> list.urls(false).get(0))));
  }
}
