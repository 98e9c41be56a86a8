package io.kittenfs.files;

import com.google.common.base.Utf8;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads short text files that were saved with any editor. */
public final class TextFile {
  private static final String UTF_8_BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";

  private TextFile() {}

  /**
   * The text of a file, with each byte beyond ASCII as one character. Leaves out what Windows
   * editors add: a byte order mark, and the zero bytes of UTF-16.
   */
  public static String read(Path file) throws IOException {
    return decode(Files.readAllBytes(file));
  }

  /**
   * The text of a file, decoded as UTF-8 if it is valid UTF-8, and otherwise in the same way as by
   * {@link #read}.
   */
  public static String readUtf8(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    return Utf8.isWellFormed(bytes)
        ? new String(bytes, StandardCharsets.UTF_8).replaceFirst("^\ufeff", "")
        : decode(bytes);
  }

  private static String decode(byte[] bytes) {
    if (startsWith(bytes, 0xff, 0xfe) || startsWith(bytes, 0xfe, 0xff)) {
      return new String(bytes, StandardCharsets.UTF_16);
    }
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    return text.startsWith(UTF_8_BYTE_ORDER_MARK)
        ? text.substring(UTF_8_BYTE_ORDER_MARK.length())
        : text;
  }

  private static boolean startsWith(byte[] bytes, int firstByte, int secondByte) {
    return bytes.length > 1 && bytes[0] == (byte) firstByte && bytes[1] == (byte) secondByte;
  }
}
