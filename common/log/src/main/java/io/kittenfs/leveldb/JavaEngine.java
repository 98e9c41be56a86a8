package io.kittenfs.leveldb;

import io.kittenfs.files.BootId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.iq80.leveldb.fileenv.EnvImpl;
import org.iq80.leveldb.fileenv.MmapLimiter;
import org.iq80.leveldb.impl.DbImpl;

/** LevelDB in Java (io.github.pcmind:leveldb): runs wherever Java does. */
final class JavaEngine implements Engine {
  /**
   * The size of the write buffer. It stays at LevelDB's default, because this engine keeps the
   * buffer on the heap, which may be small.
   */
  private static final int WRITE_BUFFER_BYTES = 4 << 20;

  private final Optional<String> bootId;
  private final IntSupplier databaseCount;

  /**
   * Creates the engine.
   *
   * @param bootId the id of the system's current boot, from {@link BootId#read}; empty if there is
   *     none
   */
  JavaEngine(Optional<String> bootId) {
    this(bootId, () -> 1);
  }

  private JavaEngine(Optional<String> bootId, IntSupplier databaseCount) {
    this.bootId = bootId;
    this.databaseCount = databaseCount;
  }

  @Override
  public Engine sharedBy(IntSupplier count) {
    return new JavaEngine(bootId, count);
  }

  @Override
  public String name() {
    return "java";
  }

  @Override
  public EngineDatabase open(Path directory) throws IOException {
    // Without memory maps: unmapping needs an internal API that newer JDKs warn about, and Windows
    // cannot delete a file that is still mapped.
    return new LevelDbDirectory(
        directory,
        bootId,
        /* mapsFiles= */ false,
        () ->
            new DbImpl(
                DatabaseOptions.create(WRITE_BUFFER_BYTES, databaseCount.getAsInt()),
                directory.toString(),
                new WholeWritesEnv(EnvImpl.createEnv(MmapLimiter.newLimiter(0)))));
  }
}
