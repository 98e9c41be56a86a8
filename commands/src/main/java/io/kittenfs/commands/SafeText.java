package io.kittenfs.commands;

import com.google.common.base.CharMatcher;
import java.io.IOException;
import java.io.Writer;
import java.util.HexFormat;

/**
 * Replaces the characters with which a key or a server's message could control a terminal. Line
 * ends and tabs pass, so text within a line also needs {@link ClientCommand#printable}.
 */
final class SafeText extends Writer {
  /** Control characters, and those that reorder the text around them. */
  static final CharMatcher UNSAFE =
      CharMatcher.javaIsoControl()
          .or(CharMatcher.inRange((char) 0x2028, (char) 0x202e))
          .or(CharMatcher.inRange((char) 0x2066, (char) 0x2069));

  private final Writer out;

  SafeText(Writer out) {
    this.out = out;
  }

  /** Replaces each unsafe character with its JSON escape, so that JSON keeps its meaning. */
  @Override
  public void write(char[] text, int offset, int length) throws IOException {
    int start = offset;
    for (int i = offset; i < offset + length; i++) {
      if (UNSAFE.matches(text[i]) && "\n\r\t".indexOf(text[i]) < 0) {
        out.write(text, start, i - start);
        out.write("\\u" + HexFormat.of().toHexDigits(text[i]));
        start = i + 1;
      }
    }
    out.write(text, start, offset + length - start);
  }

  @Override
  public void flush() throws IOException {
    out.flush();
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
