package io.kittenfs.store.runtime;

import io.kittenfs.error.ErrorCode;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.CheckedTime;
import io.kittenfs.tasks.Scheduler;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The clock of a store, whose time is part of its commands. Versions never fall, so a clock that is
 * far ahead would permanently move the time of every copy forward. Thread-safe.
 *
 * @param source the wall clock, which also dates files
 * @param checked its time for commands and sweeps
 * @param steady as {@link System#nanoTime}, a clock that is never set
 * @param objection why commands must not use this time, and what to do about it, as a message;
 *     empty while they may
 * @param scheduler runs the background work of the store
 */
public record StoreClock(
    InstantSource source,
    Supplier<CheckedTime> checked,
    LongSupplier steady,
    Supplier<Optional<String>> objection,
    Scheduler scheduler) {
  /** A clock that is compared with no other. */
  public StoreClock(
      InstantSource source,
      LongSupplier steady,
      Supplier<Optional<String>> objection,
      Scheduler scheduler) {
    this(source, () -> CheckedTime.trusted(source.millis()), steady, objection, scheduler);
  }

  /**
   * The time for a command, in milliseconds since 1970.
   *
   * @throws KittenException UNAVAILABLE while commands must not use this clock
   */
  long millisForCommand() {
    Optional<String> why = objection.get();
    if (why.isPresent()) {
      throw new KittenException(ErrorCode.UNAVAILABLE, why.get());
    }
    return checked.get().forDating();
  }

  /**
   * The time by which keys expire. While commands must not use this clock, this is 0: then a key
   * expires only by the versions in the store.
   */
  public long millisForExpiry() {
    return objection.get().isPresent() ? 0 : checked.get().forDating();
  }

  /** The time by which sweeps delete; empty while they must wait. */
  public OptionalLong millisForDeleting() {
    return objection.get().isPresent() ? OptionalLong.empty() : checked.get().forDeleting();
  }
}
