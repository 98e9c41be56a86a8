package io.kittenfs.commands.snapshots;

import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.restic.RepositoryOpener;
import io.kittenfs.commands.restic.Storage;
import io.kittenfs.commands.restic.Surroundings;
import io.kittenfs.commands.targets.Target;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** The connection to a target, whose repository is opened once. Used by one thread. */
public final class TargetConnection implements Closeable {
  private final Target target;
  private final Storage storage;
  private final RepositoryOpener opener;
  private final String holder;
  private volatile Optional<BackupRepository> opened = Optional.empty();

  /**
   * @param storage of the target; is closed together with this connection
   * @param holder see {@link BackupRepository}
   */
  public TargetConnection(Target target, Storage storage, Surroundings around, String holder) {
    this.target = target;
    this.storage = storage;
    this.opener = new RepositoryOpener(storage, target.password(), around);
    this.holder = holder;
  }

  /** Empty if the target has no repository. */
  public Optional<BackupRepository> open() throws IOException {
    if (opened.isEmpty()) {
      opened = opener.open().map(it -> new BackupRepository(it, holder));
    }
    return opened;
  }

  /**
   * Opens the repository, and makes it if the target has none.
   *
   * @param messages learn of a new repository, since its address may be mistyped
   */
  public BackupRepository openOrCreate(Consumer<String> messages) throws IOException {
    if (open().isEmpty()) {
      messages.accept("There is no repository in " + target + ", so a new one is made.");
      opened = Optional.of(new BackupRepository(opener.create(), holder));
    }
    return opened.orElseThrow();
  }

  /** Makes the next use open the repository anew, in case another has taken its place. */
  public void forget() {
    opened = Optional.empty();
  }

  /** Fails if the repository is in the store, which would save its own backups again and again. */
  public void requireOutside(RemoteKeys store) throws IOException {
    Optional<String> key = target.keyOf(Storage.CONFIG);
    Optional<RemoteKeys.Entry> inStore =
        key.isPresent() ? findIfAvailable(store, key.get()) : Optional.empty();
    if (inStore.isPresent()
        && opener
            .digestOfConfig()
            .filter(it -> it.toString().equals(inStore.get().digest()))
            .isPresent()) {
      throw new CommandFailure(
          target + " is in the store itself, and would be lost with it. Choose another place.");
    }
  }

  /** A store that has lost a disk must still be saved. */
  private static Optional<RemoteKeys.Entry> findIfAvailable(RemoteKeys store, String key)
      throws IOException {
    try {
      return store.find(key);
    } catch (CommandFailure e) {
      if (e.concernsAllKeys()) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Gives up a lock that is still held, and disconnects. Any thread may call this. */
  @Override
  public void close() throws IOException {
    Optional<BackupRepository> repository = opened;
    try (storage) {
      if (repository.isPresent()) {
        repository.get().releaseLock();
      }
    }
  }

  @Override
  public String toString() {
    return target.toString();
  }
}
