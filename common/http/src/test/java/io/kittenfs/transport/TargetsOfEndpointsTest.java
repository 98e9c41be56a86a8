package io.kittenfs.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** The values of a call fill the path and the parameters of its endpoint. */
class TargetsOfEndpointsTest {
  private static String line(Endpoint.Call<?> call) {
    return call.method() + " " + call.target();
  }

  @Test
  void valuesAreEncodedInTheDeclaredOrder() {
    assertThat(line(Endpoints.QUARANTINE.with(65536, 7L, true)))
        .isEqualTo("POST /local/groups/65536/quarantine?checkpoint=7&keep=true");
    assertThat(line(Endpoints.USAGE.with("a&b", 5, OptionalInt.of(65536))))
        .isEqualTo("GET /local/usage?from=a%26b&limit=5&group=65536");
  }

  @Test
  void missingParametersAreNotSent() {
    assertThat(line(Endpoints.SCRUB.with(65536))).isEqualTo("POST /local/groups/65536/scrub");
    assertThat(line(Endpoints.GAPS.with("", OptionalInt.empty())))
        .isEqualTo("GET /local/gaps?prefix=");
  }

  @Test
  void aValueWithoutAParameterIsRefused() {
    assertThatIllegalArgumentException().isThrownBy(() -> Endpoints.ACTING.with(1));
  }
}
