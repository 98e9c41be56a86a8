package io.kittenfs.app.serve;

import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.app.home.NodeFlags;
import io.kittenfs.app.home.ThisProgram;
import io.kittenfs.files.TextFile;
import io.kittenfs.wire.ClusterView;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Explains how to use a cluster from other machines, and how they join it. */
final class FirstSteps {
  private final PrintWriter out;
  private final NodeFlags flags;

  FirstSteps(PrintWriter out, NodeFlags flags) {
    this.out = out;
    this.flags = flags;
  }

  /**
   * Prints commands for clients.
   *
   * @param url of the master on this machine
   * @param urls of all masters that clients should know, with commas between them
   * @param isFirst whether the cluster is new: then a token is created, and shown once
   */
  void printUse(String url, String urls, boolean isFirst) throws IOException {
    String authority = flags.home().tls().resolve("ca.pem").toAbsolutePath().toString();
    String token = isFirst ? newToken(RemoteKeys.withAllRights(flags.home(), url)) : "YOUR_TOKEN";
    out.println("Save these lines as ~/.config/kittenfs/config, here or on another machine:");
    out.println("  KITTEN_URL=" + urls);
    out.println("  KITTEN_TOKEN=" + token);
    out.println("  KITTEN_TLS_CA=" + authority);
    out.println("Then store a file with one of these commands:");
    out.println("  kittenfs cp FILE kv:");
    out.printf(
        "  %s --cacert '%s' -u 'me:%s' -T FILE %s/kv/%n",
        ThisProgram.curl(), authority, token, url);
    out.println("For restic and other S3 programs, log in at " + url + "/ui, or run:");
    out.printf("  kittenfs token create laptop --bucket backups --for restic%n%n");
  }

  /**
   * Prints the command for a further machine.
   *
   * @param showsSecret whether the secret was just generated, so that nobody knows it yet
   */
  void printJoin(String urls, boolean showsSecret) throws IOException {
    Path secret = flags.home().secret().toAbsolutePath();
    out.println("Add another machine:");
    out.printf(
        "  KITTEN_CLUSTER_SECRET=%s kittenfs serve --join %s%n%n",
        showsSecret ? TextFile.read(secret).strip() : "\"$(cat '" + secret + "')\"",
        urls.replaceAll("https?://", ""));
  }

  /**
   * Prints what the failure of a machine means.
   *
   * @param console the URL of any master
   */
  void printCopies(ClusterView view, String console) {
    if (view.copies() > 1) {
      out.printf("The cluster keeps %d copies of each value.%n%n", view.copies());
      return;
    }
    out.println("The cluster keeps one copy of each value: while a machine is stopped, its share");
    out.println("of the keys is unavailable. Drain it before you remove it for good.");
    long machines =
        view.members().stream()
            .filter(worker -> !worker.removed())
            .map(worker -> worker.address().url().host())
            .distinct()
            .count();
    if (machines >= 3) {
      out.printf(
          "With %d machines it can keep three copies, so that any machine may fail.%n", machines);
    }
    out.printf("See kittenfs cluster --help, or %s/ui#/workers%n%n", console);
  }

  /** Prints how the root user gets in. */
  void printRoot(String url, String user) {
    out.printf("S3 clients use the endpoint %s, the access key %s and its password.%n", url, user);
    out.printf("So does the console: %s/ui%n", url);
    if (flags.home().hasCertificate()) {
      out.printf("They must trust %s%n", flags.home().tls().resolve("ca.pem").toAbsolutePath());
    }
    out.println();
  }

  private String newToken(RemoteKeys cluster) {
    Map<String, Object> wanted = Map.of("name", "owner", "rights", List.of("admin"));
    try {
      return cluster.post("/tokens", wanted).path("token").asText();
    } catch (IOException e) {
      out.println("No token was created: " + e.getMessage() + " The secret works as a token, too.");
      return "YOUR_TOKEN";
    }
  }
}
