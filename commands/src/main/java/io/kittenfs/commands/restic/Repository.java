package io.kittenfs.commands.restic;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.io.ByteSource;
import io.kittenfs.api.internal.ApiJson;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The files of a repository whose key is known: it names, encrypts and decrypts them. Thread-safe.
 */
public final class Repository {
  static final ObjectMapper JSON = ApiJson.builder().build();

  static final String PACKS = "data";
  static final String INDEX = "index";
  static final String LOCKS = "locks";
  static final String SNAPSHOTS = "snapshots";

  /** The first version with compression, and the last that this program knows. */
  static final int VERSION = 2;

  /** The first byte of a file with compressed JSON. */
  private static final byte COMPRESSED = 2;

  private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");

  private final Storage storage;
  private final CipherKey key;
  private final boolean allowsCompression;
  private final Surroundings around;
  private final Compression compression;

  Repository(Storage storage, CipherKey key, int version, Surroundings around) throws IOException {
    this.storage = storage;
    this.key = key;
    this.allowsCompression = version >= VERSION;
    this.around = around;
    this.compression = new Compression(around.tempFiles());
  }

  public Surroundings around() {
    return around;
  }

  Storage storage() {
    return storage;
  }

  CipherKey key() {
    return key;
  }

  Compression compression() {
    return compression;
  }

  boolean allowsCompression() {
    return allowsCompression;
  }

  Buffer newBuffer() {
    return new Buffer(around.tempFiles());
  }

  static HashCode idOf(ByteSource bytes) throws IOException {
    return bytes.hash(Hashing.sha256());
  }

  /** The id in the name of a file; empty for other files, which restic ignores as well. */
  static Optional<HashCode> idIn(String path) {
    return Optional.of(path.substring(path.lastIndexOf('/') + 1))
        .filter(ID.asMatchPredicate())
        .map(HashCode::fromString);
  }

  static String pathOf(String folder, HashCode id) {
    String name = id.toString();
    return folder + "/" + (folder.equals(PACKS) ? name.substring(0, 2) + "/" : "") + name;
  }

  /** The first digits of an id, as restic shows it. */
  public static String shortName(HashCode id) {
    return id.toString().substring(0, 8);
  }

  /** The ids of the files in a folder, in the order of their names. */
  static List<HashCode> list(Storage storage, String folder) throws IOException {
    List<HashCode> ids = new ArrayList<>();
    storage.list(folder, (path, _) -> idIn(path).ifPresent(ids::add));
    ids.sort(Comparator.comparing(HashCode::toString));
    return ids;
  }

  List<HashCode> list(String folder) throws IOException {
    return list(storage, folder);
  }

  /** Stores a document in a new file, and returns the id of that file. */
  HashCode save(String folder, Object document) throws IOException {
    ByteSource json = ByteSource.wrap(JSON.writeValueAsBytes(document));
    try (Buffer packed = compression.compress(json);
        Buffer file = newBuffer()) {
      ByteSource marked =
          ByteSource.concat(ByteSource.wrap(new byte[] {COMPRESSED}), packed.bytes());
      key.seal(allowsCompression ? marked : json, file.openStream(), around.random());
      HashCode id = idOf(file.bytes());
      storage.write(pathOf(folder, id), file.bytes());
      return id;
    }
  }

  /** Reads a document that is small. Fails as {@link #loadJson} does. */
  <T> T load(String folder, HashCode id, Class<T> type) throws IOException {
    try (Buffer json = loadJson(folder, id)) {
      return JSON.readValue(json.bytes().read(), type);
    } catch (JacksonException e) {
      throw damaged(pathOf(folder, id));
    }
  }

  /**
   * Reads the JSON of a document.
   *
   * @throws NoSuchFileException if the file is gone
   * @throws DamageException if it has wrong bytes
   */
  Buffer loadJson(String folder, HashCode id) throws IOException {
    String path = pathOf(folder, id);
    try (Buffer file = newBuffer();
        Buffer plain = newBuffer()) {
      storage.read(path, Optional.empty(), file);
      if (!key.unseal(file.bytes(), plain.openStream())) {
        throw damaged(path);
      }
      ByteSource bytes = plain.bytes();
      return Arrays.equals(bytes.slice(0, 1).read(), new byte[] {COMPRESSED})
          ? compression.decompress(bytes.slice(1, Long.MAX_VALUE), Long.MAX_VALUE)
          : Buffer.filledBy(around.tempFiles(), bytes::copyTo);
    }
  }

  static DamageException damaged(String path) {
    return new DamageException("the file " + path + " of the repository is damaged");
  }

  void delete(String folder, HashCode id) throws IOException {
    storage.delete(pathOf(folder, id));
  }

  /**
   * Whether files in a folder may be written and deleted. Finds that out with a file that restic
   * ignores, and that stays if the answer is no.
   */
  boolean mayDeleteIn(String folder) throws IOException {
    String probe = folder + "/kittenfs-may-delete";
    try {
      // A target may forbid to replace the probe that an earlier call has left.
      storage.delete(probe);
      storage.write(probe, ByteSource.empty());
      storage.delete(probe);
      return true;
    } catch (AccessDeniedException e) {
      return false;
    }
  }

  /** Whether the target lets snapshots be removed, and their space be freed. */
  public boolean allowsRemoval() throws IOException {
    return mayDeleteIn(INDEX) && mayDeleteIn(LOCKS);
  }
}
