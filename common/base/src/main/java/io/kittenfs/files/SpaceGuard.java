package io.kittenfs.files;

import com.google.common.base.Suppliers;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.tasks.Scheduler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Refuses writes while the disk is nearly full: LevelDB maps its files into memory, and a full disk
 * then ends the process. Safe for many threads.
 */
public final class SpaceGuard {
  private static final long MEBIBYTE = 1 << 20;
  private static final long ASKED_AFTER_MILLIS = 10;

  /** Less than other nodes wait for the answer to a write. */
  private static final Duration MAKE_ROOM_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(25);

  private final LongSupplier usableBytes;
  private final long minFree;
  private final List<Reserve> reserves = new CopyOnWriteArrayList<>();

  /**
   * The deleted values of one store, whose files can give way to new values. Safe for many threads.
   */
  public interface Reserve {
    /** The size of the files that are only kept for undo. */
    long bytes();

    /** Whether files are about to be removed; hastens that. */
    boolean isRemoving();

    /** A time up to which the older values were deleted, in milliseconds; empty without values. */
    OptionalLong olderHalf();

    /** Begins to remove the values that were deleted up to a time. */
    void giveUp(long upToMillis);
  }

  /**
   * @param usableBytes how many bytes the disk can still take, asked at each check
   * @param minFree below this, writes are refused
   */
  public SpaceGuard(LongSupplier usableBytes, long minFree) {
    this.usableBytes = usableBytes;
    this.minFree = minFree;
  }

  /**
   * Watches the disk of this directory. The free space may be a few milliseconds old: no write is
   * fast enough to fill the rest meanwhile.
   */
  public static SpaceGuard of(Path directory, long minFree) {
    return new SpaceGuard(
        Suppliers.memoizeWithExpiration(
                directory.toFile()::getUsableSpace, ASKED_AFTER_MILLIS, TimeUnit.MILLISECONDS)
            ::get,
        minFree);
  }

  /**
   * Whether less than three times the space is free that has to stay so. Data that is only kept for
   * a while should go then.
   */
  public boolean isShort() {
    return usableBytes.getAsLong() / 3 < minFree;
  }

  /**
   * Checks that enough space stays free after this many more bytes.
   *
   * @throws KittenException DISK_FULL otherwise
   */
  public void check(long more) {
    if (usableBytes.getAsLong() - more < minFree) {
      throw new KittenException(
          ErrorCode.DISK_FULL,
          "The disk that would store this is nearly full (less than "
              + minFree / MEBIBYTE
              + " MiB would be left), so nothing was stored. Delete something, add disk space, or"
              + " lower --min-free; reads and deletes still work.");
    }
  }

  /** Adds the deleted values of a store on this disk. */
  public void add(Reserve reserve) {
    reserves.add(reserve);
  }

  /** Removes those of a store that closes. */
  public void remove(Reserve reserve) {
    reserves.remove(reserve);
  }

  /**
   * As {@link #check}, but deleted values give way first, beginning with the oldest. They stay if
   * that would not be enough. May wait for some seconds.
   */
  public void makeRoom(long more, Scheduler scheduler) {
    long end = scheduler.nanoTime() + MAKE_ROOM_TIMEOUT.toNanos();
    while (usableBytes.getAsLong() - more < minFree
        && scheduler.nanoTime() - end < 0
        && giveWay(more)) {
      scheduler.sleepUninterruptibly(POLL_INTERVAL);
    }
    check(more);
  }

  /** Returns whether space is about to become free. */
  private boolean giveWay(long more) {
    // In the order in which a value leaves, so that one that is leaving is counted at least once.
    long kept = reserves.stream().mapToLong(Reserve::bytes).sum();
    if (reserves.stream().anyMatch(Reserve::isRemoving)) {
      return true;
    }
    long left = usableBytes.getAsLong() - more;
    if (left >= minFree || left + kept < minFree) {
      return false;
    }
    OptionalLong upTo =
        reserves.stream().flatMapToLong(reserve -> reserve.olderHalf().stream()).min();
    upTo.ifPresent(time -> reserves.forEach(reserve -> reserve.giveUp(time)));
    return true;
  }
}
