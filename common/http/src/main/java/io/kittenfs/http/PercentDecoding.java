package io.kittenfs.http;

import static io.kittenfs.error.KittenException.invalid;

import com.google.common.base.CharMatcher;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Strict percent-decoding of parts of a request target (RFC 3986, section 2.1). A plus is a plus:
 * only {@code %20} is a space.
 */
public final class PercentDecoding {
  private PercentDecoding() {}

  /**
   * Decodes to text.
   *
   * @param raw the part as it is in the request target; what is not percent-encoded stands for its
   *     UTF-8 bytes
   * @param labelInError names the part in the message, such as "key"
   * @throws KittenException INVALID_REQUEST when a percent sign has no two hex digits after it, or
   *     when the bytes are not UTF-8
   */
  public static String decode(String raw, String labelInError) {
    try {
      if (CharMatcher.ascii().matchesAllOf(raw) && raw.indexOf('%') < 0) {
        return raw;
      }
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes(raw, labelInError)))
          .toString();
    } catch (CharacterCodingException e) {
      throw new KittenException(
          ErrorCode.INVALID_REQUEST,
          "The " + labelInError + " is not valid UTF-8. Percent-encode its UTF-8 bytes.",
          e);
    }
  }

  private static byte[] bytes(String raw, String labelInError) throws CharacterCodingException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(raw.length());
    int position = 0;
    while (position < raw.length()) {
      if (raw.charAt(position) == '%') {
        bytes.write(octet(raw, position, labelInError));
        position += 3;
      } else {
        int end = raw.indexOf('%', position);
        end = end < 0 ? raw.length() : end;
        String text = raw.substring(position, end);
        ByteBuffer encoded =
            CharMatcher.ascii().matchesAllOf(text)
                ? ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII))
                : StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
        bytes.write(encoded.array(), 0, encoded.limit());
        position = end;
      }
    }
    return bytes.toByteArray();
  }

  private static int octet(String raw, int position, String labelInError) {
    if (position + 2 < raw.length()
        && HexFormat.isHexDigit(raw.charAt(position + 1))
        && HexFormat.isHexDigit(raw.charAt(position + 2))) {
      return HexFormat.fromHexDigits(raw, position + 1, position + 3);
    }
    throw invalid(
        "The "
            + labelInError
            + " has a % without two hex digits after it. Write %25 for a percent sign.");
  }
}
