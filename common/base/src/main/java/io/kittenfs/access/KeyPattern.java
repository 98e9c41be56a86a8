package io.kittenfs.access;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.ImmutableIntArray;
import java.nio.charset.StandardCharsets;

/**
 * A pattern of a policy, for a key or a part of it. A star stands for any text, slashes included,
 * and a question mark for one byte. Immutable.
 *
 * @param symbols bytes of UTF-8, {@link #STAR_SYMBOL} and {@link #QUESTION_MARK_SYMBOL}
 */
public record KeyPattern(KeyPart part, ImmutableIntArray symbols) {
  /** The symbol of a star. */
  public static final int STAR_SYMBOL = -1;

  /** The symbol of a question mark. */
  public static final int QUESTION_MARK_SYMBOL = -2;

  /** The part of a key with which a pattern is compared. */
  public enum KeyPart {
    KEY,
    /** The name of the bucket, with its slash. */
    BUCKET,
    /** All that follows the bucket. */
    OBJECT
  }

  /** The text before the first wildcard. */
  public String literalPrefix() {
    return new String(
        Bytes.toArray(symbols.subArray(0, firstWildcard()).asList()), StandardCharsets.UTF_8);
  }

  private int firstWildcard() {
    int index = 0;
    while (index < symbols.length() && symbols.get(index) >= 0) {
      index++;
    }
    return index;
  }

  /** Whether it has no wildcard. */
  public boolean isExact() {
    return firstWildcard() == symbols.length();
  }

  /** Whether it has no wildcard but stars at its end. */
  public boolean isPrefix() {
    return !isExact()
        && symbols.subArray(firstWildcard(), symbols.length()).stream()
            .allMatch(it -> it == STAR_SYMBOL);
  }

  /**
   * Whether this pattern matches the key {@code keyOrPrefix} or, if {@code keyOrPrefix} is a
   * prefix, every key with that prefix.
   *
   * @param isWholeKey whether {@code keyOrPrefix} is complete, and not a prefix
   */
  public boolean covers(String keyOrPrefix, boolean isWholeKey) {
    return (part == KeyPart.KEY || keyOrPrefix.contains("/"))
        && (isWholeKey
            || part == KeyPart.BUCKET
            || (!symbols.isEmpty() && symbols.get(symbols.length() - 1) == STAR_SYMBOL))
        && matches(comparedPartOf(keyOrPrefix));
  }

  /** Whether it may match any key with this prefix. */
  boolean mayMatchKeysUnder(String keyPrefix) {
    if (part != KeyPart.KEY && !keyPrefix.contains("/")) {
      return true;
    }
    byte[] text = comparedPartOf(keyPrefix);
    if (part == KeyPart.BUCKET) {
      return matches(text);
    }
    for (int i = 0; i < text.length; i++) {
      if (i == symbols.length() || !(symbols.get(i) == STAR_SYMBOL || symbolMatches(i, text[i]))) {
        return false;
      } else if (symbols.get(i) == STAR_SYMBOL) {
        return true;
      }
    }
    return true;
  }

  private byte[] comparedPartOf(String keyOrPrefix) {
    int end = keyOrPrefix.indexOf('/') + 1;
    String text =
        switch (part) {
          case KEY -> keyOrPrefix;
          case BUCKET -> keyOrPrefix.substring(0, end);
          case OBJECT -> keyOrPrefix.substring(end);
        };
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private boolean symbolMatches(int index, byte keyByte) {
    return symbols.get(index) == QUESTION_MARK_SYMBOL
        || symbols.get(index) == Byte.toUnsignedInt(keyByte);
  }

  /**
   * Whether this pattern matches the whole text. After a mismatch, it backtracks only to the last
   * star, so no text can cause exponential running time.
   */
  private boolean matches(byte[] text) {
    int index = 0;
    int lastStar = -1;
    int endOfStar = 0;
    for (int position = 0; position < text.length; ) {
      if (index < symbols.length() && symbols.get(index) == STAR_SYMBOL) {
        lastStar = index++;
        endOfStar = position;
      } else if (index < symbols.length() && symbolMatches(index, text[position])) {
        index++;
        position++;
      } else if (lastStar >= 0) {
        index = lastStar + 1;
        position = ++endOfStar;
      } else {
        return false;
      }
    }
    while (index < symbols.length() && symbols.get(index) == STAR_SYMBOL) {
      index++;
    }
    return index == symbols.length();
  }
}
