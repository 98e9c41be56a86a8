package io.kittenfs.e2e.torture;

import io.kittenfs.e2e.Node;
import io.kittenfs.e2e.NodeSetup;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Simulated hosts, each in a separate network namespace, connected by a switch to each other and to
 * this process. Faults between hosts last until {@link #heal}, and never affect this process. Needs
 * a network namespace in which this process has all rights. Not thread-safe.
 */
final class Network implements AutoCloseable {
  private static final String SUBNET = "10.99.0.";
  private static final String SWITCH = "switch";

  /**
   * A host.
   *
   * @param address for the other hosts
   * @param line name of its interface at the switch
   * @param holder an idle process that keeps the namespace
   */
  private record Host(String address, String line, Process holder) {
    /** The command prefix that runs a command on this host. */
    List<String> enter() {
      return List.of("nsenter", "--net=/proc/" + holder.pid() + "/ns/net", "--");
    }
  }

  /** Ports of a server, by their distance from that of its worker. */
  enum Ports {
    MASTER("master port", -1, -1),
    WORKER("worker port", 0, 0),
    RAFT("Raft port", 1, 1),
    ALL("all ports", -1, 1);

    private final String description;
    private final int first;
    private final int last;

    Ports(String description, int first, int last) {
      this.description = description;
      this.first = first;
      this.last = last;
    }

    @Override
    public String toString() {
      return description;
    }
  }

  private final Map<String, Host> hosts = new LinkedHashMap<>();

  private Network() {}

  /** Creates the switch, once per process. */
  static Network create() throws IOException {
    // Removes the switch of an earlier round, if that could not be removed.
    Commands.works("ip", "link", "delete", SWITCH);
    Commands.run("ip", "link", "add", SWITCH, "type", "bridge");
    Commands.run("ip", "address", "add", SUBNET + "1/24", "dev", SWITCH);
    Commands.run("ip", "link", "set", SWITCH, "up");
    return new Network();
  }

  /** Runs a node on its own host, which has the name of the node. */
  NodeSetup place(NodeSetup node) throws IOException {
    Host host = hosts.get(node.name());
    if (host == null) {
      host = add(hosts.size() + 2);
      hosts.put(node.name(), host);
    }
    return node.host(host.address(), host.enter().toArray(String[]::new));
  }

  private static Host add(int number) throws IOException {
    Process holder =
        new ProcessBuilder("unshare", "--net", "sh", "-c", "echo ready; exec sleep infinity")
            .start();
    if (holder.getInputStream().read() < 0) {
      throw new IOException("Cannot create another network namespace: unshare ended.");
    }
    Host host = new Host(SUBNET + number, "host" + number, holder);
    String pid = Long.toString(holder.pid());
    Commands.run(
        "ip", "link", "add", host.line(), "type", "veth", "peer", "name", "eth0", "netns", pid);
    Commands.run("ip", "link", "set", host.line(), "master", SWITCH, "up");
    Commands.run(host.enter(), "ip", "link", "set", "lo", "up");
    Commands.run(host.enter(), "ip", "address", "add", host.address() + "/24", "dev", "eth0");
    Commands.run(host.enter(), "ip", "link", "set", "eth0", "up");
    return host;
  }

  /** Drops everything that these others send to a host, without notifying them. */
  void deafen(String host, Collection<String> others) throws IOException {
    filter(host, "-A INPUT -s " + addresses(others) + " -j DROP");
  }

  /** Drops everything that a host sends to these others, without notifying it. */
  void silence(String host, Collection<String> others) throws IOException {
    filter(host, "-A OUTPUT -d " + addresses(others) + " -j DROP");
  }

  /**
   * Drops everything that a node sends to these others over HTTP, such as files. Raft is not
   * affected.
   */
  void withhold(Node node, Collection<Node> others) throws IOException {
    for (Node other : others) {
      String to = "-A OUTPUT -p tcp -d " + hosts.get(other.name()).address();
      filter(node.name(), to + " --dport " + other.port() + " -j DROP");
      filter(node.name(), to + " --sport " + node.port() + " -j DROP");
    }
  }

  /**
   * Drops the responses of a node to these others over HTTP. Its requests and Raft are not
   * affected.
   */
  void loseAnswers(Node node, Collection<Node> others) throws IOException {
    for (Node other : others) {
      String to = hosts.get(other.name()).address();
      filter(node.name(), "-A OUTPUT -p tcp -d " + to + " --sport " + node.port() + " -j DROP");
    }
  }

  /** Drops everything between a host and these others. */
  void isolate(String host, Collection<String> others) throws IOException {
    deafen(host, others);
    silence(host, others);
  }

  /** Drops calls to ports on the machines of some workers. Calls the other way still work. */
  void closePorts(List<Node> callers, List<Node> workers, Ports ports) throws IOException {
    String from = addresses(callers.stream().map(Node::name).toList());
    for (Node worker : workers) {
      filter(
          worker.name(),
          "-A INPUT -p tcp -s %s --dport %d:%d -j DROP"
              .formatted(from, worker.port() + ports.first, worker.port() + ports.last));
    }
  }

  /**
   * Rejects connections from these others to a host, as if its node had ended. The node itself
   * continues and does not notice.
   */
  void disown(String host, Collection<String> others) throws IOException {
    filter(host, "-A INPUT -p tcp -s " + addresses(others) + " -j REJECT --reject-with tcp-reset");
  }

  /**
   * Puts a firewall between a host and these others. To them, its node seems to have ended; the
   * node itself receives nothing. So it is replaced at once, but continues for as long as it can.
   */
  void wallOff(String host, Collection<String> others) throws IOException {
    String to = addresses(others);
    filter(host, "-A OUTPUT -p tcp -d " + to + " --tcp-flags RST RST -j ACCEPT");
    filter(host, "-A OUTPUT -d " + to + " -j DROP");
    disown(host, others);
  }

  /** Resets the connections from others to a node, as a router does that has lost its state. */
  void reset(Node node) throws IOException {
    String ofOthers = "sport = :" + node.port() + " and not dst " + SUBNET + "1";
    Commands.run(hosts.get(node.name()).enter(), words("ss -K -t state established " + ofOthers));
  }

  private String addresses(Collection<String> names) {
    return names.stream().map(name -> hosts.get(name).address()).collect(Collectors.joining(","));
  }

  private void filter(String host, String rule) throws IOException {
    Commands.run(hosts.get(host).enter(), words("iptables -w " + rule));
  }

  /** Limits everything that a host sends, also to clients, to a slow connection. */
  void narrow(String from) throws IOException {
    Commands.run(
        hosts.get(from).enter(),
        words("tc qdisc add dev eth0 root tbf rate 4mbit burst 16kb latency 300ms"));
  }

  /** Removes the limit of {@link #narrow}. */
  void widen(String from) throws IOException {
    Commands.run(hosts.get(from).enter(), words("tc qdisc del dev eth0 root"));
  }

  private static String[] words(String command) {
    return command.split(" ");
  }

  /** Ends all faults between hosts. */
  void heal() throws IOException {
    for (Host host : hosts.values()) {
      Commands.run(host.enter(), words("iptables -w -F"));
    }
  }

  /** Removes the hosts and the switch. */
  @Override
  public void close() throws IOException {
    for (Host host : hosts.values()) {
      // The namespace, and the interface with it, ends some time after its last process.
      Commands.run("ip", "link", "delete", host.line());
      host.holder().destroyForcibly();
    }
    Commands.run("ip", "link", "delete", SWITCH);
  }
}
