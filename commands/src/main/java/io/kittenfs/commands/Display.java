package io.kittenfs.commands;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** Sizes and times, as the commands print them. */
public final class Display {
  private Display() {}

  /** Formats a number of bytes with a decimal unit, such as {@code 1.2 GB}. */
  public static String size(long bytes) {
    String[] units = {"B", "kB", "MB", "GB", "TB", "PB"};
    double number = bytes;
    int unit = 0;
    while (number >= 999.5 && unit < units.length - 1) {
      number /= 1000;
      unit++;
    }
    return String.format(
        Locale.ROOT, number < 9.95 && unit > 0 ? "%.1f %s" : "%.0f %s", number, units[unit]);
  }

  /** A time without fractions of a second. */
  public static String timeInSeconds(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /** A number with a noun whose plural ends in "s", such as "1 object" or "1,200 objects". */
  public static String count(long number, String noun) {
    return count(number, noun, noun + "s");
  }

  /** A number with the words that agree with it, such as "1 object is" or "2 objects are". */
  public static String count(long number, String singular, String plural) {
    return String.format(Locale.ROOT, "%,d %s", number, number == 1 ? singular : plural);
  }
}
