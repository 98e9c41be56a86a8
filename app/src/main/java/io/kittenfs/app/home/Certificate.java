package io.kittenfs.app.home;

import io.kittenfs.cli.EnvironmentDefaults;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates the certificate of a node. */
@Command(
    name = "certificate",
    description = {
      "Writes cert.pem, key.pem and ca.pem for --tls-cert, --tls-key and --tls-ca.",
      "The command signs the certificate with the certificate authority in KITTEN_HOME/tls/authority.p12. If that file is missing, it derives an authority from the store's secret. If there is no secret either, it creates a new authority."
    },
    mixinStandardHelpOptions = true)
public final class Certificate implements Callable<Integer> {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "DIRECTORY",
      description = "KITTEN_HOME/tls by default.")
  private Path directory;

  @Parameters(
      index = "1..*",
      paramLabel = "NAME",
      description = "Host names and IP addresses of the server; those of this machine by default.")
  private List<String> names = List.of();

  @Spec private CommandSpec command;

  private final Home home;

  public Certificate(Map<String, String> environment) {
    this.home =
        new Home(
            EnvironmentDefaults.read(environment, "KITTEN_HOME")
                .map(Path::of)
                .orElse(Home.defaultDirectory(environment)));
  }

  @Override
  public Integer call() throws IOException, GeneralSecurityException {
    for (String name : names) {
      if (!name.matches("[A-Za-z0-9._*:-]+")) {
        throw new ParameterException(
            command.commandLine(), "\"" + name + "\" is neither a host name nor an IP address.");
      }
    }
    Path target = directory == null ? home.tlsDirectory() : directory;
    List<String> all = names.isEmpty() ? namesOfThisMachine() : names;
    Protection.authority(home).issueCertificate(target, all);
    command
        .commandLine()
        .getOut()
        .println("certificate for " + String.join(" ", all) + " in " + target);
    return ExitCode.OK;
  }

  /** The local names and addresses of this machine, and its host name if it has one. */
  public static List<String> namesOfThisMachine() {
    List<String> names = new ArrayList<>(List.of("localhost", "127.0.0.1", "::1"));
    try {
      String name = InetAddress.getLocalHost().getHostName();
      if (!names.contains(name)) {
        names.add(name);
      }
    } catch (UnknownHostException e) {
      // The host name is unknown. Clients can still connect with localhost or a loopback address.
    }
    return names;
  }
}
