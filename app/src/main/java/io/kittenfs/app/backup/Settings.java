package io.kittenfs.app.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.kittenfs.app.client.ClientCommand;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.FailureLog;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import okhttp3.HttpUrl;

/**
 * Saves and restores the tokens, public folders and lifecycle rules of a cluster.
 *
 * @param omissions receives what is left out
 */
record Settings(RemoteKeys keys, FailureLog failures, List<String> omissions) {
  static final String NAME = "tokens, public folders and lifecycle rules";

  /**
   * Whether a request is beyond this token, or beyond this node: a worker, or an earlier release.
   */
  static boolean isNotOffered(CommandFailure refusal) {
    return Stream.of(
            ErrorCode.UNAUTHENTICATED,
            ErrorCode.FORBIDDEN,
            ErrorCode.NOT_FOUND,
            ErrorCode.METHOD_NOT_ALLOWED)
        .anyMatch(refusal::is);
  }

  static boolean hasTokens(JsonNode saved) {
    return saved.has("sealed_tokens");
  }

  private static String remedy(CommandFailure refusal) {
    return refusal.is(ErrorCode.UNAUTHENTICATED) || refusal.is(ErrorCode.FORBIDDEN)
        ? "they need a token with the admin right"
        : "KITTEN_URL must name a master of this release";
  }

  Optional<JsonNode> save() throws IOException {
    try {
      return Optional.of(keys.read(keys.url("/settings:backup")));
    } catch (CommandFailure e) {
      if (isNotOffered(e)) {
        omissions.add(NAME + " (" + remedy(e) + ")");
      } else {
        failures.add("Settings", e);
        omissions.add(NAME);
      }
      return Optional.empty();
    }
  }

  /**
   * @param isForced whether the cluster may be in use
   * @throws CommandFailure if a repetition may succeed; with keys, the cluster would be in use then
   */
  void restore(JsonNode saved, boolean isForced, boolean isDryRun, PrintWriter messages)
      throws IOException {
    if (!hasTokens(saved)
        && Stream.of("/public_folders/read", "/public_folders/list", "/lifecycle_rules")
            .allMatch(list -> saved.at(list).isEmpty())) {
      return;
    }
    HttpUrl.Builder url =
        keys.url("/settings:restore").addQueryParameter("force", Boolean.toString(isForced));
    JsonNode report;
    try {
      report = keys.read(isDryRun ? url.addQueryParameter("dry_run", "true") : url, saved);
    } catch (CommandFailure e) {
      if (e.concernsAllKeys()) {
        throw e;
      }
      if (isForced || !isNotOffered(e)) {
        messages.println(
            "No key was restored, because " + NAME + " come first. --no-settings skips them.");
        throw e;
      }
      omissions.add(NAME + " (" + remedy(e) + "; then add --settings)");
      return;
    }
    List<String> restored = texts(report, "restored");
    if (!restored.isEmpty()) {
      messages.println(
          ClientCommand.printable(
              (isDryRun ? "Would restore " : "Restored ") + String.join(", ", restored) + "."));
    }
    List<String> waiting = texts(report, "needs_force");
    if (!waiting.isEmpty()) {
      omissions.add(String.join(", ", waiting) + " (the cluster is in use; --settings adds them)");
    }
    omissions.addAll(texts(report, "left_out"));
    for (JsonNode failure : report.path("failed")) {
      failures.add(
          failure.path("name").asText(),
          failure.path("detail").asText() + " Then repeat this with --settings.");
      omissions.add(failure.path("name").asText());
    }
  }

  private static List<String> texts(JsonNode report, String field) {
    return report.path(field).valueStream().map(JsonNode::asText).toList();
  }
}
