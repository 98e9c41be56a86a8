package io.kittenfs.app.backups;

import com.google.common.hash.HashCode;
import io.kittenfs.commands.snapshots.Retention;
import io.kittenfs.commands.targets.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * How a server makes its backups.
 *
 * @param period the time from the start of one to the start of the next
 * @param rate the most bytes a second to and from the target
 */
public record BackupSettings(
    Target target, Duration period, Retention retention, Optional<Long> rate) {

  /** Each pack is read back once in this time. */
  private static final Duration READ_BACK_CYCLE = Duration.ofDays(30);

  /** The packs that a backup at this time reads back. Their ids are spread evenly. */
  Predicate<HashCode> packsToRead(Instant now) {
    long shares = READ_BACK_CYCLE.dividedBy(period);
    long turn = Math.floorMod(now.getEpochSecond() / period.toSeconds(), shares);
    return pack -> Math.floorMod(pack.asLong(), shares) == turn;
  }
}
