package io.kittenfs.worker.registration;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A clock that goes back is believed only if it returns to where it was. */
class ClockLeadsTest {
  @ParameterizedTest
  @CsvSource({
    "9600 0, true",
    "14 28 9628 28, true",
    "2400 9600 0, true",
    "9600 9614 14, true",
    "1440 240, false",
    "48 46, false",
    "-1, false",
    "9600 0 -9600, false"
  })
  void afterTheseLeadsInHours(String hours, boolean isBelieved) {
    Optional<ClockLeads> leads = Optional.of(ClockLeads.INITIAL);
    for (String lead : Splitter.on(' ').split(hours)) {
      leads =
          leads.orElseThrow().withMeasuredLead(Duration.ofHours(Long.parseLong(lead)).toMillis());
    }
    assertThat(leads.isPresent()).isEqualTo(isBelieved);
  }

  @Test
  void aFarJumpOutlastsAllRestartsUntilItIsCorrected() {
    Duration jump = Duration.ofDays(400);
    ClockLeads leads = ClockLeads.INITIAL;
    for (int restarts = -10; restarts < 30; restarts++) {
      Duration step = restarts == 0 ? jump : Duration.ofHours(1);
      leads = leads.withMeasuredLead(leads.lastLeadMillis() + step.toMillis()).orElseThrow();
      assertThat(leads.implausibleForwardJump())
          .isEqualTo(restarts < 0 ? Optional.empty() : Optional.of(jump));
    }
    assertThat(
            leads
                .withMeasuredLead(leads.lastLeadMillis() - jump.toMillis())
                .orElseThrow()
                .implausibleForwardJump())
        .isEmpty();
  }
}
