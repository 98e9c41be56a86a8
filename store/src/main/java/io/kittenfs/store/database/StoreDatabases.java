package io.kittenfs.store.database;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.files.Directories;
import io.kittenfs.files.SyncedFile;
import io.kittenfs.leveldb.Database;
import io.kittenfs.leveldb.DatabaseFiles;
import io.kittenfs.leveldb.Engine;
import io.kittenfs.store.record.RowKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The databases in a store's directory. The live one is {@code db} or, once a snapshot was
 * installed, the one that the file {@code LIVE} names: {@code db-1}, {@code db-2}, …. Any other is
 * left over from a snapshot that was not installed. Used by one thread at a time.
 */
public final class StoreDatabases {
  private static final Logger LOGGER = LoggerFactory.getLogger(StoreDatabases.class);
  private static final String FIRST_DATABASE_NAME = "db";

  /** The file that names a live database that turned out to be damaged, with the reason. */
  private static final String QUARANTINE = "QUARANTINE";

  private static final String LIVE = "LIVE";

  private static final Pattern LATER_DATABASE_NAME = Pattern.compile("db-([0-9]{1,9})");

  private final Path store;
  private final Engine engine;

  /** A database that is not live yet. */
  public record NextDatabase(Path directory, Database database) {}

  /** The databases of the store in this directory. */
  public StoreDatabases(Path store, Engine engine) {
    this.store = store;
    this.engine = engine;
  }

  /**
   * Opens the live database, which is created for a new store, and removes the others.
   *
   * @throws QuarantinedException when the live database must be replaced first
   * @throws IOException also when the live database is missing
   */
  public Database openLive() throws IOException {
    Optional<String> quarantined = whyQuarantined();
    if (quarantined.isPresent()) {
      throw new QuarantinedException(quarantined.get());
    }
    Path live = live();
    Directories.create(live);
    // A process that was killed while switching may not have made the name in LIVE durable.
    Directories.sync(store);
    Database database = open(live);
    try {
      removeOthers();
    } catch (IOException | RuntimeException e) {
      database.close();
      throw e;
    }
    return database;
  }

  /** The directory of the live database, which only a new store may lack. */
  private Path live() throws IOException {
    Path live = store.resolve(liveName());
    if (!Files.isDirectory(live) && !(live.endsWith(FIRST_DATABASE_NAME) && all().isEmpty())) {
      throw new NoSuchFileException(
          live.toString(),
          null,
          live.endsWith(FIRST_DATABASE_NAME)
              ? "other databases exist, but the file "
                  + LIVE
                  + ", which names the live one, is missing"
              : "the file " + LIVE + " names this database, but it is missing");
    }
    return live;
  }

  /**
   * Checks the files of a store that is not open, and changes nothing. Returns whether it has a
   * database.
   */
  public static boolean checkFilesAndHasDatabase(Path store) throws IOException {
    if (!Files.isDirectory(store)) {
      return false;
    }
    Path live = new StoreDatabases(store, null).live();
    DatabaseFiles.check(live);
    String[] files = live.toFile().list();
    return files != null && files.length > 0;
  }

  /** The table files of the live database. Some may soon be removed. */
  public List<Path> liveTables() throws IOException {
    try (Stream<Path> files = Files.list(store.resolve(liveName()))) {
      return files.filter(DatabaseFiles::isTable).toList();
    }
  }

  /**
   * The file that exists while the live database, or a value that it names, is known to be damaged.
   */
  Path damageMark() throws IOException {
    return store.resolve(liveName()).resolve("DAMAGED");
  }

  /** The file of {@link SavedDeadBytes}. */
  Path deadBytesFile() throws IOException {
    return store.resolve(liveName()).resolve("DEAD-BYTES");
  }

  /** The file that records how far the verification of the live database has come. */
  public Path verificationFile() throws IOException {
    return store.resolve(liveName()).resolve("VERIFIED");
  }

  private Database open(Path directory) throws IOException {
    return Database.open(directory, engine, RowKeys.residentFamilies());
  }

  private String liveName() throws IOException {
    try {
      String name = Files.readString(store.resolve(LIVE), StandardCharsets.ISO_8859_1);
      if (!LATER_DATABASE_NAME.matcher(name).matches()) {
        throw new IOException(store.resolve(LIVE) + " does not name a database of this store");
      }
      return name;
    } catch (NoSuchFileException e) {
      // Without the file LIVE, no snapshot was ever installed, so the first database is the live
      // one.
      return FIRST_DATABASE_NAME;
    }
  }

