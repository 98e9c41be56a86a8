package io.kittenfs.kv;

import io.kittenfs.api.PutResult;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Exchange;
import io.kittenfs.http.Json;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.model.Key;
import io.kittenfs.model.RepresentationFields;
import java.io.IOException;

/** The responses that several routes of {@code /kv} share. */
public final class KvResponses {
  private KvResponses() {}

  /** Answers a write with the visible properties of the value. */
  public static void written(Exchange exchange, Key key, WriteResult result) throws IOException {
    exchange.header("ETag", result.etag());
    result.md5().ifPresent(md5 -> exchange.header(RepresentationFields.nameOfMd5(md5), md5));
    PutResult document =
        new PutResult(
            key.text(),
            key.hash().toString(),
            result.size(),
            result.etag(),
            result.created(),
            result.modified(),
            result.expires().orElse(null));
    Json.write(exchange, status(result), document);
  }

  static int status(WriteResult result) {
    return result.isNew() ? 201 : 200;
  }

  /** The refusal for a key that does not exist. */
  public static KittenException missing() {
    return new KittenException(ErrorCode.NOT_FOUND, "There is no value under this key.");
  }

  /** The refusal of an undo without a value to bring back. */
  public static KittenException nothingKept() {
    return new KittenException(
        ErrorCode.NOT_FOUND, "No deleted or replaced value is kept for this key.");
  }
}
