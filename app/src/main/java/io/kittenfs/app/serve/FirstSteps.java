package io.kittenfs.app.serve;

import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.app.home.NodeFlags;
import io.kittenfs.app.home.ThisProgram;
import io.kittenfs.files.TextFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;

/** Explains how to use a cluster from other machines, and how they join it. */
final class FirstSteps {
  private FirstSteps() {}

  /**
   * Prints commands to paste.
   *
   * @param isFirst whether the cluster is new: then a token is created, and shown once
   * @param showsSecret whether the secret was just generated, so that nobody knows it yet
   */
  static void print(
      PrintWriter out, NodeFlags flags, String url, boolean isFirst, boolean showsSecret)
      throws IOException {
    String authority = flags.home().tls().resolve("ca.pem").toAbsolutePath().toString();
    String secret = TextFile.read(flags.home().secret()).strip();
    String token = isFirst ? newToken(RemoteKeys.withAllRights(flags.home(), url)) : "YOUR_TOKEN";
    out.println("Save these lines as ~/.config/kittenfs/config, here or on another machine:");
    out.println("  KITTEN_URL=" + url);
    out.println("  KITTEN_TOKEN=" + token);
    out.println("  KITTEN_TLS_CA=" + authority);
    out.println("Then store a file with one of these commands:");
    out.println("  kittenfs cp FILE kv:");
    out.printf(
        "  %s --cacert '%s' -u 'me:%s' -T FILE %s/kv/%n%n",
        ThisProgram.curl(), authority, token, url);
    out.println("Add another machine:");
    out.printf(
        "  KITTEN_CLUSTER_SECRET=%s kittenfs serve --join %s%n%n",
        showsSecret ? secret : "\"$(cat '" + flags.home().secret().toAbsolutePath() + "')\"",
        url.replaceFirst("^.*://", ""));
  }

  private static String newToken(RemoteKeys cluster) throws IOException {
    Map<String, Object> wanted = Map.of("name", "owner", "rights", List.of("admin"));
    return cluster.post("/tokens", wanted).path("token").asText();
  }
}
