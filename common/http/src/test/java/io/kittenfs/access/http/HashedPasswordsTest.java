package io.kittenfs.access.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kittenfs.access.ChosenKeys;
import io.kittenfs.access.PasswordHash;
import io.kittenfs.access.http.HashedPasswords.UncheckedPasswordException;
import io.kittenfs.http.Bulkhead;
import io.kittenfs.tasks.VirtualScheduler;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HashedPasswordsTest {
  private static final String PASSWORD = "a-password";

  private final HashedPasswords passwords =
      new HashedPasswords(Bulkhead.forLogins(new VirtualScheduler()));

  @Test
  void requestsThatArriveTogetherShareOneHash() {
    PasswordHash hash = ChosenKeys.forLogin("ann", PASSWORD, new Random(1)).login();
    // Computing a hash with no rounds throws, so the second request must use the first result.
    PasswordHash withoutRounds = new PasswordHash(0, hash.salt(), hash.hash());
    UncheckedPasswordException first = arrive(hash);
    UncheckedPasswordException second = arrive(withoutRounds);

    first.checkPassword();
    second.checkPassword();

    assertThat(passwords.matches(hash, PASSWORD)).isTrue();
  }

  private UncheckedPasswordException arrive(PasswordHash hash) {
    return assertThrows(UncheckedPasswordException.class, () -> passwords.matches(hash, PASSWORD));
  }
}
