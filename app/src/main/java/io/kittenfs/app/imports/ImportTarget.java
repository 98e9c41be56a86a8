package io.kittenfs.app.imports;

import com.google.common.collect.Maps;
import io.kittenfs.client.internal.Call;
import io.kittenfs.client.internal.Transport;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.bucket.BucketSettings;
import io.kittenfs.model.bucket.ClusterSettings;
import io.kittenfs.model.bucket.Setting;
import io.kittenfs.wire.KvProtocol;
import io.kittenfs.wire.backup.RestoreReport;
import io.kittenfs.wire.backup.SavedSettings;
import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Prepares the store that an import writes to, and sends it the settings. Not thread-safe. */
public final class ImportTarget {
  private final Survey survey;
  private final Losses losses;
  private final Instant startedAt;
  private final Set<String> refusedSettings = new HashSet<>();

  public ImportTarget(Survey survey, Losses losses, Instant startedAt) {
    this.survey = survey;
    this.losses = losses;
    this.startedAt = startedAt;
  }

  public static void createIfMissing(RemoteKeys keys, String bucket) throws IOException {
    try {
      keys.askWithRetries(Call.of("POST", KvProtocol.BUCKETS_ROUTE + "/" + bucket), Void.class);
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.CONFLICT)) {
        throw e;
      }
    }
  }

  /**
   * Fails if the store is too small. What the store has in the source's buckets counts as imported,
   * since an earlier run may have stored it.
   */
  public void requireRoom(RemoteKeys keys, Long usableBytes, String remedy) throws IOException {
    if (usableBytes != null
        && survey.neededBytes() > usableBytes
        && survey.neededBytes() > usableBytes + alreadyImportedBytes(keys)) {
      throw new CommandFailure(
          "The import needs %s, but the store has room for %s. Nothing was written. %s"
              .formatted(Display.size(survey.neededBytes()), Display.size(usableBytes), remedy));
    }
  }

  private long alreadyImportedBytes(RemoteKeys keys) throws IOException {
    LongAdder room = new LongAdder();
    keys.buckets()
        .forEach(bucket -> {
          if (survey.buckets().containsKey(bucket.name()) && bucket.usage() != null) {
            room.add(Survey.neededBytes(bucket.usage().bytes(), bucket.usage().objects()));
          }
        });
    return room.sum();
  }

  /**
   * Sends settings to the store: for each bucket those that {@code selectSettings} selects, and the
   * users in {@code usersToAdd} unless that is null.
   */
  public void sendSettings(
      RemoteKeys keys,
      UnaryOperator<BucketSettings> selectSettings,
      SavedSettings.Users usersToAdd,
      boolean isDryRun)
      throws IOException {
    ClusterSettings rules =
        ClusterSettings.NONE.with(
            new TreeMap<>(Maps.transformValues(survey.buckets(), selectSettings::apply)),
            startedAt);
    RestoreReport report =
        keys.askWithRetries(
            Transport.post("/settings:restore", SavedSettings.of(null, rules, usersToAdd))
                .with("force", true)
                .with("dry_run", Boolean.toString(isDryRun)),
            RestoreReport.class);
    Stream.concat(
            report.leftOut().stream(),
            report.failed().stream().map(it -> it.name() + ": " + it.detail()))
        .filter(refusedSettings::add)
        .forEach(text ->
            losses.reportLoss(
                "the store refuses",
                (text.startsWith("token")
                        ? Loss.USERS
                        : text.startsWith(Setting.EVENTS.label())
                            ? Loss.NOTIFICATIONS
                            : Loss.SETTINGS)
                    .because(text)));
    losses.requireAccepted(isDryRun ? "Nothing was written." : ImportRun.NOT_COMPLETE);
  }
}
