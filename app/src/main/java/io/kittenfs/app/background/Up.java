package io.kittenfs.app.background;

import io.kittenfs.app.home.Certificate;
import io.kittenfs.app.home.Home;
import io.kittenfs.app.home.Protection;
import io.kittenfs.app.home.ThisProgram;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Starts a whole cluster on this machine. */
@Command(
    name = "up",
    description = {
      "Starts a master and workers in the background, each as a separate process.",
      "kittenfs down stops them."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class Up implements Callable<Integer> {
  private static final int DEFAULT_BASE_PORT = 3000;
  private static final int DEFAULT_WORKERS = 3;
  private static final int MAX_WORKERS = 100;

  @Parameters(
      arity = "0..1",
      paramLabel = "WORKERS",
      description =
          "Number of workers, 0 to 100: by default those of the cluster, or 3 for a new one.")
  private Integer workers;

  @Option(
      names = "--base-port",
      paramLabel = "PORT",
      defaultValue = "3000",
      description =
          "Port of the master: 3000 by default. Workers use the next ones. [KITTEN_BASE_PORT]")
  private int basePort;

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description =
          "Copies of each object in a new cluster, on as many workers: 1 by default, or 3. [KITTEN_REPLICAS]")
  private Integer replicas;

  // Without a fallback value, picocli would invert a flag that its environment variable has
  // already set to true.
  @Option(
      names = "--secure",
      fallbackValue = "true",
      description = "Create a secret: the cluster then requires a token.")
  private boolean isSecure;

  @Option(
      names = "--tls",
      fallbackValue = "true",
      description = "Create certificates: the nodes then use TLS.")
  private boolean hasTls;

  @Mixin private BackgroundOptions options = new BackgroundOptions();

  @Spec private CommandSpec command;

  private final Map<String, String> environment;

  public Up(Map<String, String> environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException, GeneralSecurityException {
    checkFlags();
    Background background = options.background(environment);
    boolean isNew = background.home().isNew();
    List<Integer> ports = ports(workers == null ? DEFAULT_WORKERS : workers);
    BackgroundNode master = background.node("master", basePort);
    background.refuseTakenPort(master);
    if (workers != null || isNew) {
      for (int port : ports) {
        background.refuseTakenPort(background.node("worker", port));
      }
    }
    setUpSecretAndCertificates(background);
    List<String> flags = new ArrayList<>(List.of("--new-cluster=" + isNew));
    if (replicas != null) {
      flags.add("--replicas=" + replicas);
    }
    background.start(master, flags.toArray(String[]::new));
    LocalCluster cluster = new LocalCluster(background, background.url(basePort));
    List<Integer> known = workers == null ? cluster.ports() : List.of();
    List<Integer> wanted = known.isEmpty() ? ports : known;
    if (!wanted.isEmpty()) {
      cluster.start(wanted);
      cluster.awaitAllKeysAvailable();
      if (replicas != null && replicas > 1) {
        background.out().println(cluster.describeCopies());
      }
    }
    printInstructions(background);
    return ExitCode.OK;
  }

  private void checkFlags() {
    int most = workers == null ? DEFAULT_WORKERS : workers;
    if (most < 0 || most > MAX_WORKERS) {
      throw usageError("The number of workers must be 0 to " + MAX_WORKERS + ", not " + most + ".");
    }
    if (basePort < 1 || basePort + most > 65_535) {
      throw usageError(
          "The ports of the nodes must be from 1 to 65535, not " + basePort + " and up.");
    }
    options.checkReplicas(replicas);
    if (replicas != null && most > 0 && most < replicas) {
      throw usageError(
          replicas + " copies need " + replicas + " workers or more, not " + most + ".");
    }
  }

  private List<Integer> ports(int count) {
    return IntStream.rangeClosed(basePort + 1, basePort + count).boxed().toList();
  }

  private void setUpSecretAndCertificates(Background background)
      throws IOException, GeneralSecurityException {
    Home home = background.home();
    background.saveSecretFromEnvironment();
    if (isSecure && !Files.exists(home.secret())) {
      background.refuseRunningNodes("a secret");
      Protection.addSecret(home);
    }
    if (hasTls && !home.hasCertificate()) {
      background.refuseRunningNodes("certificates");
      Protection.addCertificate(home, Certificate.namesOfThisMachine());
    }
    background.out().println(background.requireProtection().describe(Background.HOST));
  }

  private void printInstructions(Background background) throws IOException {
    PrintWriter out = background.out();
    Home home = background.home();
    String url = background.url(basePort);
    String curl =
        home.hasCertificate()
            ? ThisProgram.curlCommand()
                + " --cacert "
                + ThisProgram.quoted(home.tlsDirectory().resolve("ca.pem"))
            : ThisProgram.curlCommand();
    out.printf("%nKittenFS is ready: %s/%n%n", url);
    if (Files.exists(home.secret())) {
      out.println("Requests need a token. This command creates one:");
      out.printf(
          "  printf 'header = \"Authorization: Bearer %%s\"' \"$(cat %s)\" |%n",
          ThisProgram.quoted(home.secret()));
      out.printf(
          "    %s -K - -d '{\"name\": \"me\", \"rights\": [\"admin\"]}' %s/tokens%n", curl, url);
      out.println("In a browser, enter it as the password. The kittenfs command takes it from");
      out.println("these variables, or from the same lines in ~/.config/kittenfs/config:");
      out.printf("  export KITTEN_URL=%s KITTEN_TOKEN=TOKEN%n", url);
      if (home.hasCertificate()) {
        out.printf(
            "  export KITTEN_TLS_CA=%s%n",
            ThisProgram.quoted(home.tlsDirectory().resolve("ca.pem")));
      }
      out.println("With curl:");
      curl += " -u 'me:TOKEN'";
    }
    if (basePort != DEFAULT_BASE_PORT && !Files.exists(home.secret())) {
      out.printf("The kittenfs command finds it with: export KITTEN_URL=%s%n", url);
    }
    out.printf("  %s -T cat.jpg %s/kv/photos/cat.jpg   stores a file%n", curl, url);
    out.printf("  %s -O %s/kv/photos/cat.jpg           gets it back%n%n", curl, url);
    out.printf("Data and logs are in %s.%n", home.directory());
    out.printf("Stop everything: %s%n", background.shellCommand("down"));
  }

  private ParameterException usageError(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
