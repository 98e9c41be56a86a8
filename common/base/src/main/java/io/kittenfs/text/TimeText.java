package io.kittenfs.text;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The reader of times: {@code yesterday}, {@code Tuesday 14:00}, {@code 2026-12-30 14:00}, {@code
 * 2d ago}, or RFC 3339. A day alone means its start, and a weekday the latest one.
 *
 * @param now the present time; its zone applies to a text that names no zone
 */
public record TimeText(ZonedDateTime now) {
  /** Examples of valid times, for messages. */
  public static final String EXAMPLES = "yesterday, Tuesday, '2026-12-30 14:00' or '2d ago'";

  private static final int MAX_LENGTH = 64;
  private static final Pattern DAY_AND_TIME_PATTERN =
      Pattern.compile(
          "(?:(.+?)(?:,? (?:at )?|(?<=[0-9])t))?([0-9]{1,2}(?::[0-9:.]+)? ?[ap]m|[0-9]{1,2}:[0-9:.]+) ?(z|utc|[+-][0-9:]{2,5})?");
  private static final DateTimeFormatter DAY =
      format("[EEEE ][uuuu-M-d][d MMMM uuuu][d MMM uuuu][MMMM d[,] uuuu][MMM d[,] uuuu]");
  private static final DateTimeFormatter TWELVE_HOUR_FORMAT = format("h[:mm[:ss]][ ]a");
  private static final DateTimeFormatter FULL_FORMAT = format("EEEE uuuu-MM-dd HH:mm:ss xxx");

  private static DateTimeFormatter format(String pattern) {
    return new DateTimeFormatterBuilder()
        .parseCaseInsensitive()
        .appendPattern(pattern)
        .toFormatter(Locale.US)
        .withResolverStyle(ResolverStyle.STRICT);
  }

  /**
   * Parses a duration such as {@code 2d ago}. A plain number is seconds, and {@code last week} is
   * one week ago.
   */
  public static Optional<Duration> parseTimeAgo(String text) {
    String span =
        text.strip()
            .replaceFirst("(?i)^last\\s+(hour|day|week|year)$", "1 $1")
            .replaceFirst("(?i)\\s+ago$", "");
    return DurationText.parse(span.matches("[0-9]+") ? span + "s" : span);
  }

  /** Parses a time. Throws INVALID_REQUEST if the text is not a time, or is ambiguous. */
  public Instant parse(String text) {
    try {
      return parseTimeAgo(text).map(now.toInstant()::minus).orElseGet(() -> parseAbsolute(text));
    } catch (DateTimeException e) {
      throw new KittenException(
          ErrorCode.INVALID_REQUEST,
          "'" + text + "' is not a time such as " + EXAMPLES + DurationText.adviceOnMonths(text),
          e);
    }
  }

  private Instant parseAbsolute(String text) {
    try {
      return Instant.parse(text);
    } catch (DateTimeException e) {
      if (text.length() > MAX_LENGTH) {
        throw e;
      }
      return parseInWords(
          CharMatcher.whitespace().trimAndCollapseFrom(Ascii.toLowerCase(text), ' '));
    }
  }

  private Instant parseInWords(String text) {
    Matcher parts = DAY_AND_TIME_PATTERN.matcher(text);
    if (!parts.matches()) {
      return text.equals("now")
          ? now.toInstant()
          : requireNotFuture(text, day(text).atStartOfDay(now.getZone()).toInstant());
    }
    String clock = parts.group(2);
    LocalDateTime time =
        day(Objects.requireNonNullElse(parts.group(1), "today"))
            .atTime(
                clock.endsWith("m")
                    ? LocalTime.parse(clock, TWELVE_HOUR_FORMAT)
                    : LocalTime.parse(clock.charAt(1) == ':' ? "0" + clock : clock));
    List<ZoneOffset> offsets =
        (parts.group(3) == null ? now.getZone() : ZoneId.of(Ascii.toUpperCase(parts.group(3))))
            .getRules()
            .getValidOffsets(time);
    if (offsets.size() != 1) {
      throw KittenException.invalid(
          "The clocks were changed at '"
              + text
              + "'. Add its offset, as in '2026-10-25 02:30 +02:00'");
    }
    return requireNotFuture(text, time.toInstant(offsets.get(0)));
  }

  /** Refuses a time in the future, because the user must have meant another day. */
  private Instant requireNotFuture(String text, Instant time) {
    if (time.isAfter(now.toInstant())) {
      throw KittenException.invalid(
          "'" + text + "' would be " + describe(time) + ", which is still to come");
    }
    return time;
  }

  private LocalDate day(String text) {
    LocalDate today = now.toLocalDate();
    for (DayOfWeek weekday : DayOfWeek.values()) {
      String name = Ascii.toLowerCase(weekday.name());
      if (text.matches("(last )?(" + name + "|" + name.substring(0, 3) + ")")) {
        return today.with(
            text.startsWith("last")
                ? TemporalAdjusters.previous(weekday)
                : TemporalAdjusters.previousOrSame(weekday));
      }
    }
    return switch (text) {
      case "today" -> today;
      case "yesterday" -> today.minusDays(1);
      default -> LocalDate.parse(text.replace("sept ", "sep "), DAY);
    };
  }

  /** Formats a time in an unambiguous form that {@link #parse} reads. */
  public String describe(Instant time) {
    return FULL_FORMAT.format(time.atZone(now.getZone()));
  }
}
