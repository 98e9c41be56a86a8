package io.kittenfs.kv;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Problem;
import io.kittenfs.http.RequestHeaders;
import io.kittenfs.http.request.Conditions;
import io.kittenfs.keys.ChangeOptions;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.keys.PutOptions;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ReplayableBody;
import io.kittenfs.keys.Value;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.model.Key;
import io.kittenfs.model.RepresentationFields;
import io.kittenfs.wire.WireJson;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs single lines of a batch, and makes the lines of its response. */
final class BatchAnswers {
  private BatchAnswers() {}

  /**
   * Runs a line.
   *
   * @throws KittenException as the same request by itself would fail
   */
  static byte[] run(KeyOperations keys, BatchLine line, ChangeOptions change) {
    RequestHeaders headers = name -> Stream.ofNullable(line.headers().get(name)).toList();
    return WireJson.write(
        switch (line.method()) {
          case "GET" -> get(keys, line.key());
          case "PUT" -> put(keys, line, change.when(Conditions.ofPut(headers)));
          default -> delete(keys, line.key(), change.when(Conditions.ofChange(headers)));
        });
  }

  /** The answer to a line that failed. */
  static byte[] failed(Key key, Problem problem) {
    Map<String, Object> answer = answer(key, problem.status());
    Optional.ofNullable(problem.headers().get("ETag")).ifPresent(etag -> answer.put("etag", etag));
    answer.put("detail", problem.detail());
    return WireJson.write(answer);
  }

  private static Map<String, Object> get(KeyOperations keys, Key key) {
    try (Value value = keys.get(key, ReadOptions.NONE).orElseThrow(KvResponses::missing)) {
      if (value.length() > BatchLine.VALUE_BYTES) {
        throw new KittenException(
            ErrorCode.VALUE_TOO_LARGE,
            "The value has more than "
                + BatchLine.VALUE_BYTES
                + " bytes, too many for a batch. Read it with GET /kv/KEY.");
      }
      Map<String, Object> answer = answer(key, 200);
      answer.put("etag", value.info().etag());
      value.info().fields().contentType().ifPresent(type -> answer.put("content_type", type));
      addValue(answer, value.read(BatchLine.VALUE_BYTES));
      return answer;
    }
  }

  private static Map<String, Object> put(KeyOperations keys, BatchLine line, ChangeOptions change) {
    PutOptions options =
        PutOptions.of(new RepresentationFields(line.headers()))
            .with(change)
            .withTtl(TimeToLive.of(line.ttl()));
    WriteResult result = keys.put(line.key(), options, ReplayableBody.of(line.body()));
    Map<String, Object> answer = answer(line.key(), KvResponses.status(result));
    answer.put("etag", result.etag());
    return answer;
  }

  private static Map<String, Object> delete(KeyOperations keys, Key key, ChangeOptions change) {
    if (!keys.delete(key, change, false)) {
      throw KvResponses.missing();
    }
    return answer(key, 204);
  }

  private static Map<String, Object> answer(Key key, int status) {
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("key", key.text());
    answer.put("status", status);
    return answer;
  }

  private static void addValue(Map<String, Object> answer, byte[] value) {
    if (hasControls(value)) {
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

  private static boolean hasControls(byte[] value) {
    for (byte each : value) {
      if (each >= 0 && each < ' ' && each != '\t' && each != '\n' && each != '\r') {
        return true;
      }
    }
    return false;
  }
}
