package io.kittenfs.cli;

import static io.kittenfs.cli.NodeProtection.StartupFact.CERTIFICATE;
import static io.kittenfs.cli.NodeProtection.StartupFact.INSECURE;
import static io.kittenfs.cli.NodeProtection.StartupFact.INSECURE_WITHOUT_SECRET;
import static io.kittenfs.cli.NodeProtection.StartupFact.MACHINE_LIST;
import static io.kittenfs.cli.NodeProtection.StartupFact.NETWORK;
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
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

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
    check(any(NETWORK).and(none(INSECURE, INSECURE_WITHOUT_SECRET)), NodeProtection::hasTokens);
  }

  @Test
  void serveUsesTlsOnTheNetwork() {
    Predicate<Set<StartupFact>> serve = any(NETWORK).and(none(INSECURE, PLAIN_HTTP, SINGLE_NODE));
    check(serve.and(none(SECRET_FILE, INSECURE_WITHOUT_SECRET)), NodeProtection::hasTls);
    check(serve.and(any(SECRET)).and(none(SECRET_FILE, ROOT_USER)), NodeProtection::hasTls);
    check(serve.and(any(MACHINE_LIST)).and(any(SECRET, SECRET_FILE)), NodeProtection::hasTls);
  }

  @Test
  void aCertificateMeansTls() {
    check(any(CERTIFICATE, STORED_CERTIFICATE), NodeProtection::hasTls);
  }

  @Test
  void clientsOfPlainHttpKeepWorking() {
    Predicate<Set<StartupFact>> byHand =
        none(MACHINE_LIST)
            .and(any(SECRET_FILE).or(any(INSECURE_WITHOUT_SECRET).and(any(ROOT_USER))));
    check(
        none(CERTIFICATE, STORED_CERTIFICATE)
            .and(any(PLAIN_HTTP, INSECURE, SINGLE_NODE).or(none(NETWORK)).or(byHand)),
        protection -> !protection.hasTls());
  }

  @Test
  void withASecretOnlyTheUserCanTrustTheNetwork() {
    check(
        any(SECRET, SECRET_FILE, PLAIN_HTTP).and(none(INSECURE)),
        protection -> !protection.trustsNetwork());
  }

  @Test
  void withoutASecretLoopbackAndTheImagesStayOpen() {
    check(
        none(SECRET, SECRET_FILE, STORED_SECRET, ROOT_USER, PLAIN_HTTP)
            .and(none(NETWORK).or(any(INSECURE, INSECURE_WITHOUT_SECRET))),
        protection -> !protection.hasTokens());
  }
}
