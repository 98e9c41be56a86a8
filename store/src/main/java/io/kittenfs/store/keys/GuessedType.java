package io.kittenfs.store.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import com.google.common.io.Files;
import io.kittenfs.http.request.MediaTypes;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.http.MimeTypes;

/**
 * Guesses the content type of a value from the extension of its key and from its first bytes, which
 * pass through this stream. Used by one thread.
 */
final class GuessedType extends FilterOutputStream {
  private static final int SNIFFED_BYTES = 512;
  private static final String UTF_8 = "; charset=utf-8";

  /** Types of media that Jetty's table lacks, by extension. */
  private static final ImmutableMap<String, String> EXTRA_TYPES_BY_EXTENSION =
      ImmutableMap.of(
          "webm",
          "video/webm",
          "mkv",
          "video/x-matroska",
          "m4v",
          "video/mp4",
          "flac",
          "audio/flac",
          "m4a",
          "audio/mp4",
          "opus",
          "audio/ogg",
          "heic",
          "image/heic",
          "heif",
          "image/heif");

  private final ByteBuffer firstBytes = ByteBuffer.allocate(SNIFFED_BYTES);

  GuessedType(OutputStream value) {
    super(value);
  }

  @Override
  public void write(int each) throws IOException {
    out.write(each);
    if (firstBytes.hasRemaining()) {
      firstBytes.put((byte) each);
    }
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    out.write(bytes, offset, length);
    firstBytes.put(bytes, offset, Math.min(length, firstBytes.remaining()));
  }

  /** The content type of what was written, for a key or file name such as {@code notes/todo.md}. */
  String guessFor(String name) {
    String byName =
        EXTRA_TYPES_BY_EXTENSION.getOrDefault(
            Ascii.toLowerCase(Files.getFileExtension(name)),
            MimeTypes.DEFAULTS.getMimeByExtension(name));
    if (byName == null) {
      return firstBytes.position() > 0 && isText() ? MediaTypes.TEXT : MediaTypes.BYTES;
    }
    // Without a charset, browsers assume one by the language of their user.
    return byName.startsWith("text/") && byName.indexOf(';') < 0 && isText()
        ? byName + UTF_8
        : byName;
  }

  /** Whether the first bytes are UTF-8 text. */
  private boolean isText() {
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    CharBuffer text = CharBuffer.allocate(SNIFFED_BYTES);
    // More may follow, so an incomplete character at the end is no error.
    boolean isUtf8 = !decoder.decode(firstBytes.duplicate().flip(), text, false).isError();
    return isUtf8 && text.flip().chars().noneMatch(GuessedType::isBinary);
  }

  /** Whether this is a control character other than white space and ESC, which begins a colour. */
  private static boolean isBinary(int character) {
    return character < ' ' && "\t\n\f\r\u001b".indexOf(character) < 0;
  }
}
