package io.kittenfs.worker.cache;

import io.kittenfs.error.KittenException;
import io.kittenfs.keys.KeyOperations;
import io.kittenfs.model.Key;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.TaskQueue;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Removes cached files whose values are deleted or replaced, within ten minutes. A file whose owner
 * cannot be asked is removed, too.
 */
public record CacheSweep(FileCache cache, KeyOperations owners, Scheduler scheduler) {
  private static final Duration PAUSE = Duration.ofSeconds(30);
  private static final Duration ASK_AFTER = Duration.ofMinutes(4);
  private static final Duration REMOVE_AFTER = Duration.ofMinutes(8);

  /** Checks the cached files periodically on this queue, until the queue is closed. */
  public void start(TaskQueue queue) {
    queue.every(PAUSE, () -> run(queue::isStopped));
  }

  private void run(BooleanSupplier isStopped) {
    long end = scheduler.nanoTime() + PAUSE.toNanos();
    cache
        .files()
        .forEach(
            (file, key) -> {
              long now = scheduler.nanoTime();
              long age = now - file.confirmedAt();
              if (age >= REMOVE_AFTER.toNanos()) {
                cache.remove(key, file);
              } else if (age >= ASK_AFTER.toNanos() && now - end < 0 && !isStopped.getAsBoolean()) {
                ask(key, file, now);
              }
            });
  }

  private void ask(Key key, CachedFile file, long now) {
    try {
      if (owners.head(key).filter(file::has).isPresent()) {
        file.confirm(now);
      } else {
        cache.remove(key, file);
      }
    } catch (KittenException e) {
      // The next sweep asks again.
    }
  }
}
