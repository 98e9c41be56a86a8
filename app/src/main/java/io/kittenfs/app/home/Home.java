package io.kittenfs.app.home;

import io.kittenfs.cli.NodeProtection.StartupFact;
import io.kittenfs.cli.UserHome;
import io.kittenfs.commands.NodeDirectories;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.files.TextFile;
import io.kittenfs.worker.registration.WorkerIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * The directory with all files of the nodes on one machine: that of {@code kittenfs serve}, or a
 * {@code KITTEN_HOME}, in which each node has its own process and port.
 *
 * @param directory may be missing
 * @param secret file with the secret of the cluster, if it has one
 */
public record Home(Path directory, Path secret) {
  public Home(Path directory) {
    this(directory, directory.resolve("cluster-secret"));
  }

  /**
   * The data directory and the port of a node.
   *
   * @param data its data directory
   * @param port on which it listens; 0 for any free port
   */
  public record Node(Path data, int port) {}

  /** The default {@code KITTEN_HOME}. */
  public static Path defaultDirectory(Map<String, String> environment) {
    return UserHome.of(environment).resolve(".kittenfs");
  }

  /** Whether the secret belongs in this directory, because no other file was named. */
  public boolean hasOwnSecretFile() {
    return equals(new Home(directory));
  }

  /**
   * The path of an empty marker file. It records that the store once ran with a secret kept outside
   * this directory, so later starts must require tokens too.
   */
  public Path tokensRequiredMarker() {
    return directory.resolve("tokens-required");
  }

  /**
   * Returns which secret and certificate files this home has, as input for the decision whether the
   * nodes require tokens and use TLS.
   */
  public Set<StartupFact> protectionFacts() {
    Set<StartupFact> facts = EnumSet.noneOf(StartupFact.class);
    if (!hasOwnSecretFile()) {
      facts.add(StartupFact.SECRET_FILE);
    } else if (Files.exists(secret) || Files.exists(tokensRequiredMarker())) {
      facts.add(StartupFact.STORED_SECRET);
    }
    if (hasCertificate()) {
      facts.add(StartupFact.STORED_CERTIFICATE);
    }
    return facts;
  }

  /** The directory with the certificates of this machine, if it has any. */
  public Path tlsDirectory() {
    return directory.resolve("tls");
  }

  public boolean hasCertificate() {
    return Files.exists(tlsDirectory().resolve("cert.pem"));
  }

  /** The URL of a node, by a name or an address of this machine. */
  public String url(String host, int port) {
    return (hasCertificate() ? "https" : "http") + "://" + host + ":" + port;
  }

  /** A client with all rights for a node of this home. */
  public RemoteKeys client(String url) throws IOException {
    Map<String, String> access = new HashMap<>(Map.of("KITTEN_URL", url));
    if (Files.exists(secret)) {
      access.put("KITTEN_TOKEN", TextFile.readValue(secret));
    }
    if (hasCertificate()) {
      access.put("KITTEN_TLS_CA", tlsDirectory().resolve("ca.pem").toString());
    }
    return new RemoteKeys(access);
  }

  /** The directory with the process IDs of nodes in the background. */
  public Path pidDirectory() {
    return directory.resolve("run");
  }

  /** The directory with the logs of nodes in the background. */
  public Path logs() {
    return directory.resolve("logs");
  }

  /** The directory from which clients may import files, if it exists. */
  public Path importDirectory() {
    return directory.resolve("import");
  }

  /** The directory with the data of nodes that have their own process and port. */
  public Path data() {
    return directory.resolve("data");
  }

  /**
   * The masters that have data here, or a new one if there are none.
   *
   * @param portIfNew the port of a new master
   */
  public List<Node> masters(int portIfNew) throws IOException {
    return nodes("master", portIfNew);
  }

  /**
   * The workers that have data here, or a new one if there are none.
   *
   * @param portIfNew the port of a new worker
   */
  public List<Node> workers(int portIfNew) throws IOException {
    return nodes("worker", portIfNew);
  }

  /**
   * Whether a master that starts here begins a new cluster. Where a secret or a worker is left, the
   * master may have lost its disk, and must first wait for the workers that know the cluster.
   */
  public boolean isNew() throws IOException {
    return !Files.exists(secret())
        && Stream.of(masters(0), workers(0))
            .flatMap(List::stream)
            .noneMatch(node -> Files.exists(node.data()));
  }

  /** Whether a worker here belongs to a cluster. */
  public boolean hasJoined() throws IOException {
    for (Node worker : workers(0)) {
      if (WorkerIdentity.hasJoined(worker.data())) {
        return true;
      }
    }
    return false;
  }

  private List<Node> nodes(String role, int portIfNew) throws IOException {
    List<Node> nodes = new ArrayList<>();
    if (Files.isDirectory(data())) {
      try (Stream<Path> found = Files.list(data())) {
        for (Path node : found.toList()) {
          Matcher name = NodeDirectories.NODE_DIRECTORY_NAME.matcher(node.getFileName().toString());
          if (name.matches() && name.group(1).equals(role)) {
            nodes.add(new Node(node, Integer.parseInt(name.group(2))));
          }
        }
      }
      nodes.sort(Comparator.comparingInt(Node::port));
    }
    return nodes.isEmpty() ? List.of(new Node(directory.resolve(role), portIfNew)) : nodes;
  }
}
