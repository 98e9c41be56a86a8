package io.kittenfs.cli;

import io.kittenfs.access.ClusterSecret;
import io.kittenfs.error.KittenException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.TypeConversionException;

/**
 * Whether a node has tokens and TLS. {@link #decide} is the only place that decides it; a node that
 * cannot get what was decided must not start.
 *
 * @param hasTokens whether clients need a token, for which the node needs a secret
 * @param hasTls whether the node accepts only TLS
 * @param issuesCertificate whether the node makes its own certificate from the secret
 * @param trustsNetwork whether replicated groups may run without TLS beyond loopback
 */
public record NodeProtection(
    boolean hasTokens, boolean hasTls, boolean issuesCertificate, boolean trustsNetwork) {
  /**
   * The variable with the cluster's secret. It has no flag, because other users of the machine can
   * see flags.
   */
  public static final String SECRET_VARIABLE = "KITTEN_CLUSTER_SECRET";

  public static final String SECRET_FILE_VARIABLE = "KITTEN_CLUSTER_SECRET_FILE";
  public static final String CERTIFICATE_VARIABLE = "KITTEN_TLS_CERT";
  public static final String INSECURE_VARIABLE = "KITTEN_INSECURE";

  /**
   * The value of {@link #INSECURE_VARIABLE} in the images: true unless a setting asks for a secret.
   */
  public static final String INSECURE_WITHOUT_SECRET_VALUE = "without-secret";

  /** A fact about a start, from its flags, its variables or its data directory. */
  public enum StartupFact {
    SECRET,
    SECRET_FILE,
    ROOT_USER,
    CERTIFICATE,
    PLAIN_HTTP,
    INSECURE,
    INSECURE_WITHOUT_SECRET,
    /** The directory has a secret, or an earlier start had one. */
    STORED_SECRET,
    STORED_CERTIFICATE,
    /** The address is meant for other machines. */
    NETWORK,
    /** {@code --join} names several machines. */
    MACHINE_LIST,
    /**
     * The process runs only one master or one worker. Such a process creates neither secrets nor
     * certificates.
     */
    SINGLE_NODE
  }

  /** The facts that follow from these variables. The caller may change the set. */
  public static Set<StartupFact> factsOf(Map<String, String> variables) {
    Set<StartupFact> facts = EnumSet.noneOf(StartupFact.class);
    Map.of(
            SECRET_VARIABLE,
            StartupFact.SECRET,
            SECRET_FILE_VARIABLE,
            StartupFact.SECRET_FILE,
            S3Options.ROOT_USER_VARIABLE,
            StartupFact.ROOT_USER,
            CERTIFICATE_VARIABLE,
            StartupFact.CERTIFICATE)
        .forEach(
            (name, fact) ->
                EnvironmentDefaults.read(variables, name).ifPresent(value -> facts.add(fact)));
    String insecure = EnvironmentDefaults.read(variables, INSECURE_VARIABLE).orElse("");
    if (insecure.equals(INSECURE_WITHOUT_SECRET_VALUE)) {
      facts.add(StartupFact.INSECURE_WITHOUT_SECRET);
    } else if (isInsecureOn(insecure)) {
      facts.add(StartupFact.INSECURE);
    }
    return facts;
  }

  private static boolean isInsecureOn(String variableValue) {
    try {
      return new Switch().convert(variableValue);
    } catch (TypeConversionException e) {
      throw KittenException.invalid(INSECURE_VARIABLE + ": " + e.getMessage() + ".");
    }
  }

  /**
   * The secret in {@link #SECRET_VARIABLE}, if there is one.
   *
   * @throws KittenException if it is no valid secret
   */
  public static Optional<String> givenSecret(Map<String, String> variables) {
    Optional<String> given = EnvironmentDefaults.read(variables, SECRET_VARIABLE);
    try {
      given.ifPresent(ClusterSecret::of);
    } catch (KittenException e) {
      throw KittenException.invalid(SECRET_VARIABLE + " cannot be used. " + e.getMessage());
    }
    return given;
  }

  /** Applies the rules of docs/access.md. */
  public static NodeProtection decide(Set<StartupFact> facts) {
    boolean asksForSecret =
        hasAny(facts, StartupFact.SECRET, StartupFact.SECRET_FILE, StartupFact.PLAIN_HTTP);
    boolean isImage = facts.contains(StartupFact.INSECURE_WITHOUT_SECRET);
    boolean trustsNetwork = facts.contains(StartupFact.INSECURE) || (isImage && !asksForSecret);
    boolean isExposed = facts.contains(StartupFact.NETWORK) && !trustsNetwork;
    // A node that was configured by hand, with a secret file or as an image with a root user,
    // issues no certificate: its clients use plain HTTP unless a certificate is given.
    boolean isSetUpByHand =
        !facts.contains(StartupFact.MACHINE_LIST)
            && (facts.contains(StartupFact.SECRET_FILE)
                || (isImage && facts.contains(StartupFact.ROOT_USER)));
    boolean issuesCertificate =
        isExposed
            && !isSetUpByHand
            && !hasAny(facts, StartupFact.CERTIFICATE, StartupFact.SINGLE_NODE)
            && (!facts.contains(StartupFact.PLAIN_HTTP)
                || facts.contains(StartupFact.STORED_CERTIFICATE));
    return new NodeProtection(
        asksForSecret
            || isExposed
            || hasAny(facts, StartupFact.ROOT_USER, StartupFact.STORED_SECRET),
        issuesCertificate || hasAny(facts, StartupFact.CERTIFICATE, StartupFact.STORED_CERTIFICATE),
        issuesCertificate,
        trustsNetwork);
  }

  private static boolean hasAny(Set<StartupFact> facts, StartupFact... wanted) {
    return Stream.of(wanted).anyMatch(facts::contains);
  }

  /** The first line that a start prints, for nodes that listen on this address. */
  public String describe(String host) throws UnknownHostException {
    boolean isLocal = InetAddress.getByName(host).isLoopbackAddress();
    return "Reachable from %s (%s), %s tokens, %s TLS%s."
        .formatted(
            isLocal ? "this machine only" : "other machines",
            host,
            hasTokens ? "with" : "without",
            hasTls ? "with" : "without",
            hasTokens || isLocal ? "" : ": anyone there can read and change everything");
  }
}
