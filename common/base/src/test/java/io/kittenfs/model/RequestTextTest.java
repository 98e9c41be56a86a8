package io.kittenfs.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableMap;
import io.kittenfs.model.history.GivenTimes;
import io.kittenfs.model.history.GivenVersion;
import io.kittenfs.model.history.Removal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Stores remember digests of these texts, which are those of 1.3.0. */
class RequestTextTest {
  private static final Instant TIME = Instant.parse("2026-03-01T12:00:00.250Z");

  @Test
  void conditions() {
    assertThat(
            RequestText.of(
                List.of(
                    new Precondition.None(),
                    new Precondition.Absent(),
                    new Precondition.Present(),
                    new Precondition.Matches(List.of("\"a\"", "\"b\"")))))
        .isEqualTo("[None[], Absent[], Present[], Matches[etags=[\"a\", \"b\"]]]");
  }

  @Test
  void plainValues() {
    assertThat(
            RequestText.of(
                List.of(
                    "touch",
                    false,
                    Optional.of(Duration.ofSeconds(90)),
                    Optional.empty(),
                    new VersionId(255),
                    ImmutableMap.of("b", "1", "a", "2"),
                    List.of(Map.entry("c", "3")))))
        .isEqualTo(
            "[touch, false, Optional[PT1M30S], Optional.empty, 00000000000000ff, {b=1, a=2}, [c=3]]");
  }

  @Test
  void givenTimes() {
    GivenVersion version =
        new GivenVersion(new VersionId(255), GivenVersion.Kind.HELD, true, Optional.of(TIME));
    assertThat(GivenTimes.NONE.requestText()).isEmpty();
    assertThat(new GivenTimes(Optional.of(TIME), Optional.empty()).with(version).requestText())
        .isEqualTo(
            "GivenTimes[modified=Optional[2026-03-01T12:00:00.250Z], expires=Optional.empty]"
                + "GivenVersion[id=00000000000000ff, kind=HELD, isNull=true,"
                + " ended=Optional[2026-03-01T12:00:00.250Z]]");
  }

  @Test
  void aTypeWithoutASpellingIsRefused() {
    assertThatThrownBy(() -> RequestText.of(List.of(Removal.FOREVER)))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
