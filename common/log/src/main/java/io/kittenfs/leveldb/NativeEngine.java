package io.kittenfs.leveldb;

import io.kittenfs.files.BootId;
import io.kittenfs.files.OpenFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.DBFactory;

/** The C++ LevelDB through JNI (leveldbjni). */
final class NativeEngine implements Engine {
  private static final String LIBRARY_PATH_PROPERTY = "library.leveldbjni.path";

  /**
   * The size of the write buffer. It is large because keys are hashes, so each new table overlaps
   * all existing ones and must be merged with them; a larger buffer makes fewer tables. With 32
   * connections that put 100-byte values, buffers of 4 MiB stall writes four times as long.
   */
  private static final int WRITE_BUFFER_BYTES = DatabaseOptions.WRITE_BUFFER_BYTES;

  /** LevelDB maps this many tables of a process into memory; they need no file descriptor. */
  private static final int MAPPED_TABLES = 1_000;

  /**
   * The most tables that a database keeps open. The limit bounds memory: each table has 2 MB, and
   * each open table that is not memory-mapped takes 60 kB for its index.
   */
  private static final int MAX_OPEN_TABLES = 4_000;

  private final int maxOpenTables;
  private final DBFactory factory;
  private final Optional<String> bootId;
  private final IntSupplier databaseCount;

  private NativeEngine(
      DBFactory factory, Optional<String> bootId, int maxOpenTables, IntSupplier databaseCount) {
    this.databaseCount = databaseCount;
    this.maxOpenTables = maxOpenTables;
    this.factory = factory;
    this.bootId = bootId;
  }

  /**
   * Whether a synced write of this engine survives a loss of power on this system. The libraries
   * for Windows and macOS do not flush the disk's own cache, and the one for Windows replaces a
   * file in two steps; see the package io.kittenfs.leveldb.
   *
   * @param osName as in {@code os.name}
   */
  static boolean isDurableOn(String osName) {
    return osName.equals("Linux");
  }

  /**
   * Loads the native library by unpacking it to {@code libraryDirectory}. The loader uses a new
   * file name at each start, and a killed process leaves its file behind, so this first removes the
   * files of earlier starts.
   *
   * @param bootId the id of the system's current boot, from {@link BootId#read}; empty if there is
   *     none
   */
  static synchronized NativeEngine load(Path libraryDirectory, Optional<String> bootId)
      throws IOException {
    try {
      Files.createDirectories(libraryDirectory);
      removeLeftovers(libraryDirectory);
      if (System.getProperty(LIBRARY_PATH_PROPERTY) == null) {
        System.setProperty(LIBRARY_PATH_PROPERTY, libraryDirectory.toString());
      }
      return new NativeEngine(
          JniDBFactory.factory, bootId, maxOpenTables(OpenFiles.read()), () -> 1);
    } catch (LinkageError e) {
      throw new IOException("The native LevelDB library does not load here: " + e.getMessage(), e);
    }
  }

  /**
   * How many tables a database keeps open. A read from any other table opens it and checks its
   * whole index: with a third of the tables closed, reads are several times slower.
   */
  static int maxOpenTables(OpenFiles files) {
    return Math.min(MAX_OPEN_TABLES, Math.max(MAPPED_TABLES, files.maxFilesPerDatabase()));
  }

  private static void removeLeftovers(Path libraryDirectory) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(libraryDirectory, "*leveldbjni*")) {
      for (Path file : files) {
        try {
          Files.deleteIfExists(file);
        } catch (IOException e) {
          // Windows keeps a loaded library; the next start removes it.
        }
      }
    }
  }

  @Override
  public Engine sharedBy(IntSupplier count) {
    return new NativeEngine(factory, bootId, maxOpenTables, count);
  }

  @Override
  public String name() {
    return "native";
  }

  @Override
  public EngineDatabase open(Path directory) throws IOException {
    renameTables(directory);
    return new LevelDbDirectory(
        directory,
        bootId,
        /* mapsFiles= */ true,
        () ->
            factory.open(
                directory.toFile(),
                DatabaseOptions.create(WRITE_BUFFER_BYTES, databaseCount.getAsInt())
                    .maxOpenFiles(maxOpenTables)));
  }

  /**
   * Renames the tables of the Java engine from {@code .ldb} to {@code .sst}, the only suffix that
   * this LevelDB version knows.
   */
  private static void renameTables(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return;
    }
    try (DirectoryStream<Path> tables = Files.newDirectoryStream(directory, "*.ldb")) {
      for (Path table : tables) {
        String name = table.getFileName().toString();
        Files.move(table, table.resolveSibling(name.replace(".ldb", ".sst")));
      }
    }
  }
}
