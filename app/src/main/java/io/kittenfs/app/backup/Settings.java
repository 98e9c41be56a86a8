package io.kittenfs.app.backup;

import io.kittenfs.app.client.ClientCommand;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.FailureLog;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.client.internal.Call;
import io.kittenfs.client.internal.Transport;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.master.registry.RestoreSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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

  private static String remedy(CommandFailure refusal) {
    return refusal.is(ErrorCode.UNAUTHENTICATED) || refusal.is(ErrorCode.FORBIDDEN)
        ? "they need a token with the admin right"
        : "KITTEN_URL must name a master of this release";
  }

  Optional<SettingsDocument> save() throws IOException {
    try {
      return Optional.of(keys.read(Call.of("GET", "/settings:backup"), SettingsDocument.class));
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
  void restore(SettingsDocument saved, boolean isForced, boolean isDryRun, PrintWriter messages)
      throws IOException {
    if (saved.isEmpty()) {
      return;
    }
    Call call =
        Transport.post("/settings:restore", saved).with("force", Boolean.toString(isForced));
    RestoreSettings.Report report;
    try {
      report =
          keys.read(isDryRun ? call.with("dry_run", true) : call, RestoreSettings.Report.class);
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
    List<String> restored = report.restored();
    if (!restored.isEmpty()) {
      messages.println(
          ClientCommand.printable(
              (isDryRun ? "Would restore " : "Restored ") + String.join(", ", restored) + "."));
    }
    List<String> waiting = report.needsForce();
    if (!waiting.isEmpty()) {
      omissions.add(String.join(", ", waiting) + " (the cluster is in use; --settings adds them)");
    }
    omissions.addAll(report.leftOut());
    for (RestoreSettings.Failure failure : report.failed()) {
      failures.add(failure.name(), failure.detail() + " Then repeat this with --settings.");
      omissions.add(failure.name());
    }
  }
}