  /**
   * Marks the live database as damaged: it cannot be opened until another copy has replaced it.
   * Durable when this returns.
   *
   * @param why the reason, in words
   */
  public void quarantineLive(String why) throws IOException {
    SyncedFile.replace(
        store.resolve(QUARANTINE), (liveName() + "\n" + why).getBytes(StandardCharsets.UTF_8));
  }

  /** The reason why the live database must not be opened; empty if it may be opened. */
  Optional<String> whyQuarantined() throws IOException {
    Optional<byte[]> content = SyncedFile.read(store.resolve(QUARANTINE));
    if (content.isEmpty()) {
      return Optional.empty();
    }
    // The mark applies only to the database that it names.
    String text = new String(content.get(), StandardCharsets.UTF_8);
    String start = liveName() + "\n";
    return text.startsWith(start) ? Optional.of(text.substring(start.length())) : Optional.empty();
  }

  /** Creates an empty database. */
  public NextDatabase openNext() throws IOException {
    int last = 0;
    for (Path directory : all()) {
      Matcher later = LATER_DATABASE_NAME.matcher(directory.getFileName().toString());
      last = later.matches() ? Math.max(last, Integer.parseInt(later.group(1))) : last;
    }
    Path directory = store.resolve(FIRST_DATABASE_NAME + "-" + (last + 1));
    Directories.create(directory);
    try {
      return new NextDatabase(directory, open(directory));
    } catch (IOException | RuntimeException e) {
      remove(directory);
      throw e;
    }
  }

  /**
   * Makes the next database the live one, permanently.
   *
   * @param live the open database that has been live until now
   * @throws IOException as {@link Database#replace}
   */
  public void switchTo(NextDatabase next, Database live) throws IOException {
    next.database().sync();
    Directories.sync(next.directory());
    // Written before the switch, so that nothing has changed if the disk is full.
    Path written = store.resolve(LIVE + ".new");
    SyncedFile.write(written, next.directory().getFileName().toString());
    live.replace(next.database(), () -> Directories.moveInto(written, store.resolve(LIVE)));
    try {
      removeOthers();
    } catch (IOException e) {
      LOGGER.warn(
          "Unused databases could not be removed; the next opening of this store removes them", e);
    }
  }

  /**
   * Closes the next database, makes it the live one permanently, and ends any quarantine. Use this
   * instead of {@link #switchTo(Next, Database)} while the store is not open.
   */
  public void switchTo(NextDatabase next) throws IOException {
    next.database().close();
    Directories.sync(next.directory());
    byte[] name = next.directory().getFileName().toString().getBytes(StandardCharsets.ISO_8859_1);
    SyncedFile.replace(store.resolve(LIVE), name);
    removeOthers();
    Files.deleteIfExists(store.resolve(QUARANTINE));
  }

  /**
   * Discards a database that is not live. If the disk failed while switching to it, it is unknown
   * which database is live: then both stay.
   */
  public void discard(NextDatabase next) {
    try {
      next.database().close();
    } catch (IOException e) {
      LOGGER.warn("The discarded database {} did not close cleanly", next.directory(), e);
    }
    try {
      if (!next.directory().endsWith(liveName())) {
        remove(next.directory());
      }
    } catch (IOException e) {
      LOGGER.warn(
          "The next opening of this store removes {}, unless it is live", next.directory(), e);
    }
  }

  /** Removes the databases of snapshots that were not installed. */
  public void removeOthers() throws IOException {
    String live = liveName();
    for (Path directory : all()) {
      if (!directory.endsWith(live)) {
        remove(directory);
      }
    }
  }

  /**
   * Deletes the directory of an unused database. A failure is only logged: the database does no
   * harm, and the next opening of the store tries again.
   */
  private static void remove(Path directory) {
    try {
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      LOGGER.warn("The unused database {} cannot be removed", directory, e);
    }
  }

  private List<Path> all() throws IOException {
    List<Path> all = new ArrayList<>();
    try (DirectoryStream<Path> entries =
        Files.newDirectoryStream(store, StoreDatabases::isDatabaseDirectory)) {
      entries.forEach(all::add);
    }
    return all;
  }

  private static boolean isDatabaseDirectory(Path entry) {
    String name = entry.getFileName().toString();
    return name.equals(FIRST_DATABASE_NAME) || LATER_DATABASE_NAME.matcher(name).matches();
  }
}
