package io.kittenfs.app.serve;

import static io.kittenfs.cli.NodeProtection.CERTIFICATE_VARIABLE;
import static io.kittenfs.cli.NodeProtection.SECRET_FILE_VARIABLE;
import static io.kittenfs.cli.NodeProtection.SECRET_VARIABLE;

import com.google.common.base.Splitter;
import io.kittenfs.app.home.Home;
import io.kittenfs.app.home.NodeFlags;
import io.kittenfs.app.home.Protection;
import io.kittenfs.cli.AllowedHosts;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.cli.NodeProtection;
import io.kittenfs.cli.NodeProtection.StartupFact;
import io.kittenfs.cli.S3Options;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Collects the facts from which {@link NodeProtection} decides for {@code kittenfs serve}, and
 * provides the secret and the certificates that the decision needs.
 */
final class ServeProtection {
  private final Home home;
  private final Map<String, String> environment;
  private final Placement placement;
  private final boolean isPlainHttp;
  private final Consumer<String> warnings;

  ServeProtection(
      Path directory,
      Map<String, String> environment,
      Placement placement,
      boolean isPlainHttp,
      Consumer<String> warnings) {
    this.environment = environment;
    this.placement = placement;
    this.isPlainHttp = isPlainHttp;
    this.warnings = warnings;
    Home own = new Home(directory);
    this.home =
        variable(SECRET_FILE_VARIABLE)
            .filter(file -> placement.joinsSeveralMachines() || !Files.exists(own.secret()))
            .map(file -> new Home(directory, Path.of(file)))
            .orElse(own);
  }

  /** The directory, with the file that has or will have the secret. */
  Home home() {
    return home;
  }

  /** Whether a secret is given or stored. */
  boolean hasSecret() {
    return variable(SECRET_VARIABLE).isPresent() || Files.exists(home.secret());
  }

  Set<StartupFact> facts() {
    Set<StartupFact> facts = NodeProtection.factsOf(environment);
    facts.addAll(home.protectionFacts());
    // A store without TLS has no authority, so it could not reach a server with a certificate.
    if (isPlainHttp
        || (hasSecret() && placement.join().filter(JoinList::namesPlainHttp).isPresent())) {
      facts.add(StartupFact.PLAIN_HTTP);
    }
    if (placement.joinsSeveralMachines()) {
      facts.add(StartupFact.MACHINE_LIST);
    }
    if (placement.isBeyondThisMachine() || joinsWithSecret()) {
      facts.add(StartupFact.NETWORK);
    }
    return facts;
  }

  private boolean joinsWithSecret() {
    return placement.host() == null && placement.join().isPresent() && hasSecret();
  }

  /**
   * Returns the flags that all nodes of this process share, and creates the secret and the
   * certificate if they are needed.
   *
   * @throws KittenException if the nodes cannot have this protection
   */
  NodeFlags provideSecretAndCertificate(NodeProtection protection)
      throws IOException, GeneralSecurityException {
    if (variable("MINIO_ROOT_USER").isPresent()
        && variable(S3Options.ROOT_USER_VARIABLE).isEmpty()) {
      warn("MINIO_ROOT_USER has no effect without --minio.");
    }
    requireAuthorityForCopies();
    if (protection.hasTokens()) {
      provideSecret();
    }
    if (home.hasCertificate() && (isPlainHttp || variable(CERTIFICATE_VARIABLE).isPresent())) {
      warn(
          "the certificate in %s stays in use. Delete that directory to use %s."
              .formatted(home.tlsDirectory(), isPlainHttp ? "plain HTTP" : "the given one"));
    }
    String host = placement.host();
    if (protection.issuesCertificate()) {
      String address = placement.address();
      return NodeFlags.forOtherMachines(
          home, host == null ? address : host, address, extraCertificateNames());
    }
    boolean joinsUnencrypted =
        placement.join().isPresent()
            && !placement.staysOnLoopback()
            && facts().contains(StartupFact.NETWORK)
            && !protection.hasTls()
            && !protection.trustsNetwork();
    if (joinsUnencrypted) {
      warn(
          "without TLS, three copies need KITTEN_INSECURE=true, and a firewall that"
              + " opens the port for copies only to these machines.");
    }
    boolean hasAddress =
        placement.joinsSeveralMachines()
            || placement.advertise().isPresent()
            || (joinsUnencrypted && facts().contains(StartupFact.PLAIN_HTTP))
            || (placement.isBeyondThisMachine() && placement.hasSingleAddress());
    String address = hasAddress ? placement.address() : null;
    return new NodeFlags(
        home,
        Objects.requireNonNullElse(host, hasAddress ? address : "127.0.0.1"),
        address,
        variable(CERTIFICATE_VARIABLE).isPresent());
  }

