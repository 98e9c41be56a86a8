package io.kittenfs.simulation.clients;

import io.kittenfs.simulation.history.Answer;
import io.kittenfs.simulation.history.Condition;
import io.kittenfs.simulation.history.Request;
import java.util.Map;
import java.util.Optional;

/** Translates between HTTP and the requests and answers of a history. */
public final class KeyProtocol {
  private KeyProtocol() {}

  /** The header fields of a condition. */
  public static Map<String, String> fields(Condition condition) {
    if (condition instanceof Condition.Matches matches) {
      return Map.of("If-Match", matches.etag());
    }
    return condition instanceof Condition.Absent ? Map.of("If-None-Match", "*") : Map.of();
  }

  /**
   * What a response means.
   *
   * @param etag null if it has none
   * @throws AssertionError if the response is not possible for this request
   */
  public static Answer meaning(
      String node, String key, Request request, int status, String etag, byte[] body) {
    return meaning(request, status, etag, body)
        .orElseThrow(() -> new UnexpectedAnswer(node, key, request, status, body));
  }

  private static Optional<Answer> meaning(Request request, int status, String etag, byte[] body) {
    boolean put = request instanceof Request.Put;
    boolean get = request instanceof Request.Get;
    return Optional.ofNullable(
        switch (status) {
          case 200 ->
              etag == null
                  ? null
                  : put
                      ? new Answer.Stored(false, etag)
                      : get ? new Answer.OpenValue(Payload.nameOf(body), etag) : null;
          case 201 -> put && etag != null ? new Answer.Stored(true, etag) : null;
          case 204 -> put || get ? null : new Answer.Deleted();
          case 404 -> put ? null : new Answer.Missing();
          case 412 -> get ? null : new Answer.ConditionFailed(Optional.ofNullable(etag));
          // A node that was frozen may time out waiting for a body that had already arrived.
          case 408, 503, 507 -> new Answer.NothingDone();
          case 504 -> new Answer.Unknown();
          default -> null;
        });
  }
}
