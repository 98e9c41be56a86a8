package io.kittenfs.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kittenfs.access.Account;
import io.kittenfs.access.ChosenKeys;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Credential.Kind;
import io.kittenfs.access.LastSignOn;
import io.kittenfs.access.Person;
import io.kittenfs.access.Session;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Credentials stay the same when a node of 1.3.0 stores them and sends them back. */
class OldCredentialsTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00.123Z");

  /** What a user may write into a note. Most look like the notes of 1.3.0. */
  private static final List<String> TEXTS =
      List.of("", "true", "subject", "link", "jwt:sub", "a\", \"subject\": \"b", "ünï");

  private final Random random = new Random(1);

  @Test
  void nothingIsLostOrGained() throws IOException {
    Set<Kind> seen = EnumSet.noneOf(Kind.class);
    for (int i = 0; i < 2_000; i++) {
      Credential credential = changed(created());
      seen.add(credential.kind());
      ObjectNode json = WireJson.read(WireJson.write(credential), ObjectNode.class);

      assertThat(read(json)).isEqualTo(credential);
      assertThat(read(asRelease130SendsIt(json))).isEqualTo(credential);
    }
    assertThat(seen).containsExactly(Kind.values());
  }

  @Test
  void theNotesOfAPersonBecomeFields() throws IOException {
    String stored =
        """
        {"id": "0123456789ab", "name": "sso:ann", "sha256": "01", "rights": [],
         "created_at": "2026-01-01T00:00:00Z",
         "account": {"revision": 5, "flags": ["disabled"], "notes": {
           "provider": "p", "subject": "s", "claim": "groups", "groups": "a\\nb", "since": "7",
           "jwt:sub": "1", "unverifiedEmail": "true"}}}
        """;

    Credential ann = WireJson.read(stored.getBytes(StandardCharsets.UTF_8), Credential.class);

    assertThat(ann.kind()).isEqualTo(Kind.PERSON);
    assertThat(ann.account())
        .isEqualTo(
            Account.NONE
                .with()
                .revision(5)
                .flags(Set.of(Account.Flag.DISABLED))
                .suspensions(1)
                .person(new Person("p", "s", "groups", List.of("a", "b"), 7))
                .claims(Map.of("jwt:sub", "1"))
                .hasUnverifiedEmail(true)
                .build());
  }

  private static Credential read(JsonNode json) throws IOException {
    return WireJson.read(WireJson.write(json), Credential.class);
  }

  /** Keeps only the members that the records of 1.3.0 have. */
  private static JsonNode asRelease130SendsIt(ObjectNode json) {
    json.withObjectProperty("account")
        .retain("revision", "parent", "grants", "policies", "policy", "flags", "notes", "groups");
    return json.retain(
        "id",
        "name",
        "sha256",
        "rights",
        "prefixes",
        "created_at",
        "expires_at",
        "keys",
        "account");
  }

  private Credential created() {
    ChosenKeys keys = new ChosenKeys("ann", "password");
    Credential token = Credential.withoutRights("ci", NOW, random);
    return switch (random.nextInt(8)) {
      case 0 -> token;
      case 1 -> token.asKeyOf("0123456789ab");
      case 2 -> Credential.ofUser(keys, NOW, random);
      case 3 -> Credential.ofUser(keys, NOW, random).asKeyOf("0123456789ab");
      case 4 -> Credential.ofRoot(keys);
      case 5 ->
          Credential.ofLink(
              Optional.of(token).filter(_ -> random.nextBoolean()), "GET", "a/b", NOW, NOW, random);
      case 6 ->
          token
              .forSession(
                  new Session.Keys(
                      Session.Kind.TOKEN,
                      Session.ACCESS_KEY_PREFIX + "1",
                      "secret",
                      "token",
                      false))
              .tombstoneOfSession(NOW);
      default -> person();
    };
  }

  private Credential person() {
    List<String> groups = List.of("staff", "ops").subList(0, random.nextInt(3));
    Credential person =
        Credential.ofPerson("sso:ann", new Person("p", "s", text(), groups, 7), NOW, random);
    Credential claimed =
        person.with(
            person
                .account()
                .withClaims(Map.of("jwt:sub", text()))
                .withHasUnverifiedEmail(random.nextBoolean()));
    return random.nextBoolean() ? new LastSignOn(NOW).addTo(claimed) : claimed;
  }

  private Credential changed(Credential credential) {
    if (credential.is(Kind.ROOT) || credential.wasDeleted()) {
      return credential;
    }
    Account account = credential.account();
    for (int changes = random.nextInt(4); changes > 0; changes--) {
      account = account.withStatus(random.nextBoolean(), random.nextBoolean());
    }
    if (random.nextBoolean()) {
      account = account.withNotes(Map.of("name", text(), "description", text(), "comment", text()));
    }
    return random.nextInt(5) == 0
        ? credential.with(account).tombstone(NOW)
        : credential.with(account);
  }

  private String text() {
    return TEXTS.get(random.nextInt(TEXTS.size()));
  }
}
