package io.kittenfs.kv;

import static io.kittenfs.error.KittenException.invalid;

import io.kittenfs.access.http.AccessControl;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.http.Bulkheads;
import io.kittenfs.http.Documents;
import io.kittenfs.http.Exchange;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.kv.request.WriteHeaders;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.UpgradeGate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Runs many small requests for cluster keys in one: {@code POST /kv:batch}. Each line is handled
 * like a request of its own. They run together, but those for one key run in order. Safe for use by
 * many threads.
 */
final class KvBatch {
  private static final int MAX_BODY_BYTES = 4 << 20;
  private static final int MAX_LINES = 1000;

  private final ClusterKeys keys;
  private final AccessControl control;
  private final Bulkheads limits;
  private final UpgradeGate upgrade;

  /**
   * @param control checks each line
   * @param limits each batch also counts as a list
   */
  KvBatch(ClusterKeys keys, AccessControl control, Bulkheads limits, UpgradeGate upgrade) {
    this.keys = keys;
    this.control = control;
    this.limits = limits;
    this.upgrade = upgrade;
  }

  /** Answers with one line for each line of the request, in the same order. */
  void answer(Exchange exchange) throws IOException {
    WriteHeaders.refuseS3Headers(exchange);
    exchange.receiveBody(MAX_BODY_BYTES);
    limits
        .batches()
        .run(() ->
            limits
                .lists()
                .run(() -> {
                  // Reads the whole body first, because many clients read no response before they
                  // have sent everything.
                  List<BatchLine> lines = lines(exchange);
                  boolean hasDetails = exchange.query().flag(KvProtocol.DETAILS_PARAMETER);
                  if (hasDetails && !lines.stream().allMatch(it -> it.method().equals("GET"))) {
                    throw invalid("With details=true, a batch can only get. Nothing was done.");
                  }
                  exchange.begin(200, KvList.NDJSON_TYPE);
                  new BatchRun(
                          exchange,
                          keys.forRequest(exchange.requestId()),
                          control,
                          upgrade,
                          limits.scheduler(),
                          lines,
                          hasDetails)
                      .answer();
                }));
  }

  private static List<BatchLine> lines(Exchange exchange) throws IOException {
    byte[] body = Documents.read(exchange, MAX_BODY_BYTES).orElse(null);
    if (body == null) {
      throw new KittenException(
          ErrorCode.VALUE_TOO_LARGE,
          "A batch has at most "
              + MAX_BODY_BYTES
              + " bytes. Nothing was done; split it into several.");
    }
    List<BatchLine> lines = new ArrayList<>();
    int number = 0;
    for (int start = 0; start < body.length; number++) {
      int end = start;
      while (end < body.length && body[end] != '\n') {
        end++;
      }
      byte[] line = Arrays.copyOfRange(body, start, end);
      if (!isBlank(line)) {
        lines.add(parse(line, number + 1));
        requireWithinLineLimit(lines);
      }
      start = end + 1;
    }
    if (lines.isEmpty()) {
      throw wrongLineCount();
    }
    return lines;
  }

  private static void requireWithinLineLimit(List<BatchLine> lines) {
    if (lines.size() > MAX_LINES) {
      throw wrongLineCount();
    }
  }

  private static KittenException wrongLineCount() {
    return invalid(
        "A batch has 1 to " + MAX_LINES + " lines, such as {\"get\": \"KEY\"}. Nothing was done.");
  }

  private static boolean isBlank(byte[] line) {
    for (byte each : line) {
      if (each != ' ' && each != '\t' && each != '\r') {
        return false;
      }
    }
    return true;
  }

  private static BatchLine parse(byte[] line, int lineNumber) {
    try {
      return BatchLine.parse(line);
    } catch (KittenException e) {
      throw new KittenException(
          e.code(), "Line " + lineNumber + ": " + e.getMessage() + " Nothing was done.", e);
    }
  }
}
