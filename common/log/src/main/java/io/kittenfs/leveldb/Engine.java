package io.kittenfs.leveldb;

import io.kittenfs.files.BootId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.slf4j.LoggerFactory;

/**
 * Opens databases: LevelDB in C++ or in Java, which can open each other's directories, or the
 * memory of a test. Thread-safe.
 */
public interface Engine {
  /**
   * The engine for this choice. Loads the native library at most once in a process.
   *
   * @param libraryDirectory a directory for the native library, used by this node alone, on a file
   *     system that allows execution
   * @throws IOException when the choice is NATIVE and the library does not load; the message gives
   *     the reason
   */
  static Engine choose(EngineChoice choice, Path libraryDirectory) throws IOException {
    return choose(choice, libraryDirectory, System.getProperty("os.name"), BootId.read());
  }

  /**
   * Chooses the engine like {@link #choose(EngineChoice, Path)}, but for the given operating system
   * and boot id instead of those of this machine.
   *
   * @param osName as in {@code os.name}
   * @param bootId the id of the system's current boot, from {@link BootId#read}; empty if there is
   *     none
   */
  static Engine choose(
      EngineChoice choice, Path libraryDirectory, String osName, Optional<String> bootId)
      throws IOException {
    if (choice == EngineChoice.NATIVE) {
      return NativeEngine.load(libraryDirectory, bootId);
    }
    if (choice == EngineChoice.AUTO && NativeEngine.isDurableOn(osName)) {
      try {
        return NativeEngine.load(libraryDirectory, bootId);
      } catch (IOException e) {
        LoggerFactory.getLogger(Engine.class).info("Using LevelDB in Java: {}", e.getMessage());
      }
    }
    return new JavaEngine(bootId);
  }

  /** {@code native} or {@code java}, for messages and identity files. */
  String name();

  /** Creates the directory of a database, unless it exists. */
  default void prepare(Path directory) throws IOException {
    Files.createDirectories(directory);
  }

  /**
   * Opens or creates a database in this existing directory. Only {@link Database} calls this, so
   * that nothing else uses the result.
   *
   * @throws IOException when the directory cannot be used
   */
  EngineDatabase open(Path directory) throws IOException;

  /**
   * A variant of this engine that divides the memory for write buffers and the block cache among
   * several databases. Their number is queried whenever a database opens.
   */
  default Engine sharedBy(IntSupplier databaseCount) {
    return this;
  }
}
