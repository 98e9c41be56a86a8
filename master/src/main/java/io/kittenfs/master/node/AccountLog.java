package io.kittenfs.master.node;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import io.kittenfs.access.Account;
import io.kittenfs.access.Credential;
import io.kittenfs.http.LogText;
import io.kittenfs.http.RequestNotes;
import io.kittenfs.wire.WireJson;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes to the log of the acting master which accounts a change has created, changed or deleted.
 */
final class AccountLog {
  private static final Logger LOG = LoggerFactory.getLogger(AccountLog.class);

  private AccountLog() {}

  static void logTokenChanges(List<Credential> before, List<Credential> after) {
    Map<String, Credential> known = Maps.uniqueIndex(before, Credential::id);
    for (Credential token : after) {
      Credential old = known.get(token.id());
      if (token.wasDeleted()) {
        if (old != null && !old.wasDeleted()) {
          LOG.info("The token {} is deleted", nameOf(token));
        }
      } else if (!token.equals(old)) {
        LOG.info(
            "The token {} is {}: {}",
            nameOf(token),
            old == null ? "new" : "changed",
            LogText.inOneLine(describe(token, old)));
      }
    }
  }

  private static String nameOf(Credential token) {
    return new RequestNotes.Sender(token.id(), token.name()).author();
  }

  /** Describes a token without its secrets. The old token is null if the token is new. */
  private static String describe(Credential token, Credential old) {
    Account account = token.account();
    Map<String, Object> parts = new LinkedHashMap<>();
    parts.put("rights", Lists.transform(token.rights(), Credential.Right::wireName));
    parts.put("prefixes", token.prefixes());
    parts.put("grants", account.grants().isEmpty() ? null : WireJson.text(account.grants()));
    parts.put("policies", account.policies());
    parts.put("groups", account.groups());
    parts.put("parent", account.parent());
    parts.put("ends", token.expiresAt());
    parts.values().removeIf(value -> value == null || value.equals(List.of()));
    return Stream.concat(
            parts.entrySet().stream().map(part -> part.getKey() + " " + part.getValue()),
            Stream.of(
                account.policy() == null ? "" : "a policy of its own",
                old == null || old.sha256().equals(token.sha256()) ? "" : "a new secret",
                account.is(Account.Flag.DISABLED) ? "disabled" : "enabled"))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }
}
