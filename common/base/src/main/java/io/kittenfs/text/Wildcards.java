package io.kittenfs.text;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import java.util.List;

/** Patterns in which a star stands for any text, slashes included. */
public final class Wildcards {
  private Wildcards() {}

  /** Whether all of a text matches. Never backtracks, so no text makes it slow. */
  public static boolean match(String pattern, String text) {
    List<String> pieces = Splitter.on('*').splitToList(pattern);
    if (pieces.size() == 1 || !text.startsWith(pieces.get(0))) {
      return pattern.equals(text);
    }
    int position = 0;
    for (String piece : pieces.subList(0, pieces.size() - 1)) {
      int found = text.indexOf(piece, position);
      if (found < 0) {
        return false;
      }
      position = found + piece.length();
    }
    return text.substring(position).endsWith(Iterables.getLast(pieces));
  }
}
