package io.kittenfs.app.serve;

import io.kittenfs.app.home.NodeFlags;
import io.kittenfs.app.home.ThisProgram;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.cli.NodeProtection;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.files.TextFile;
import io.kittenfs.wire.cluster.ClusterView;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Explains how to use a cluster, and how other machines join it. */
final class FirstSteps {
  private final PrintWriter out;
  private final NodeFlags flags;
  private final Map<String, String> variables;

  FirstSteps(PrintWriter out, NodeSettings nodes) {
    this.out = out;
    this.flags = nodes.flags();
    this.variables = nodes.variables();
  }

  /**
   * Prints commands for clients.
   *
   * @param masterUrl of the master on this machine
   * @param localMasterUrl the URL at which this machine itself reaches that master
   * @param allMasterUrls of all masters that clients should know, with commas between them
   * @param isNewCluster whether the cluster is new: then a token is created, and shown once
   */
  void printClientSetup(
      String masterUrl, String localMasterUrl, String allMasterUrls, boolean isNewCluster)
      throws IOException {
    Optional<String> authority = caFile();
    String token = isNewCluster ? newToken(localMasterUrl) : "YOUR_TOKEN";
    if (!isNewCluster) {
      out.printf(
          "Clients need a token. The secret in %s works as one, and creates others.%n",
          flags.home().secret().toAbsolutePath());
    }
    out.printf(
        "Save these lines as ~/.config/kittenfs/config%s:%n",
        flags.isOpen() ? ", here or on another machine" : "");
    out.println("  KITTEN_URL=" + allMasterUrls);
    out.println("  KITTEN_TOKEN=" + token);
    authority.ifPresent(file -> out.println("  KITTEN_TLS_CA=" + file));
    out.println("Then store a file with one of these commands:");
    out.println("  kittenfs cp FILE kv:");
    out.printf(
        "  %s %s-u 'me:%s' -T FILE %s/kv/%n",
        ThisProgram.curlCommand(),
        authority.map(file -> "--cacert " + ThisProgram.quoted(Path.of(file)) + " ").orElse(""),
        token,
        masterUrl);
    out.println("For restic and other S3 programs, log in at " + masterUrl + "/ui, or run:");
    out.printf("  kittenfs token create laptop --bucket backups --for restic%n%n");
  }

  /**
   * Prints the command for a further machine.
   *
   * @param showsSecret whether the secret was just generated, so that nobody knows it yet
   */
  void printJoinCommand(String masterUrls, boolean showsSecret) throws IOException {
    Path secret = flags.home().secret().toAbsolutePath();
    out.println("Add another machine:");
    out.printf(
        "  KITTEN_CLUSTER_SECRET=%s kittenfs serve --join %s%n%n",
        showsSecret ? TextFile.readValue(secret) : "\"$(cat '" + secret + "')\"",
        masterUrls.replaceAll("https?://", ""));
  }

  /**
   * Prints how many copies the store keeps and, if it keeps only one, what happens when a machine
   * fails.
   *
   * @param masterUrl the URL of any master
   */
  void printCopies(ClusterView view, String masterUrl) {
    if (view.copies() > 1) {
      out.printf("The store keeps %d copies of each object.%n%n", view.copies());
      return;
    }
    out.println("The store keeps one copy of each object: while a machine is stopped, its share");
    out.println("of the objects is unavailable. Drain it before you remove it for good.");
    out.println("With three machines, any one may fail after: kittenfs cluster copies 3");
    out.printf("See kittenfs cluster --help, or %s/ui#/workers%n%n", masterUrl);
  }

  /** Prints how the root user logs in. */
  void printRootLogin(String url, String user) {
    out.printf("S3 clients use the endpoint %s, the access key %s and its password.%n", url, user);
    out.printf("So does the console: %s/ui%n", url);
    caFile().ifPresent(file -> out.printf("They must trust %s%n", file));
    out.println();
  }

  /** The file with the CA that clients must trust; empty without TLS, or for a public CA. */
  private Optional<String> caFile() {
    Optional<Path> file =
        flags.home().hasCertificate()
            ? Optional.of(flags.home().tlsDirectory().resolve("ca.pem"))
            : EnvironmentDefaults.read(variables, "KITTEN_TLS_CA").map(Path::of);
    return file.filter(any -> flags.hasTls()).map(path -> path.toAbsolutePath().toString());
  }

  private String newToken(String url) {
    try {
      return adminClient(url)
          .withClient(client -> client.createToken("owner", List.of("admin"), null, null))
          .token();
    } catch (IOException e) {
      out.println("No token was created: " + e.getMessage() + " The secret works as a token, too.");
      return "YOUR_TOKEN";
    }
  }

  /**
   * A client of this server with all rights. It trusts the file of the server's own certificate if
   * one was given, and otherwise the authority that has signed the generated one.
   */
  RemoteKeys adminClient(String url) throws IOException {
    return new RemoteKeys(adminVariables(url));
  }

  /** The variables of {@link #adminClient}. */
  Map<String, String> adminVariables(String url) throws IOException {
    return Map.of(
        "KITTEN_URL",
        url,
        "KITTEN_TOKEN",
        secret().orElse(""),
        "KITTEN_TLS_CA",
        EnvironmentDefaults.read(variables, NodeProtection.CERTIFICATE_VARIABLE)
            .filter(any -> !flags.home().hasCertificate())
            .or(this::caFile)
            .orElse(""));
  }

  /** Empty for a store that lets everybody in. */
  Optional<String> secret() throws IOException {
    Path file = flags.home().secret();
    return Files.exists(file) ? Optional.of(TextFile.readValue(file)) : Optional.empty();
  }
}
