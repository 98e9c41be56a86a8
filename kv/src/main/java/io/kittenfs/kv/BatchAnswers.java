package io.kittenfs.kv;

import io.kittenfs.access.http.VisibleFields;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Problem;
import io.kittenfs.keys.KeyOutcome;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.keys.ValueInfo;
import io.kittenfs.model.Key;
import io.kittenfs.wire.WireJson;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Makes the lines of the response to a batch. */
final class BatchAnswers {
  private BatchAnswers() {}

  /**
   * The answer to a line that has run.
   *
   * @param details empty if a value comes without its headers
   * @throws KittenException the failure that the line would have as a request of its own
   */
  static byte[] of(BatchLine line, KeyOutcome outcome, Optional<VisibleFields> details) {
    if (outcome.orThrow() instanceof KeyOutcome.Missing) {
      throw line.isUndo() ? KvResponses.noKeptValueError() : KvResponses.noSuchKeyError();
    }
    if (outcome instanceof KeyOutcome.Found found) {
      Map<String, Object> answer = of(line.key(), found);
      details.ifPresent(visible -> answer.put("headers", headersOf(found.info(), visible)));
      return WireJson.write(answer);
    }
    if (outcome instanceof KeyOutcome.Written written) {
      Map<String, Object> answer = answer(line.key(), status(outcome));
      answer.put("etag", written.etag());
      return WireJson.write(answer);
    }
    return WireJson.write(answer(line.key(), status(outcome)));
  }

  /** The status of a line that has succeeded. */
  static int status(KeyOutcome outcome) {
    if (outcome instanceof KeyOutcome.Written written) {
      return written.isNew() ? 201 : 200;
    }
    return outcome instanceof KeyOutcome.Found ? 200 : 204;
  }

  /** The answer to a line that failed. */
  static byte[] failed(Key key, Problem problem) {
    Map<String, Object> answer = answer(key, problem.status());
    Optional.ofNullable(problem.headers().get("ETag")).ifPresent(etag -> answer.put("etag", etag));
    answer.put("detail", problem.detail());
    return WireJson.write(answer);
  }

  private static Map<String, Object> of(Key key, KeyOutcome.Found value) {
    if (value.bytes().isEmpty()) {
      throw new KittenException(
          ErrorCode.VALUE_TOO_LARGE,
          "The value has more than "
              + BatchLine.MAX_VALUE_BYTES
              + " bytes, too many for a batch. Read it with GET /kv/KEY.");
    }
    Map<String, Object> answer = answer(key, status(value));
    answer.put("etag", value.info().etag());
    value.info().fields().contentType().ifPresent(type -> answer.put("content_type", type));
    addValue(answer, value.bytes().get());
    return answer;
  }

  /** A header is kept with one character for each byte, and JSON wants the text. */
  private static Map<String, String> headersOf(ValueInfo value, VisibleFields visible) {
    Map<String, String> headers = new LinkedHashMap<>();
    ValueHeaders.describe(value, visible.filtering(headers::put));
    headers.replaceAll((_, bytes) ->
        new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
    return headers;
  }

  private static Map<String, Object> answer(Key key, int status) {
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("key", key.text());
    answer.put("status", status);
    return answer;
  }

  private static void addValue(Map<String, Object> answer, byte[] value) {
    if (hasControlCharacters(value)) {
      // Each control character would take six bytes as JSON text.
      answer.put("base64", value);
      return;
    }
    try {
      answer.put(
          "value", StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(value)).toString());
    } catch (CharacterCodingException e) {
      answer.put("base64", value);
    }
  }

  private static boolean hasControlCharacters(byte[] value) {
    for (byte each : value) {
      if (each >= 0 && each < ' ' && each != '\t' && each != '\n' && each != '\r') {
        return true;
      }
    }
    return false;
  }
}
