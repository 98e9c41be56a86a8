package io.kittenfs.access.policy;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The refusal of a policy names the mistake that its author has made. */
class MistakesInPoliciesTest {
  private static final String POLICY =
      "{\"Statement\": [\r\n%s\r\n{\"Effect\": \"%s\", \"Action\": \"s3:*\", \"Resource\": \"*\"}]}";

  private static void assertInvalid(String document, String... words) {
    assertThatExceptionOfType(KittenException.class)
        .isThrownBy(() -> UserPolicy.check(document))
        .withMessageContainingAll(words)
        .withMessageNotContaining("Feature")
        .matches(e -> e.code() == ErrorCode.INVALID_REQUEST);
  }

  @ParameterizedTest
  @ValueSource(strings = {"// for Ann", "/* for Ann */", "# for Ann"})
  void aComment(String comment) {
    assertInvalid(POLICY.formatted(comment, "Allow"), "line 2", "no comments");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ALLOW", "allow", "deny", ""})
  void anEffectInOtherLetters(String effect) {
    assertInvalid(POLICY.formatted("", effect), "\"Allow\" or \"Deny\"", "capital", "statement 1");
  }
}
