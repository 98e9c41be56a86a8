package io.kittenfs.cli;

import static io.kittenfs.cli.NodeProtection.Fact.CERTIFICATE;
import static io.kittenfs.cli.NodeProtection.Fact.INSECURE;
import static io.kittenfs.cli.NodeProtection.Fact.INSECURE_WITHOUT_SECRET;
import static io.kittenfs.cli.NodeProtection.Fact.MACHINE_LIST;
import static io.kittenfs.cli.NodeProtection.Fact.NETWORK;
import static io.kittenfs.cli.NodeProtection.Fact.PLAIN_HTTP;
import static io.kittenfs.cli.NodeProtection.Fact.ROOT_USER;
import static io.kittenfs.cli.NodeProtection.Fact.SECRET;
import static io.kittenfs.cli.NodeProtection.Fact.SECRET_FILE;
import static io.kittenfs.cli.NodeProtection.Fact.SINGLE_NODE;
import static io.kittenfs.cli.NodeProtection.Fact.STORED_CERTIFICATE;
import static io.kittenfs.cli.NodeProtection.Fact.STORED_SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import io.kittenfs.cli.NodeProtection.Fact;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The rules of docs/security.md hold for every combination of facts. */
class NodeProtectionTest {
  private static void check(Predicate<Set<Fact>> when, Predicate<NodeProtection> then) {
    List<Set<Fact>> cases = Sets.powerSet(EnumSet.allOf(Fact.class)).stream().filter(when).toList();
    assertThat(cases).isNotEmpty();
    assertThat(cases.stream().filter(facts -> !then.test(NodeProtection.decide(facts))).findFirst())
        .isEmpty();
  }

  private static Predicate<Set<Fact>> any(Fact... wanted) {
    return facts -> !Collections.disjoint(facts, List.of(wanted));
  }

  private static Predicate<Set<Fact>> none(Fact... unwanted) {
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
    Predicate<Set<Fact>> serve = any(NETWORK).and(none(INSECURE, PLAIN_HTTP, SINGLE_NODE));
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
    Predicate<Set<Fact>> byHand =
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
