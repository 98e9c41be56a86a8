package io.kittenfs.access.http;

import io.kittenfs.access.Account;
import io.kittenfs.access.Credential;
import io.kittenfs.access.Person;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Supplies the stored tokens that are valid under this node's settings for single sign-on. Accounts
 * from any other identity provider are left out, so their sessions and keys are refused. If a
 * person's groups no longer map to all of the person's stored policies, the person has no policies
 * until the next login; the acting master then stores that these rights have ended. Does not block.
 * Thread-safe.
 */
public final class AdmittedTokens implements Supplier<List<Credential>> {
  private final Supplier<List<Credential>> storedTokens;
  private final Optional<OpenIdSettings> provider;
  private volatile CachedTokenLists cachedLists = new CachedTokenLists(List.of(), List.of());

  private record CachedTokenLists(List<Credential> stored, List<Credential> admitted) {}

  /** Filters the tokens from {@code storedTokens}, which must supply an immutable list. */
  public AdmittedTokens(
      Supplier<List<Credential>> storedTokens, Optional<OpenIdSettings> provider) {
    this.storedTokens = storedTokens;
    this.provider = provider;
  }

  /** Returns the same list until the stored one is replaced. */
  @Override
  @SuppressWarnings("ReferenceEquality") // Comparing the content of the lists would take long.
  public List<Credential> get() {
    List<Credential> now = storedTokens.get();
    CachedTokenLists known = cachedLists;
    if (known.stored() != now) {
      known =
          new CachedTokenLists(
              now, now.stream().flatMap(token -> admitted(token).stream()).toList());
      cachedLists = known;
    }
    return known.admitted();
  }

  /** Whether a token is admitted unchanged. */
  public boolean admitsUnchanged(Credential token) {
    return admitted(token).filter(token::equals).isPresent();
  }

  private Optional<Credential> admitted(Credential token) {
    Account account = token.account();
    if (!token.is(Credential.Kind.PERSON)) {
      return Optional.of(token);
    }
    Person person = account.person();
    return provider
        .filter(settings -> settings.id().equals(person.provider()))
        .map(settings ->
            settings.claim().equals(person.claim())
                    && settings.policiesOf(person.groups()).containsAll(account.policies())
                ? token
                : token.with(account.withPolicies(List.of())));
  }
}
