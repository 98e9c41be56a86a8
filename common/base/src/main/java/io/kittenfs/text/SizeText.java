package io.kittenfs.text;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The reader of sizes: plain bytes, {@code 10g}, {@code 1.5TB}, {@code 1,5G} or {@code 2GiB}. Only
 * units with an i are powers of 1,024.
 */
public final class SizeText {
  /** Examples of valid sizes, for messages. */
  public static final String EXAMPLES = "1048576, 10g, 1.5TB or 2GiB";

  private static final String UNIT_PREFIX_LETTERS = "kmgtp";

  /** Allows at most two digits after the separator, because three could be meant as thousands. */
  private static final Pattern SIZE =
      Pattern.compile(
          "([0-9]{1,18})([.,][0-9]{1,2})?\\s*(?:(["
              + UNIT_PREFIX_LETTERS
              + "])(i?))?(?:b|bytes?)?");

  private SizeText() {}

  /** Parses a size; empty when the text is not one. */
  public static Optional<Long> parse(String text) {
    Matcher size = SIZE.matcher(Ascii.toLowerCase(text.strip()));
    if (!size.matches() || (size.group(2) != null && size.group(3) == null)) {
      return Optional.empty();
    }
    BigDecimal unit =
        size.group(3) == null
            ? BigDecimal.ONE
            : BigDecimal.valueOf(size.group(4).isEmpty() ? 1_000 : 1_024)
                .pow(UNIT_PREFIX_LETTERS.indexOf(size.group(3)) + 1);
    return Optional.of(
            new BigDecimal(size.group(1) + Strings.nullToEmpty(size.group(2)).replace(',', '.'))
                .multiply(unit)
                .toBigInteger())
        .filter(bytes -> bytes.bitLength() < Long.SIZE)
        .map(BigInteger::longValue);
  }

  /**
   * Why a text is refused as a quota: it is a small number whose unit was most likely forgotten.
   */
  public static Optional<String> missingUnitOfQuota(String text) {
    return Optional.of(text.strip())
        .filter(number -> number.matches("0*[1-9][0-9]{0,3}"))
        .map("'%1$s' needs a unit, such as %1$sGB; for bytes, write %1$sB"::formatted);
  }

  /** The exact number of bytes. */
  public static String describe(long bytes) {
    return String.format(Locale.ROOT, "%,d bytes", bytes);
  }

  /**
   * A note for the user with the number of bytes that a size was understood as. Empty if the text
   * is invalid, or is a whole number with no unit or a full one such as GB.
   */
  public static Optional<String> interpretationNote(String text) {
    return parse(text)
        .filter(any -> !text.strip().matches("(?i)[0-9]+\\s*([a-z]*b)?"))
        .map(bytes -> text + " is " + describe(bytes) + ".");
  }
}
