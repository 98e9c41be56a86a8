package io.kittenfs.kv;

import io.kittenfs.api.PutResult;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.model.Key;
import io.kittenfs.model.RepresentationFields;
import java.io.IOException;

/** The responses that several routes of {@code /kv} share. */
public final class KvResponses {
  private KvResponses() {}

  /** Answers a write with the visible properties of the value. */
  public static void sendWriteResult(Exchange exchange, Key key, WriteResult result)
      throws IOException {
    exchange.header("ETag", result.etag());
    result.md5().ifPresent(md5 -> exchange.header(RepresentationFields.fieldNameForMd5(md5), md5));
    result.version().ifPresent(version -> ValueHeaders.write(version, exchange::header));
    PutResult document =
        new PutResult(
            key.text(),
            key.hash().toString(),
            result.size(),
            result.etag(),
            result.created(),
            result.modified(),
            result.expires().orElse(null),
            result.version().map(version -> version.id().text()).orElse(null));
    Json.write(exchange, status(result), document);
  }

  static int status(WriteResult result) {
    return result.isNew() ? 201 : 200;
  }

  /** The refusal for a key that does not exist. */
  public static KittenException noSuchKeyError() {
    return new KittenException(ErrorCode.NOT_FOUND, "There is no object under this key.");
  }

  /** The refusal for an id that the history of a key does not have. */
  static KittenException noSuchVersion() {
    return new KittenException(
        ErrorCode.NOT_FOUND,
        "This key has no such version. Values that only undo keeps can be read only with the admin right.");
  }

  /** The refusal of an undo without a value to bring back. */
  public static KittenException noKeptValueError() {
    return new KittenException(
        ErrorCode.NOT_FOUND,
        "No deleted or replaced value is kept for this key. Undo keeps one only for a limited time, and while the disk has room.");
  }
}
