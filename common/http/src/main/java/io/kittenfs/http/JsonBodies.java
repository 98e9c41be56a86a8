package io.kittenfs.http;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;

/** Reads the JSON bodies of requests. */
public final class JsonBodies {
  private JsonBodies() {}

  /**
   * The record in the body.
   *
   * @param maxBytes the longest body that is read, in bytes
   * @param errorMessage the detail of a refusal
   * @throws KittenException INVALID_REQUEST when the body is too long or not such a record
   */
  public static <T> T read(Exchange exchange, Class<T> type, int maxBytes, String errorMessage)
      throws IOException {
    return WireJson.parse(body(exchange, maxBytes, errorMessage), type, errorMessage);
  }

  /**
   * The record that a person or a script sent. Refuses as {@link #read} does, and also null and
   * unknown fields: a misspelled restriction, or one from an unset variable, must not be ignored.
   *
   * @param allowedFields the names that the body may contain
   */
  public static <T> T parseStrictly(
      byte[] body, Class<T> type, Set<String> allowedFields, String errorMessage) {
    Map<?, ?> sent = WireJson.parse(body, Map.class, errorMessage);
    for (Object field : sent.keySet()) {
      if (!allowedFields.contains(field)) {
        throw invalid("There is no field \"" + field + "\". " + errorMessage);
      }
    }
    if (sent.containsValue(null)) {
      throw invalid("A field is null. Omit it, or give it a value. " + errorMessage);
    }
    return WireJson.parse(body, type, errorMessage);
  }

  /** Decodes these bytes as UTF-8; refuses as {@link #read} does. */
  public static String text(byte[] body, String errorMessage) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString();
    } catch (CharacterCodingException e) {
      throw new KittenException(ErrorCode.INVALID_REQUEST, errorMessage, e);
    }
  }

  /** The body as bytes, empty when there is none; limits as in {@link #read}. */
  public static byte[] body(Exchange exchange, int maxBytes, String errorMessage)
      throws IOException {
    return Documents.reserveForParsing(
        exchange, Documents.read(exchange, maxBytes).orElseThrow(() -> invalid(errorMessage)));
  }
}
