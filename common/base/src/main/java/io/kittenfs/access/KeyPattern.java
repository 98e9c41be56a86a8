package io.kittenfs.access;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.ImmutableIntArray;
import java.nio.charset.StandardCharsets;

/**
 * A pattern of a policy, for a key or a part of it. A star stands for any text, slashes included,
 * and a question mark for one byte. Immutable.
 *
 * @param symbols bytes of UTF-8, {@link #ANY} and {@link #ONE}
 */
public record KeyPattern(Part part, ImmutableIntArray symbols) {
  /** The symbol of a star. */
  public static final int ANY = -1;

  /** The symbol of a question mark. */
  public static final int ONE = -2;

  /** The part of a key with which a pattern is compared. */
  public enum Part {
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
        && symbols.subArray(firstWildcard(), symbols.length()).stream().allMatch(it -> it == ANY);
  }

  /**
   * Whether this pattern matches the key {@code start} or, if {@code start} is a prefix, every key
   * with that prefix.
   *
   * @param isOne whether {@code start} is complete, and not a prefix
   */
  public boolean covers(String start, boolean isOne) {
    return (part == Part.KEY || start.contains("/"))
        && (isOne
            || part == Part.BUCKET
            || (!symbols.isEmpty() && symbols.get(symbols.length() - 1) == ANY))
        && matches(partOf(start));
  }

  /** Whether it may match any key with this prefix. */
  boolean touches(String start) {
    if (part != Part.KEY && !start.contains("/")) {
      return true;
    }
    byte[] text = partOf(start);
    if (part == Part.BUCKET) {
      return matches(text);
    }
    for (int i = 0; i < text.length; i++) {
      if (i == symbols.length() || !(symbols.get(i) == ANY || symbolMatches(i, text[i]))) {
        return false;
      } else if (symbols.get(i) == ANY) {
        return true;
      }
    }
    return true;
  }

  private byte[] partOf(String start) {
    int end = start.indexOf('/') + 1;
    String text =
        switch (part) {
          case KEY -> start;
          case BUCKET -> start.substring(0, end);
          case OBJECT -> start.substring(end);
        };
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private boolean symbolMatches(int index, byte next) {
    return symbols.get(index) == ONE || symbols.get(index) == Byte.toUnsignedInt(next);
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
      if (index < symbols.length() && symbols.get(index) == ANY) {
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
    while (index < symbols.length() && symbols.get(index) == ANY) {
      index++;
    }
    return index == symbols.length();
  }
}
