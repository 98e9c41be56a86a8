package io.kittenfs.store.command;

import java.util.Optional;

/**
 * Applies another command with the times that it needs to start and check object locks. The
 * components are those of {@link LockTimes}.
 */
public record TimedCommand<R>(
    long passed, long cautious, long maxRetention, long heldUpTo, StoreCommand<R> change)
    implements StoreCommand<R> {
  /** Wraps a command. */
  public TimedCommand(LockTimes times, StoreCommand<R> change) {
    this(times.passed(), times.cautious(), times.maxRetention(), times.heldUpTo(), change);
  }

  @Override
  public R apply(StoreTransaction transaction) {
    transaction.locks().setLockTimes(new LockTimes(passed, cautious, maxRetention, heldUpTo));
    return change.apply(transaction);
  }

  @Override
  public Optional<StoreCommand<?>> wrapped() {
    return Optional.of(change);
  }
}
