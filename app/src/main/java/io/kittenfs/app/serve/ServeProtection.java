package io.kittenfs.app.serve;

import com.google.common.base.Splitter;
import io.kittenfs.app.home.Home;
import io.kittenfs.app.home.NodeFlags;
import io.kittenfs.app.home.Protection;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.cli.S3Options;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.TextFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the secret and the certificates of {@code kittenfs serve}. */
final class ServeProtection {
  /** The secret of the cluster that this machine founds or joins. */
  static final String SECRET = "KITTEN_CLUSTER_SECRET";

  private static final String SECRET_FILE = "KITTEN_CLUSTER_SECRET_FILE";
  private static final String CERTIFICATE = "KITTEN_TLS_CERT";

  private final Map<String, String> environment;
  private final Placement placement;
  private final boolean isPlain;
  private final PrintWriter warnings;

  ServeProtection(
      Map<String, String> environment, Placement placement, boolean isPlain, PrintWriter warnings) {
    this.isPlain = isPlain;
    this.environment = environment;
    this.placement = placement;
    this.warnings = warnings;
  }

  /** The home in a directory. With a list of machines, a secret may stay in a file elsewhere. */
  Home home(Path directory) {
    return variable(SECRET_FILE)
        .filter(file -> placement.hasList())
        .map(file -> new Home(directory, Path.of(file)))
        .orElse(new Home(directory));
  }

  /** Whether the user has chosen the secret. */
  boolean isSecretGiven() {
    return variable(SECRET).or(() -> variable(SECRET_FILE)).isPresent();
  }

  /** Stores a given secret where one is needed. Otherwise warns, unless it is in use. */
  void useGivenSecret(Home home) throws IOException {
    Optional<String> given = variable(SECRET);
    if (given.isEmpty()
        || (Files.exists(home.secret())
            && TextFile.read(home.secret()).strip().equals(given.get()))) {
      return;
    }
    Optional<String> objection = objection(home);
    if (objection.isPresent()) {
      warnings.println("Warning: " + SECRET + " is ignored: " + objection.get());
    } else {
      Protection.keepSecret(home, given.get());
    }
  }

  private boolean needsSecretForRoot() {
    return variable(S3Options.ROOT_USER).isPresent() && variable(SECRET_FILE).isEmpty();
  }

  private Optional<String> objection(Home home) throws IOException {
    if (placement.hasList() && variable(SECRET_FILE).isPresent()) {
      return Optional.of(SECRET_FILE + " is set.");
    }
    boolean joins = placement.join().isPresent();
    // A mistyped secret can be corrected until the machine has joined.
    if (Files.exists(home.secret()) && (!joins || home.hasJoined())) {
      return Optional.of("it differs from " + home.secret() + ", which stays in use.");
    }
    if (joins || needsSecretForRoot()) {
      return Optional.empty();
    }
    return ownProtection()
        .map(name -> name + " is set. Name a secret with " + SECRET_FILE + " then.")
        .or(
            () ->
                placement.isBeyondThisMachine()
                    ? Optional.empty()
                    : Optional.of(
                        "only this machine reaches the store, and it needs no token. --host changes that."));
  }

  /**
   * The flags that all nodes of this process share. Creates what they need.
   *
   * @throws KittenException if machines that should found a cluster have no common secret
   */
  NodeFlags flags(Home home) throws IOException, GeneralSecurityException {
    String host = placement.host();
    boolean isOpen =
        placement.isBeyondThisMachine()
            || (host == null && placement.join().isPresent() && Files.exists(home.secret()));
    if (needsSecretForRoot()) {
      requireCommonSecret(home);
      Protection.addSecret(home);
    }
    if (!isOpen || ownProtection().isPresent()) {
      return withoutNewCertificate(home, placement.hasList());
    }
    requireCommonSecret(home);
    if (isPlain && !home.hasCertificate()) {
      if (placement.join().isPresent()) {
        warnings.println(
            "Warning: without TLS, three copies need KITTEN_INSECURE=true, and a firewall that opens the"
                + " Raft port only to these machines.");
      }
      Protection.addSecret(home);
      return withoutNewCertificate(home, placement.join().isPresent());
    }
    String address = placement.address();
    return NodeFlags.open(home, host == null ? address : host, address, furtherNames());
  }

  private NodeFlags withoutNewCertificate(Home home, boolean isInCluster) throws IOException {
    boolean hasAddress =
        isInCluster || (placement.isBeyondThisMachine() && placement.hasSingleAddress());
    String address = hasAddress ? placement.address() : null;
    return new NodeFlags(
        home,
        Objects.requireNonNullElse(placement.host(), hasAddress ? address : "127.0.0.1"),
        address,
        variable(CERTIFICATE).isPresent());
  }

  private void requireCommonSecret(Home home) {
    if (placement.join().isPresent() && !Files.exists(home.secret())) {
      throw KittenException.invalid(
          variable(SECRET_FILE).isPresent()
              ? SECRET_FILE + " names no file: " + home.secret()
              : "All machines need the same secret in "
                  + SECRET
                  + ". For a new cluster, make one with: openssl rand -hex 32");
    }
  }

  /** The allowed hosts and those of buckets, as far as a certificate can name them. */
  private List<String> furtherNames() {
    return Stream.concat(
            names("KITTEN_ALLOWED_HOST"),
            names("KITTEN_S3_DOMAIN").flatMap(domain -> Stream.of(domain, "*." + domain)))
        .filter(name -> name.matches("([*][.])?[A-Za-z0-9._:-]+"))
        .toList();
  }

  private Stream<String> names(String variable) {
    return Splitter.on(',').trimResults().splitToStream(variable(variable).orElse(""));
  }

  /** The variable with which the user configures the protection, if any. */
  private Optional<String> ownProtection() {
    return Stream.of("KITTEN_INSECURE", SECRET_FILE, CERTIFICATE)
        .filter(name -> !(name.equals(SECRET_FILE) && placement.hasList()))
        .filter(name -> variable(name).isPresent())
        .findFirst();
  }

  private Optional<String> variable(String name) {
    return EnvironmentDefaults.read(environment, name);
  }
}
