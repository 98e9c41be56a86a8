package io.kittenfs.cluster;

import io.kittenfs.api.PutResult;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.error.PreconditionFailedException;
import io.kittenfs.error.UnsatisfiableRangeException;
import io.kittenfs.keys.NotModifiedException;
import io.kittenfs.keys.ReadOptions;
import io.kittenfs.keys.ReadSource;
import io.kittenfs.keys.Value;
import io.kittenfs.keys.ValueHeaders;
import io.kittenfs.keys.ValueTags;
import io.kittenfs.keys.WriteReceipt;
import io.kittenfs.keys.WriteResult;
import io.kittenfs.transport.NodeStream;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.ProblemDocument;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.util.Promise;

/**
 * A response of a key's owner that has no value in it. The only place that turns its status into a
 * result or an exception.
 */
record OwnerResponse(int status, HttpFields fields, byte[] body) implements WriteReceipt {

  /**
   * Reads and closes a response. If reading the body fails, the result has the response's status
   * and an empty body.
   */
  static OwnerResponse read(NodeStream response) {
    byte[] body;
    try (response) {
      body = response.body().readNBytes(OwnerClient.MAX_PROBLEM_BYTES);
    } catch (IOException e) {
      body = new byte[0];
    }
    return new OwnerResponse(response.status(), response.fields(), body);
  }

  /** Reads a response without a waiting thread. */
  static CompletableFuture<OwnerResponse> read(
      int status, HttpFields fields, Content.Source content) {
    CompletableFuture<byte[]> body = new CompletableFuture<>();
    Content.Source.asByteArrayAsync(
        content, OwnerClient.MAX_PROBLEM_BYTES, Promise.Invocable.toPromise(body));
    return body.thenApply(bytes -> new OwnerResponse(status, fields, bytes));
  }

  /** Whether the response to a read has a value as its body, rather than a refusal. */
  static boolean hasValue(int status) {
    return status == HttpStatus.OK_200 || status == HttpStatus.PARTIAL_CONTENT_206;
  }

  /**
   * Reports to the listener of a stale read which copy has answered, and how old its data may be.
   */
  static void reportAnsweringCopy(HttpFields fields, ReadOptions options) {
    if (options.source() instanceof ReadSource.Stale stale
        && fields.contains(KvProtocol.ANSWERING_COPY_HEADER)) {
      stale
          .listener()
          .answeredBy(
              (int) fields.getLongField(KvProtocol.ANSWERING_COPY_HEADER),
              Duration.ofMillis(fields.getLongField(KvProtocol.STALENESS_HEADER)));
    }
  }

  /** The result of a read. The caller closes it. */
  static Optional<Value> value(NodeStream response, ReadOptions options) {
    reportAnsweringCopy(response.fields(), options);
    if (!hasValue(response.status())) {
      read(response).requireMissing();
      return Optional.empty();
    }
    try {
      return Optional.of(
          new Value(
              ValueHeaders.info(response.fields()),
              ValueHeaders.range(response.fields()),
              response.channel(),
              true));
    } catch (IllegalArgumentException e) {
      response.close();
      throw new KittenException(
          ErrorCode.BAD_GATEWAY, "The owner of the key sent a malformed response.", e);
    }
  }

  /**
   * Returns only if the response says that the key does not exist, and throws for any other
   * response.
   */
  void requireMissing() {
    if (status == HttpStatus.NOT_MODIFIED_304) {
      throw new NotModifiedException(ValueHeaders.validators(fields));
    }
    if (status != ErrorCode.NOT_FOUND.status()) {
      throw failure();
    }
  }

  /** Whether the key existed and was changed. Throws for a failure. */
  boolean hasChanged() {
    if (!HttpStatus.isSuccess(status)) {
      requireMissing();
    }
    return HttpStatus.isSuccess(status);
  }

  /**
   * Returns the result of the write, or empty if the key did not exist. Throws if the response
   * reports a failure.
   */
  Optional<WriteResult> resultIfKeyExisted() {
    return hasChanged() ? Optional.of(written()) : Optional.empty();
  }

  /** Throws unless a put has succeeded. */
  WriteReceipt receipt() {
    if (!HttpStatus.isSuccess(status)) {
      throw failure();
    }
    return this;
  }

  @Override
  public ValueTags tags() {
    return new ValueTags(
        fields.get(HttpHeader.ETAG), ValueHeaders.md5(fields), ValueHeaders.version(fields));
  }

  @Override
  public WriteResult written() {
    ValueTags tags = receipt().tags();
    try {
      PutResult written = WireJson.read(body, PutResult.class);
      return new WriteResult(
          status == HttpStatus.CREATED_201,
          tags.etag(),
          tags.md5(),
          written.size(),
          written.createdAt(),
          written.modifiedAt(),
          Optional.ofNullable(written.expiresAt()),
          tags.version());
    } catch (IOException e) {
      throw unreadableResponseError(e);
    }
  }

  /** The failure of a write whose response cannot be read. */
  static KittenException unreadableResponseError(Exception cause) {
    return new KittenException(
        ErrorCode.OUTCOME_UNKNOWN,
        "The response of the key's owner broke off. The write may or may not have been stored:"
            + " read the key before you try again.",
        cause);
  }

  KittenException failure() {
    String range = fields.get(HttpHeader.CONTENT_RANGE);
    if (status == ErrorCode.RANGE_NOT_SATISFIABLE.status()
        && range != null
        && range.matches("bytes \\*/[0-9]{1,18}")) {
      return new UnsatisfiableRangeException(
          Long.parseLong(range.substring(range.indexOf('/') + 1)));
    }
    ProblemDocument problem = ProblemDocument.parse(body);
    return failure(
        status,
        problem.reason(),
        problem.equals(ProblemDocument.EMPTY)
            ? "The owner of the key answered with " + status + "."
            : problem.detail(),
        Optional.ofNullable(fields.get(HttpHeader.ETAG)));
  }

  /**
   * The failure that an owner has reported.
   *
   * @param reason null if the owner gave none
   * @param etag the current ETag of the key, if a condition failed
   */
  static KittenException failure(int status, String reason, String detail, Optional<String> etag) {
    ErrorCode code = ErrorCode.ofAnswer(status, reason);
    if (code == ErrorCode.PRECONDITION_FAILED) {
      return new PreconditionFailedException(etag, detail);
    }
    if (code == ErrorCode.BAD_GATEWAY) {
      // BAD_GATEWAY would promise that nothing was stored, which is not known here.
      code = HttpStatus.isClientError(status) ? ErrorCode.INVALID_REQUEST : ErrorCode.INTERNAL;
    }
    return new KittenException(code, detail);
  }
}
