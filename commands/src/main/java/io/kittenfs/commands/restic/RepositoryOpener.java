package io.kittenfs.commands.restic;

import com.fasterxml.jackson.core.JacksonException;
import com.google.common.hash.HashCode;
import com.google.common.io.ByteSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;

/** Opens the repository in a storage with its password, or makes one. */
public record RepositoryOpener(Storage storage, String password, Surroundings around) {
  private static final int MIN_PASSWORD_LENGTH = 8;

  /** Key files and the configuration are smaller by far. */
  private static final Optional<Storage.Range> SMALL_FILE =
      Optional.of(new Storage.Range(0, 64 << 10));

  /**
   * An irreducible polynomial of degree 53, which the format requires. Only restic uses it, to cut
   * the files of its own snapshots.
   */
  private static final String POLYNOMIAL = "25b468838dcb75";

  private record Config(int version, String id, String chunkerPolynomial) {}

  /** Empty if the storage has no repository. */
  public Optional<Repository> open() throws IOException {
    Optional<ByteSource> sealed = readSmall(Storage.CONFIG);
    if (sealed.isEmpty()) {
      return Optional.empty();
    }
    CipherKey key =
        findKey().orElseThrow(() -> new DamageException("the repository has no key file"));
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    if (!key.unseal(sealed.get(), json)) {
      throw Repository.damaged(Storage.CONFIG);
    }
    int version = Repository.JSON.readValue(json.toByteArray(), Config.class).version();
    if (version < 1 || version > Repository.VERSION) {
      throw new IOException(
          "The repository in %s has version %d, which this KittenFS cannot use."
              .formatted(storage, version));
    }
    return Optional.of(new Repository(storage, key, version, around));
  }

  /** Makes a repository where {@link #open} has found none. */
  public Repository create() throws IOException {
    storage.prepare();
    // An attempt that was interrupted may have left its key, and restic takes the first that opens.
    Optional<CipherKey> earlier = findKey();
    CipherKey key = earlier.isPresent() ? earlier.get() : createKey();
    Config config =
        new Config(
            Repository.VERSION, HashCode.fromBytes(around.randomBytes(32)).toString(), POLYNOMIAL);
    ByteArrayOutputStream sealed = new ByteArrayOutputStream();
    key.seal(ByteSource.wrap(Repository.JSON.writeValueAsBytes(config)), sealed, around.random());
    storage.write(Storage.CONFIG, ByteSource.wrap(sealed.toByteArray()));
    return new Repository(storage, key, Repository.VERSION, around);
  }

  /** The SHA-256 of the file that identifies the repository; empty if there is none. */
  public Optional<HashCode> digestOfConfig() throws IOException {
    Optional<ByteSource> config = readSmall(Storage.CONFIG);
    return config.isPresent() ? Optional.of(Repository.idOf(config.get())) : Optional.empty();
  }

  private CipherKey createKey() throws IOException {
    if (password.length() < MIN_PASSWORD_LENGTH) {
      throw new IOException(
          "The password of a new repository needs at least %d characters."
              .formatted(MIN_PASSWORD_LENGTH));
    }
    CipherKey key = CipherKey.of(around.randomBytes(CipherKey.KEY_BYTES));
    ByteSource file =
        ByteSource.wrap(
            Repository.JSON.writeValueAsBytes(
                KeyFile.of(key, password, around.scryptCost(), around)));
    storage.write(Repository.pathOf(Storage.KEYS, Repository.idOf(file)), file);
    return key;
  }

  /** Empty if there is no key file. Fails if the password opens none of them. */
  private Optional<CipherKey> findKey() throws IOException {
    List<HashCode> ids = Repository.list(storage, Storage.KEYS);
    Optional<String> damagedPath = Optional.empty();
    for (HashCode id : ids) {
      Optional<KeyFile> file = readKeyFile(id);
      Optional<CipherKey> key = file.isPresent() ? file.get().open(password) : Optional.empty();
      if (key.isPresent()) {
        return key;
      }
      if (file.isEmpty()) {
        damagedPath = Optional.of(Repository.pathOf(Storage.KEYS, id));
      }
    }
    if (damagedPath.isPresent()) {
      throw Repository.damaged(damagedPath.get());
    }
    if (!ids.isEmpty()) {
      throw new IOException("The password does not open the repository in " + storage + ".");
    }
    return Optional.empty();
  }

  /** Empty if it is damaged. */
  private Optional<KeyFile> readKeyFile(HashCode id) throws IOException {
    Optional<ByteSource> file = readSmall(Repository.pathOf(Storage.KEYS, id));
    try {
      return file.isPresent() && Repository.idOf(file.get()).equals(id)
          ? Optional.of(Repository.JSON.readValue(file.get().read(), KeyFile.class))
              .filter(KeyFile::isUsable)
          : Optional.empty();
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }

  private Optional<ByteSource> readSmall(String path) throws IOException {
    try (Buffer file = new Buffer(around.tempFiles())) {
      storage.read(path, SMALL_FILE, file);
      return Optional.of(ByteSource.wrap(file.bytes().read()));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** Leaves out the password. */
  @Override
  public String toString() {
    return storage.toString();
  }
}
