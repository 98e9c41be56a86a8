package io.kittenfs.http;

import com.google.common.base.CharMatcher;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.apache.commons.codec.DecoderException;
import org.apache.commons.codec.net.PercentCodec;

/**
 * Strict percent-decoding of parts of a request target (RFC 3986, section 2.1). A plus is a plus:
 * only {@code %20} is a space.
 */
public final class PercentDecoding {
  private static final PercentCodec CODEC = new PercentCodec();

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
      byte[] bytes = CODEC.decode(raw.getBytes(StandardCharsets.UTF_8));
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (DecoderException e) {
      throw new KittenException(
          ErrorCode.INVALID_REQUEST,
          "The "
              + labelInError
              + " has a % without two hex digits after it. Write %25 for a percent sign.",
          e);
    } catch (CharacterCodingException e) {
      throw new KittenException(
          ErrorCode.INVALID_REQUEST,
          "The " + labelInError + " is not valid UTF-8. Percent-encode its UTF-8 bytes.",
          e);
    }
  }
}
