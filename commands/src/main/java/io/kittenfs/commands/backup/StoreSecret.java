package io.kittenfs.commands.backup;

import com.google.common.collect.Iterables;
import io.kittenfs.access.Credential;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.restic.BlobReader;
import io.kittenfs.commands.restic.DamageException;
import io.kittenfs.commands.restic.Session;
import io.kittenfs.commands.snapshots.BackupRepository;
import io.kittenfs.commands.snapshots.BackupSnapshot;
import io.kittenfs.commands.snapshots.SnapshotHistory;
import io.kittenfs.error.ErrorCode;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Finds a store's secret among what a caller has, and in backups. No route returns it. */
public final class StoreSecret {
  private record Sender(String kind, List<String> rights) {}

  private StoreSecret() {}

  private static Sender senderOf(RemoteKeys keys) throws IOException {
    return keys.ask("/whoami", Sender.class);
  }

  /** Fails unless the caller may read all that a snapshot has. */
  static void requireAdmin(RemoteKeys keys) throws IOException {
    if (!senderOf(keys).rights().contains(Credential.Right.ADMIN.wireName())) {
      throw new CommandFailure(
          "A snapshot has the whole store with its users, so it needs a token with the admin right.");
    }
  }

  /** Whether a client logs in with the secret of its store. */
  private static boolean isTokenOf(RemoteKeys keys) throws IOException {
    try {
      return senderOf(keys).kind().equals("secret");
    } catch (CommandFailure e) {
      if (e.hasStatusOf(ErrorCode.UNAUTHENTICATED)) {
        return false;
      }
      throw e;
    }
  }

  /**
   * The store with the saved secret as its token, since a new store knows no other that the user
   * has.
   *
   * @param needsUsers whether to refuse a store in which the saved users could not work
   */
  static RemoteKeys logIn(
      ClientCommand command, RemoteKeys keys, String secret, Archive backup, boolean needsUsers)
      throws IOException {
    RemoteKeys withSecret = command.connectWithToken(secret);
    if (isTokenOf(withSecret)) {
      return withSecret;
    }
    Manifest manifest = backup.manifest().orElse(Manifest.DAMAGED);
    if (needsUsers
        && manifest.settings().filter(SettingsDocument::hasTokens).isPresent()
        && !manifest.isOfStore(keys.storeId())) {
      throw new CommandFailure(
          "The saved users, keys and links need the old store's secret, which this store lacks."
              + " Nothing was restored. Start the server on empty disks, with KITTEN_BACKUP_TO and"
              + " KITTEN_BACKUP_PASSWORD and without a secret: it then takes the old one."
              + " --print-secret shows it, and --settings goes on without it.");
    }
    return keys;
  }

  /** Whether the store lets everybody in. */
  static boolean isUnneeded(RemoteKeys keys) throws IOException {
    return senderOf(keys).kind().equals("anybody");
  }

  /** The variable of a command that has the secret of its store. */
  static Optional<String> inVariablesOf(ClientCommand command) throws IOException {
    for (String variable : List.of("KITTEN_TOKEN", "KITTEN_CLUSTER_SECRET")) {
      Optional<String> text = EnvironmentDefaults.read(command.variables(), variable);
      if (text.isPresent() && isTokenOf(command.connectWithToken(text.get()))) {
        return text;
      }
    }
    return Optional.empty();
  }

  /** The secret in a snapshot or, if it has none, in the newest one of the same store that has. */
  static Optional<String> of(BackupSnapshot snapshot, SnapshotHistory history, BlobReader blobs)
      throws IOException {
    for (BackupSnapshot other : Iterables.concat(List.of(snapshot), history.all().reversed())) {
      try {
        Optional<String> secret =
            other.isOf(snapshot.facts().store())
                ? SnapshotArchive.secretIn(other, blobs)
                : Optional.empty();
        if (secret.isPresent()) {
          return secret;
        }
      } catch (DamageException e) {
        // Another snapshot may have it. A restore reports the damage of its own.
      }
    }
    return Optional.empty();
  }

  /** The secret of the store that a restore from this repository would bring back. */
  public static Optional<String> in(BackupRepository repository) throws IOException {
    SnapshotHistory history = repository.history();
    Optional<BackupSnapshot> snapshot =
        history.toRestore("", Instant.MAX).or(() -> history.last(BackupSnapshot::isBackup));
    if (snapshot.isEmpty()) {
      return Optional.empty();
    }
    try (Session session = repository.session(false)) {
      return of(snapshot.get(), history, session.reader());
    }
  }
}
