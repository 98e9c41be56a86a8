package io.kittenfs.commands.backup;

import com.google.common.base.Strings;
import com.google.common.io.Closer;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.restic.Lock;
import io.kittenfs.commands.restic.Session;
import io.kittenfs.commands.restic.Snapshots;
import io.kittenfs.commands.snapshots.BackupRepository;
import io.kittenfs.commands.snapshots.BackupSnapshot;
import io.kittenfs.commands.snapshots.CommandTarget;
import io.kittenfs.commands.snapshots.SnapshotHistory;
import io.kittenfs.commands.snapshots.Stop;
import io.kittenfs.commands.snapshots.TargetConnection;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The repository that {@code restore --from} reads. Used by one thread. */
final class SnapshotSource implements Closeable {
  private final ClientCommand command;
  private final SnapshotFlags flags;
  private final Closer parts = Closer.create();
  private final BackupRepository repository;

  /** These are null until a snapshot is chosen. */
  private SnapshotHistory history;

  private BackupSnapshot snapshot;
  private Session session;
  private Lock lock;

  SnapshotSource(ClientCommand command, SnapshotFlags flags, String targetText) throws IOException {
    this.command = command;
    this.flags = flags;
    try {
      TargetConnection target =
          parts.register(new CommandTarget(command, targetText, "restore", _ -> {})).connection();
      repository =
          target
              .open()
              .orElseThrow(() ->
                  new CommandFailure(
                      "There is no repository in " + target + ".", CommandFailure.NOT_FOUND));
    } catch (IOException | RuntimeException e) {
      try (parts) {
        throw e;
      }
    }
  }

  /** Reads the history, and reports the snapshots that cannot be read. */
  private SnapshotHistory readHistory(FailureLog failures) throws IOException {
    Snapshots.Listing listing = repository.listing();
    listing.damagedPaths().forEach(path -> failures.add(path, "this snapshot cannot be read"));
    return SnapshotHistory.of(listing);
  }

  void printList(FailureLog failures) throws IOException {
    SnapshotHistory all = readHistory(failures);
    Optional<BackupSnapshot> usual = all.toRestore("", Instant.MAX);
    String format = "%-8s  %-20s  %11s  %8s  %8s  %s";
    command
        .out()
        .println(format.formatted("id", "time", "objects", "size", "added", "").stripTrailing());
    for (BackupSnapshot each : all.all()) {
      BackupSnapshot.Facts facts = each.facts();
      List<String> notes = new ArrayList<>();
      if (facts.kind() == BackupSnapshot.Kind.MANUAL) {
        notes.add("manual");
      }
      if (!facts.isComplete()) {
        notes.add("incomplete");
      }
      if (usual.filter(it -> !it.isOf(facts.store())).isPresent()) {
        notes.add("of the store " + facts.store());
      }
      if (each.isBackup()) {
        command
            .out()
            .println(
                format
                    .formatted(
                        each.name(),
                        Display.timeInSeconds(each.time()),
                        String.format(Locale.ROOT, "%,d", facts.objects()),
                        Display.size(facts.bytes()),
                        Display.size(facts.addedBytes()),
                        String.join(", ", notes))
                    .stripTrailing());
      }
    }
  }

  /**
   * Chooses the snapshot, and says which it is.
   *
   * @param store see {@link SnapshotHistory#toRestore}
   * @param readsMany whether more than one object is wanted
   */
  void choose(String store, boolean readsMany, FailureLog failures) throws IOException {
    lock = parts.register(repository.lock(false));
    history = readHistory(failures);
    InstantSource clock = command.context().clock();
    snapshot = flags.choose(history, store, clock);
    PrintWriter messages = command.messages();
    messages.printf(
        "Reading %s, with %s.%n", snapshot, Display.count(snapshot.facts().objects(), "object"));
    flags
        .newerThan(snapshot, history, clock)
        .ifPresent(newer ->
            messages.printf(
                "The newer %s has %s, and is %s. --snapshot %s takes it.%n",
                newer,
                Display.count(newer.facts().objects(), "object"),
                newer.facts().isComplete() ? "not of the same store as that one" : "incomplete",
                newer.name()));
    if (snapshot.stop().equals(Optional.of(Stop.DATA_LOST))) {
      messages.println("Earlier snapshots have more than twice as much. --list shows them.");
    }
    session = parts.register(repository.session(readsMany));
  }

  /** Reads all of the snapshot but its values, as far as a key or folder needs it. */
  Archive read(String keyOrFolder, FailureLog failures) throws IOException {
    return parts.register(
        SnapshotArchive.read(
            snapshot,
            session.reader(),
            repository.around().tempFiles(),
            new SnapshotArchive.Scope(
                keyOrFolder,
                file -> file.details().line().key().startsWith(keyOrFolder),
                path ->
                    failures.add(
                        "The folder " + path + " of the snapshot",
                        "it is damaged or missing in the repository"))));
  }

  Optional<String> secret() throws IOException {
    return StoreSecret.of(snapshot, history, session.reader());
  }

  /** Records that a new store has all of the snapshot, so that its server may remove old ones. */
  void passOnTo(RemoteKeys keys) throws IOException {
    String store = Strings.nullToEmpty(keys.nodeInfo().cluster());
    if (snapshot.isOf(store)) {
      return;
    }
    try {
      var _ =
          repository.add(
              snapshot
                  .facts()
                  .withStore(store)
                  .withKind(BackupSnapshot.Kind.RESTORED)
                  .withAddedBytes(0),
              command.context().clock().instant(),
              snapshot.tree(),
              SnapshotHistory.Observations.NONE,
              lock);
    } catch (IOException e) {
      command
          .messages()
          .println(
              "The restore is complete, but the repository could not be given to the new store: "
                  + CommandFailure.of(e).getMessage()
                  + " If its server makes backups there, kittenfs status names the next step.");
    }
  }

  @Override
  public void close() throws IOException {
    parts.close();
  }
}
