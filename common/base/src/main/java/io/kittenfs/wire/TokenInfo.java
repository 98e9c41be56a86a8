package io.kittenfs.wire;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kittenfs.access.Account;
import io.kittenfs.access.Credential;
import io.kittenfs.access.OwnRights;
import io.kittenfs.api.Token;
import java.util.List;

/**
 * A token as {@code /tokens} shows it.
 *
 * @param kind a token, a user or a person; null if the server does not report it
 * @param account null, and not written, for a token with only rights and prefixes
 * @param may all that the token may do, in phrases such as "read photos/"
 */
public record TokenInfo(
    @JsonUnwrapped Token token,
    Credential.Kind kind,
    @JsonInclude(JsonInclude.Include.NON_NULL) Account account,
    OwnRights ownRights,
    List<String> may) {
  /** The start of each phrase of {@link #may} that describes a Deny. */
  public static final String DENIED = "but not ";

  /** Takes an empty account as none. */
  public TokenInfo {
    account = Account.NONE.equals(account) ? null : account;
  }

  /** Whether it is a user. */
  public boolean belongsToUser() {
    return token.accessKey() != null && (account == null || account.parent() == null);
  }

  /** Whether this token represents a single sign-on user. */
  public boolean belongsToPerson() {
    return account != null && account.person() != null;
  }

  /** Whether a policy's Deny takes something from what the rights and prefixes show. */
  @JsonIgnore
  public boolean isLimitedByDeny() {
    return may != null && may.stream().anyMatch(phrase -> phrase.startsWith(DENIED));
  }

  /** Whether it has this flag. */
  public boolean is(Account.Flag flag) {
    return account != null && account.is(flag);
  }
}
