package io.kittenfs.store;

import io.kittenfs.log.Command;
import io.kittenfs.log.CommandLog;
import io.kittenfs.store.command.CountCommand;
import io.kittenfs.store.command.IndexCommand;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Keeps a store without indexes and counters, like one of 1.0.0, until a test upgrades it. */
final class LogOfAnOldStore extends ForwardingLog {
  private final BooleanSupplier isUpgraded;

  LogOfAnOldStore(CommandLog log, BooleanSupplier isUpgraded) {
    super(log);
    this.isUpgraded = isUpgraded;
  }

  @Override
  public <R> CompletableFuture<R> submit(Command<R> command) {
    boolean upgrades =
        command instanceof IndexCommand.Begin || command.equals(new CountCommand.Begin(false));
    return upgrades && !isUpgraded.getAsBoolean()
        ? CompletableFuture.completedFuture(null)
        : super.submit(command);
  }
}
