package io.kittenfs.e2e.requests;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.http.Reply;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The rules of docs/api.md for responses of a healthy cluster. */
final class AnswerRules {
  /** The server errors that requests alone can cause, with a pattern for their detail. */
  private static final Map<Integer, Pattern> SERVER_ERRORS =
      Map.of(
          501, Pattern.compile("transfer coding"),
          503, Pattern.compile("live feeds|has no copy in|has been down since|Too many ZIP"),
          505, Pattern.compile("Use HTTP/1.1"));

  private static final Set<Integer> CLIENT_ERRORS =
      Set.of(400, 401, 403, 404, 405, 408, 409, 412, 413, 414, 416, 417, 421, 426, 431);

  private AnswerRules() {}

  /** The rule that a response violates; empty if there is none. */
  static Optional<String> faultOf(Reply reply, boolean isHead) {
    if (reply.status() < 400) {
      return Optional.empty();
    }
    // A form that is posted to an unknown path is one for a bucket.
    if (reply.header("x-amz-request-id") != null && reply.status() < 500) {
      return Optional.empty();
    }
    if (!"application/problem+json".equals(reply.header("Content-Type"))) {
      return Optional.of(reply.status() + " without a problem document");
    }
    if (isHead) {
      boolean isKnown =
          CLIENT_ERRORS.contains(reply.status()) || SERVER_ERRORS.containsKey(reply.status());
      return isKnown ? Optional.empty() : Optional.of(reply.status() + " to a HEAD");
    }
    JsonNode problem;
    try {
      problem = reply.json();
    } catch (UncheckedIOException e) {
      return Optional.of(reply.status() + " with a document that is not JSON");
    }
    String detail = problem.path("detail").asText();
    if (problem.path("status").asInt() != reply.status()
        || problem.path("title").asText().isEmpty()
        || detail.isEmpty()
        || problem.path("request_id").asText().isEmpty()) {
      return Optional.of(reply.status() + " with an incomplete problem document: " + problem);
    }
    boolean isKnown =
        CLIENT_ERRORS.contains(reply.status())
            || Optional.ofNullable(SERVER_ERRORS.get(reply.status()))
                .filter(known -> known.matcher(detail).find())
                .isPresent();
    return isKnown ? Optional.empty() : Optional.of(reply.status() + ": " + detail);
  }
}
