package io.kittenfs.access;

import com.google.common.collect.ImmutableMap;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The rule for the names of tokens and users, which appear in logs and serve as access keys. */
public final class TokenName {
  private static final Pattern VALID = Pattern.compile("[A-Za-z0-9._@-]{1,64}");

  /** Letters whose usual spelling in ASCII is not just the letter without its accent. */
  private static final ImmutableMap<String, String> SPELLINGS =
      ImmutableMap.of("ä", "ae", "ö", "oe", "ü", "ue", "ß", "ss", "æ", "ae", "ø", "oe", "ł", "l");

  private TokenName() {}

  /** Why a name is refused, with a similar name that works; empty if it is valid. */
  public static Optional<String> whyInvalid(String name) {
    return VALID.matcher(name).matches()
        ? Optional.empty()
        : Optional.of(
            "A name has up to 64 of the letters a to z, digits, dots, @, - and _. Try "
                + similarTo(name)
                + ".");
  }

  private static String similarTo(String name) {
    String text = Normalizer.normalize(name.strip(), Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
    for (Map.Entry<String, String> spelling : SPELLINGS.entrySet()) {
      text = text.replace(spelling.getKey(), spelling.getValue());
    }
    text =
        Normalizer.normalize(text, Normalizer.Form.NFD)
            .replaceAll("\\p{M}", "")
            .replaceAll("[^a-z0-9._@]+", "-")
            .replaceAll("^-|-$", "");
    return text.length() < 3 ? "ann" : Credential.shortened(text);
  }
}
