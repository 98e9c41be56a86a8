package io.kittenfs.app.imports;

import io.kittenfs.commands.BoundedPool;
import java.util.List;

/** Works on several keys at once, within a small heap. Closing waits for all of them. */
public final class KeyTasks implements AutoCloseable {
  /**
   * The most tasks that run at once. It is high, so that the writes of small objects share disk
   * syncs.
   */
  private static final int PARALLELISM = 32;

  /**
   * A task holds buffers, such as a block and its parity. So it takes one more place in the pool
   * for each multiple of this number of bytes in its largest version.
   */
  private static final int BYTES_PER_WEIGHT = 256 << 10;

  private static final int VERSIONS_PER_WEIGHT = 16;
  private static final int MAX_WEIGHT = 8;

  private final BoundedPool threads = new BoundedPool(PARALLELISM, PARALLELISM);

  /** Waits until there is room for a task that reads these versions, and starts it. */
  public void run(List<? extends SourceVersion> versions, Runnable task) {
    long largest = versions.stream().mapToLong(SourceVersion::size).max().orElse(0);
    long weight = 1 + largest / BYTES_PER_WEIGHT + versions.size() / VERSIONS_PER_WEIGHT;
    threads.withWeight((int) Math.min(MAX_WEIGHT, weight)).execute(task);
  }

  @Override
  public void close() {
    threads.close();
  }
}
