package io.kittenfs.app.client;

import io.kittenfs.model.DurationText;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The value of {@code --since} or {@code --at}: a time span before now, or a timestamp.
 *
 * @param text as nodes take it, which count a span by their own clock
 */
public record Since(String text) {
  public Instant time(InstantSource clock) {
    return time(clock.instant()).orElseThrow();
  }

  private Optional<Instant> time(Instant now) {
    try {
      return Optional.of(Instant.parse(text));
    } catch (DateTimeParseException e) {
      return DurationText.parse(text.matches("[0-9]+") ? text + "s" : text).map(now::minus);
    }
  }

  /** Refuses what is neither. */
  public static final class Converter implements ITypeConverter<Since> {
    @Override
    public Since convert(String text) {
      Since since = new Since(text);
      if (since.time(Instant.EPOCH).isEmpty()) {
        throw new TypeConversionException(
            "'" + text + "' is not a time such as 10m or 2026-03-01T12:00:00Z");
      }
      return since;
    }
  }
}
