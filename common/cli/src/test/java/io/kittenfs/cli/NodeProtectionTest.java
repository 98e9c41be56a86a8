package io.kittenfs.cli;

import static io.kittenfs.cli.NodeProtection.StartupFact.CERTIFICATE;
import static io.kittenfs.cli.NodeProtection.StartupFact.IMAGE;
import static io.kittenfs.cli.NodeProtection.StartupFact.INSECURE;
import static io.kittenfs.cli.NodeProtection.StartupFact.MACHINE_LIST;
import static io.kittenfs.cli.NodeProtection.StartupFact.NETWORK;
import static io.kittenfs.cli.NodeProtection.StartupFact.OUTSIDE_NAME;
import static io.kittenfs.cli.NodeProtection.StartupFact.PLAIN_HTTP;
import static io.kittenfs.cli.NodeProtection.StartupFact.ROOT_USER;
import static io.kittenfs.cli.NodeProtection.StartupFact.SECRET;
import static io.kittenfs.cli.NodeProtection.StartupFact.SECRET_FILE;
import static io.kittenfs.cli.NodeProtection.StartupFact.SINGLE_NODE;
import static io.kittenfs.cli.NodeProtection.StartupFact.STORED_CERTIFICATE;
import static io.kittenfs.cli.NodeProtection.StartupFact.STORED_SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import io.kittenfs.cli.NodeProtection.StartupFact;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of docs/access.md hold for every combination of facts. */
class NodeProtectionTest {
  private static void check(Predicate<Set<StartupFact>> when, Predicate<NodeProtection> then) {
    List<Set<StartupFact>> cases =
        Sets.powerSet(EnumSet.allOf(StartupFact.class)).stream().filter(when).toList();
    assertThat(cases).isNotEmpty();
    assertThat(cases.stream().filter(facts -> !then.test(NodeProtection.decide(facts))).findFirst())
        .isEmpty();
  }

  private static Predicate<Set<StartupFact>> any(StartupFact... wanted) {
    return facts -> !Collections.disjoint(facts, List.of(wanted));
  }

  private static Predicate<Set<StartupFact>> none(StartupFact... unwanted) {
    return any(unwanted).negate();
  }

  @Test
  void aSecretGivenInAnyWayMeansTokens() {
    check(
        any(SECRET, SECRET_FILE, STORED_SECRET, ROOT_USER, PLAIN_HTTP), NodeProtection::hasTokens);
  }

  @Test
  void theNetworkNeedsTokensUnlessItIsTrusted() {
    check(any(NETWORK, OUTSIDE_NAME).and(none(INSECURE)), NodeProtection::hasTokens);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          files.example.org               | true
          https://Files.Example.org:8443/ | true
          *                               | true
          *localhost                      | true
          localhost.example.org           | true
          localhost,nas                   | true
          192.0.2.1                       | true
          LOCALHOST.                      | false
          *.localhost, s3.localhost:3000  | false
          127.0.0.2 http://[::1]:3000     | false
          '# files.example.org'           | false
          """)
  void onlyNamesOfLoopbackLeaveAStoreOpen(String names, boolean hasTokens) {
    for (String variable : List.of("KITTEN_ALLOWED_HOST", "KITTEN_S3_DOMAIN")) {
      Set<StartupFact> facts = NodeProtection.factsOf(Map.of(variable, names));
      assertThat(NodeProtection.decide(facts).hasTokens()).as(variable).isEqualTo(hasTokens);
    }
  }

  @Test
  void serveUsesTlsOnTheNetwork() {
    Predicate<Set<StartupFact>> serve = any(NETWORK).and(none(INSECURE, PLAIN_HTTP, SINGLE_NODE));
    check(serve.and(none(IMAGE)), NodeProtection::hasTls);
    check(serve.and(any(SECRET, SECRET_FILE)).and(none(ROOT_USER)), NodeProtection::hasTls);
    check(serve.and(any(MACHINE_LIST)).and(any(SECRET, SECRET_FILE)), NodeProtection::hasTls);
  }

  @Test
  void aCertificateMeansTls() {
    check(any(CERTIFICATE, STORED_CERTIFICATE), NodeProtection::hasTls);
  }

  @Test
  void clientsOfPlainHttpKeepWorking() {
    Predicate<Set<StartupFact>> container =
        any(IMAGE).and(none(MACHINE_LIST)).and(any(ROOT_USER).or(none(SECRET, SECRET_FILE)));
    check(
        none(CERTIFICATE, STORED_CERTIFICATE)
            .and(any(PLAIN_HTTP, INSECURE, SINGLE_NODE).or(none(NETWORK)).or(container)),
        protection -> !protection.hasTls());
  }

  @Test
  void onlyTheUserCanTrustTheNetwork() {
    check(none(INSECURE), protection -> !protection.trustsNetwork());
  }

  @Test
  void withoutASecretLoopbackAndTrustedNetworksStayOpen() {
    check(
        none(SECRET, SECRET_FILE, STORED_SECRET, ROOT_USER, PLAIN_HTTP)
            .and(none(NETWORK, OUTSIDE_NAME).or(any(INSECURE))),
        protection -> !protection.hasTokens());
  }
}
