package io.kittenfs.commands.backup;

import com.google.common.collect.Maps;
import io.kittenfs.client.internal.Call;
import io.kittenfs.client.internal.Transport;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.PublicPrefixes;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.model.history.Gap;
import io.kittenfs.wire.backup.RestoreReport;
import io.kittenfs.wire.backup.SavedSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Saves and restores the tokens and bucket settings of a cluster.
 *
 * @param omissions receives what is left out
 */
record Settings(RemoteKeys keys, FailureLog failures, List<String> omissions) {
  static final String NAME = "tokens and bucket settings";

  /**
   * Whether a request was refused because the token lacks the right, or because the node is a
   * worker, which lacks the route.
   */
  static boolean isNotOffered(CommandFailure refusal) {
    return Stream.of(
            ErrorCode.UNAUTHENTICATED,
            ErrorCode.FORBIDDEN,
            ErrorCode.NOT_FOUND,
            ErrorCode.METHOD_NOT_ALLOWED)
        .anyMatch(refusal::hasStatusOf);
  }

  private static boolean lacksRight(CommandFailure refusal) {
    return refusal.hasStatusOf(ErrorCode.UNAUTHENTICATED)
        || refusal.hasStatusOf(ErrorCode.FORBIDDEN);
  }

  private static String remedy(CommandFailure refusal) {
    return lacksRight(refusal)
        ? "they need a token with the admin right"
        : "KITTEN_URL must name the main port of the store";
  }

  Optional<SettingsDocument> save() throws IOException {
    try {
      return Optional.of(
          keys.askWithRetries(Call.of("GET", "/settings:backup"), SettingsDocument.class));
    } catch (CommandFailure e) {
      if (lacksRight(e)) {
        omissions.add(NAME + " (" + remedy(e) + ")");
      } else {
        failures.add("Settings", isNotOffered(e) ? new CommandFailure(remedy(e)) : e);
        omissions.add(NAME);
      }
      return Optional.empty();
    }
  }

  /**
   * Restores all settings but quotas and event rules. Those wait until the keys are restored,
   * because a bucket may have been above its quota, and restored keys must cause no events.
   *
   * @param isForced whether to restore the settings even into a cluster that is in use
   * @param isOfThisStore whether the backup was made of this cluster, which then has its own
   *     settings, as they were or as they were changed on purpose
   * @return the settings that are due after the keys
   * @throws CommandFailure if the settings were not restored, but another attempt may succeed. The
   *     restore must stop then, because a cluster that has keys counts as in use, and takes
   *     settings only by force
   */
  Optional<SavedSettings> restore(
      SettingsDocument saved,
      boolean isForced,
      boolean isOfThisStore,
      boolean isDryRun,
      PrintWriter messages)
      throws IOException {
    if (saved.isEmpty()) {
      return Optional.empty();
    }
    Optional<SavedSettings> rest = saved.partRestoredAfterKeys();
    List<String> waiting = new ArrayList<>();
    try {
      if (rest.isPresent()) {
        RestoreReport planned = send(rest.get(), isForced, true);
        if (!planned.needsForce().isEmpty()) {
          print(planned, true, messages);
          waiting.addAll(planned.needsForce());
          rest = Optional.empty();
        }
      }
      RestoreReport report = send(saved.partRestoredBeforeKeys(), isForced, isDryRun);
      print(report, isDryRun, messages);
      waiting.addAll(report.needsForce());
      if (!waiting.isEmpty()) {
        leaveOut(
            String.join(", ", waiting), "the store is in use; --settings adds them", isOfThisStore);
      }
      return rest;
    } catch (CommandFailure e) {
      if (e.concernsAllKeys()) {
        throw e;
      }
      if (isForced || !isNotOffered(e)) {
        messages.println(
            "No object was restored, because " + NAME + " come first. --no-settings skips them.");
        throw e;
      }
      leaveOut(NAME, remedy(e) + "; then add --settings", isOfThisStore);
      return Optional.empty();
    }
  }

  private void leaveOut(String names, String why, boolean isOfThisStore) {
    omissions.add(names + " (" + why + ")");
    if (!isOfThisStore) {
      failures.add(
          "Not restored", names + " (" + why + "). To restore only objects, add --no-settings.");
    }
  }

  /**
   * Restores the quotas and event rules, which {@link #restore} has postponed until the keys are
   * restored.
   */
  void restoreQuotasAndEventRules(
      SavedSettings postponedSettings, boolean isDryRun, PrintWriter messages) throws IOException {
    try {
      print(send(postponedSettings, true, isDryRun), isDryRun, messages);
    } catch (CommandFailure e) {
      failures.add("Quotas and event rules", e.getMessage() + " Then repeat this with --settings.");
      omissions.add("quotas and event rules");
    }
  }

  /** Whether {@link #restore} would bring the settings of buckets. Changes nothing. */
  boolean wouldRestore(SettingsDocument saved, boolean isForced) throws IOException {
    try {
      return send(saved.partRestoredBeforeKeys(), isForced, true).needsForce().isEmpty();
    } catch (CommandFailure e) {
      if (e.concernsAllKeys() || !isNotOffered(e)) {
        throw e;
      }
      return false;
    }
  }

  /**
   * Tells the cluster which time spans (gaps) are missing from the restored history of each bucket.
   * Until this call, the cluster treats those histories as incomplete.
   */
  void restoreGaps(Map<String, List<Gap>> gaps) throws IOException {
    if (gaps.isEmpty()) {
      return;
    }
    try {
      Map<String, BucketSettings> there =
          Maps.filterKeys(
              keys.askWithRetries(Call.of("GET", "/settings:backup"), SettingsDocument.class)
                  .versionedBuckets(),
              gaps::containsKey);
      RestoreReport _ =
          send(
              new SavedSettings(
                  null,
                  PublicPrefixes.NONE,
                  List.of(),
                  Maps.transformEntries(
                      there,
                      (name, own) ->
                          BucketSettings.NONE
                              .with(Setting.VERSIONING, own.versioning())
                              .with(Setting.RESTORED_GAPS, gaps.get(name)))),
              true,
              false);
    } catch (CommandFailure e) {
      if (!isNotOffered(e)) {
        throw e;
      }
      omissions.add("the times from which histories are complete (" + remedy(e) + ")");
    }
  }

  private RestoreReport send(Object settings, boolean isForced, boolean isDryRun)
      throws IOException {
    Call call =
        Transport.post("/settings:restore", settings).with("force", Boolean.toString(isForced));
    return keys.askWithRetries(isDryRun ? call.with("dry_run", true) : call, RestoreReport.class);
  }

  private void print(RestoreReport report, boolean isDryRun, PrintWriter messages) {
    List<String> restored = report.restored();
    if (!restored.isEmpty()) {
      messages.println(
          ClientCommand.printable(
              (isDryRun ? "Would restore " : "Restored ") + String.join(", ", restored) + "."));
    }
    omissions.addAll(report.leftOut());
    for (RestoreReport.Failure failure : report.failed()) {
      failures.add(failure.name(), failure.detail() + " Then repeat this with --settings.");
      omissions.add(failure.name());
    }
  }
}
