package io.kittenfs.files;

import io.kittenfs.error.KittenException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import okhttp3.ResponseBody;
import okio.Okio;

/**
 * Reads short text files that were saved with any editor. They are UTF-8, unless a byte order mark
 * says UTF-16, which Windows PowerShell writes. The mark is no part of the text. OkHttp's {@link
 * ResponseBody} decodes by these rules.
 */
public final class TextFile {
  private static final char UNDECODABLE = '\ufffd';

  private TextFile() {}

  /**
   * The text of a file in which every character matters, such as settings.
   *
   * @throws KittenException INVALID_REQUEST if the file has another encoding
   */
  public static String read(Path file) throws IOException {
    return requireDecoded(readLeniently(file), file.toString());
  }

  /**
   * The one value in a file, such as a password. The spaces and line ends around it are no part of
   * it.
   *
   * @throws KittenException INVALID_REQUEST if the file has another encoding
   */
  public static String readValue(Path file) throws IOException {
    return valueIn(readLeniently(file), file.toString());
  }

  /**
   * The {@linkplain #readValue(Path) value} in the first line of a stream, which stays open; empty
   * if it has no line. Does not wait for the end of the stream.
   *
   * @param name the subject of the error message
   * @throws KittenException INVALID_REQUEST if the line has another encoding
   */
  public static Optional<String> readValue(InputStream in, String name) throws IOException {
    Reader text = ResponseBody.create(Okio.buffer(Okio.source(in)), null, -1).charStream();
    return Optional.ofNullable(new BufferedReader(text).readLine())
        .map(line -> valueIn(line, name));
  }

  private static String valueIn(String text, String name) {
    return requireDecoded(text, name).strip();
  }

  private static String requireDecoded(String text, String name) {
    if (text.indexOf(UNDECODABLE) >= 0 || text.indexOf('\0') >= 0) {
      throw KittenException.invalid(name + " is not text in UTF-8. Save it in that encoding.");
    }
    return text;
  }

  /** The text of a file such as a log, with U+FFFD for each byte that cannot be decoded. */
  public static String readLeniently(Path file) throws IOException {
    return ResponseBody.create(Files.readAllBytes(file), null).string();
  }
}
