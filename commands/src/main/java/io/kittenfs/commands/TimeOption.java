package io.kittenfs.commands;

import io.kittenfs.cli.ArgumentEcho;
import io.kittenfs.error.KittenException;
import io.kittenfs.text.DurationText;
import io.kittenfs.text.TimeText;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The value of {@code --since} or {@code --at}: a time span before now, or a timestamp.
 *
 * @param text the form that is sent to nodes, which measure a span by their own clock
 * @param understood the message that shows the user how the input was read
 */
public record TimeOption(String text, Optional<String> understood)
    implements ArgumentEcho.ExplainsInput {
  /**
   * Creates a time that comes from the program instead of the user, so no message needs to explain
   * how it was read.
   */
  public TimeOption(String text) {
    this(text, Optional.empty());
  }

  public Instant time(InstantSource clock) {
    return TimeText.parseTimeAgo(text)
        .map(clock.instant()::minus)
        .orElseGet(() -> Instant.parse(text));
  }

  @Override
  public Optional<String> remark(String typed) {
    return understood;
  }

  /** Reads a {@link TimeText}. */
  public record Converter(CommandContext context) implements ITypeConverter<TimeOption> {
    @Override
    public TimeOption convert(String typed) {
      TimeText reader = new TimeText(context.clock().instant().atZone(context.zone()));
      Instant time;
      try {
        time = reader.parse(typed);
      } catch (KittenException e) {
        throw new TypeConversionException(e.getMessage());
      }
      String text =
          TimeText.parseTimeAgo(typed)
              .filter(span -> span.toSeconds() < 1_000_000_000 && span.toMillisPart() == 0)
              .map(span -> span.toSeconds() + "s")
              .orElseGet(time::toString);
      boolean isPlain =
          typed.matches("[0-9]+|[0-9-]+T[0-9:.]+(Z|[+-][0-9:]+)")
              || (DurationText.parse(typed).isPresent()
                  && DurationText.interpretationNote(typed).isEmpty());
      return new TimeOption(
          text,
          Optional.of(typed + " is " + reader.describe(time) + ".")
              .filter(any -> !isPlain || context.isAtTerminal().getAsBoolean()));
    }
  }
}
