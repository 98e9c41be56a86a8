package io.kittenfs.access;

import java.text.Normalizer;
import java.time.Instant;
import java.util.List;

/**
 * A user who has signed on through the OpenID provider. A person is stored as a token whose secret
 * nobody knows, and which is the parent of the person's sessions and keys. Immutable.
 *
 * @param provider a hash of the OpenID issuer and of the store's client id at that issuer
 * @param subject a hash of the provider's id for this person
 * @param claim the name of the claim in which the provider listed the groups
 * @param groups the person's groups that gave a policy
 * @param since when the provider issued this information, or when an admin removed the person, in
 *     seconds since 1970. The provider's earlier tokens are outdated
 */
public record Person(
    String provider, String subject, String claim, List<String> groups, long since) {
  /** The prefix of the token name of every person. Other names cannot have a colon. */
  public static final String TOKEN_NAME_PREFIX = "sso:";

  /** The token name for a person, whose name may be in any script. */
  public static String tokenName(String name) {
    return TOKEN_NAME_PREFIX
        + Credential.shortened(
            Normalizer.normalize(name, Normalizer.Form.NFC)
                .replaceAll("[^\\p{L}\\p{M}\\p{N}.@+-]", "_"));
  }

  /** Whether a token, which may be deleted, stands for this person. */
  public boolean owns(Credential token) {
    Person other = token.account().person();
    return other != null && other.provider.equals(provider) && other.subject.equals(subject);
  }

  /** What is remembered of a person whom an admin removes at this time. */
  public Person removedAt(Instant time) {
    return new Person(provider, subject, "", List.of(), Math.max(since, time.getEpochSecond()));
  }
}
