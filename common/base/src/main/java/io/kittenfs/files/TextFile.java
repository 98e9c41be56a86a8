package io.kittenfs.files;

import io.kittenfs.error.KittenException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads short text files that were saved with any editor. They are UTF-8, unless a byte order mark
 * says UTF-16, which Windows PowerShell writes. The mark is no part of the text.
 */
public final class TextFile {
  private static final char UNDECODABLE = '\ufffd';

  private TextFile() {}

  /**
   * The text of a file in which every character matters, such as a password.
   *
   * @throws KittenException INVALID_REQUEST if the file has another encoding
   */
  public static String read(Path file) throws IOException {
    String text = readLeniently(file);
    if (text.indexOf(UNDECODABLE) >= 0 || text.indexOf('\0') >= 0) {
      throw KittenException.invalid(file + " is not text in UTF-8. Save it in that encoding.");
    }
    return text;
  }

  /** The text of a file such as a log, with U+FFFD for each byte that cannot be decoded. */
  public static String readLeniently(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    return startsWith(bytes, 0xff, 0xfe) || startsWith(bytes, 0xfe, 0xff)
        ? new String(bytes, StandardCharsets.UTF_16)
        : new String(bytes, StandardCharsets.UTF_8).replaceFirst("^\ufeff", "");
  }

  private static boolean startsWith(byte[] bytes, int firstByte, int secondByte) {
    return bytes.length > 1 && bytes[0] == (byte) firstByte && bytes[1] == (byte) secondByte;
  }
}