  /** Refuses at the start what the workers would refuse once they are asked to keep copies. */
  private void requireAuthorityForCopies() {
    int machines = placement.join().map(list -> list.masters().size()).orElse(0);
    boolean keepsCopies =
        variable(Serve.REPLICAS_VARIABLE).map(count -> !count.equals("1")).orElse(machines >= 3);
    if (machines > 0
        && keepsCopies
        && !home.hasCertificate()
        && variable(CERTIFICATE_VARIABLE).isPresent()
        && variable("KITTEN_TLS_CA").isEmpty()) {
      throw KittenException.invalid(
          "Servers with three copies identify each other by certificate, and anybody can get one"
              + " that Java trusts. Add --tls-ca with an authority of your own, or --replicas 1 if"
              + " the store keeps one copy.");
    }
  }

  private void provideSecret() throws IOException {
    if (!home.hasOwnSecretFile()) {
      if (!Files.exists(home.secret())) {
        throw KittenException.invalid(SECRET_FILE_VARIABLE + " names no file: " + home.secret());
      }
      Protection.requireTokens(home);
    } else if (variable(SECRET_VARIABLE).isPresent() && maySecretChange()) {
      Protection.saveSecret(home, NodeProtection.givenSecret(environment).orElseThrow());
    } else if (!Files.exists(home.secret())) {
      generateSecret();
    }
    String used = read(home.secret());
    if (variable(SECRET_VARIABLE).filter(given -> !given.equals(used)).isPresent()) {
      throw secondSecret(SECRET_VARIABLE);
    }
    if (variable(SECRET_FILE_VARIABLE)
        .filter(file -> !read(Path.of(file)).equals(used))
        .isPresent()) {
      throw secondSecret(SECRET_FILE_VARIABLE);
    }
  }

  /** Neither secret may win: the earlier one may have leaked, and the later one may be mistyped. */
  private KittenException secondSecret(String variable) {
    return KittenException.invalid(
        "%s differs from the secret in %s, so nothing was started. Give that secret, or replace it by writing the new one to that file on every disk."
            .formatted(variable, home.secret()));
  }

  /**
   * Whether the given secret may be stored: if none is stored yet, or if this machine has not yet
   * joined the cluster of {@code --join}, so that a mistyped secret can be corrected.
   */
  private boolean maySecretChange() throws IOException {
    return !Files.exists(home.secret()) || (placement.join().isPresent() && !home.hasJoined());
  }

  private void generateSecret() throws IOException {
    if (Files.exists(home.tokensRequiredMarker())) {
      throw KittenException.invalid(
          "This store had a secret at an earlier start. Give it again with --cluster-secret-file,"
              + " or delete "
              + home.tokensRequiredMarker()
              + " to start without it.");
    }
    if (placement.join().isPresent()) {
      throw KittenException.invalid(
          "All machines need the same secret in "
              + SECRET_VARIABLE
              + ". For a new store, make one with: openssl rand -hex 32");
    }
    Set<StartupFact> facts = facts();
    if (facts.contains(StartupFact.IMAGE)
        && !facts.contains(StartupFact.ROOT_USER)
        && !isPlainHttp) {
      throw KittenException.invalid(
          "This store has no password. Set KITTEN_ROOT_USER and KITTEN_ROOT_PASSWORD, or"
              + " KITTEN_INSECURE=true to let anyone who reaches it read and change everything.");
    }
    Protection.addSecret(home);
  }

  /**
   * The secret in a file; empty text if the file cannot be read. A node that needs the file reports
   * the cause.
   */
  private static String read(Path secret) {
    try {
      return TextFile.readValue(secret);
    } catch (IOException e) {
      return "";
    }
  }

  private void warn(String sentence) {
    warnings.accept("Warning: " + sentence);
  }

  /** The allowed hosts and the S3 domains of buckets, as far as a certificate can name them. */
  private List<String> extraCertificateNames() {
    return Stream.concat(
            AllowedHosts.parse(variable(NodeProtection.ALLOWED_HOST_VARIABLE).orElse("")).stream(),
            splitVariable(NodeProtection.S3_DOMAIN_VARIABLE)
                .flatMap(domain -> Stream.of(domain, "*." + domain)))
        .filter(name -> name.matches("([*][.])?[A-Za-z0-9._:-]+"))
        .toList();
  }

  private Stream<String> splitVariable(String variable) {
    return Splitter.on(',').trimResults().splitToStream(variable(variable).orElse(""));
  }

  private Optional<String> variable(String name) {
    return EnvironmentDefaults.read(environment, name);
  }
}
