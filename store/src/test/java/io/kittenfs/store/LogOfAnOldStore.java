package io.kittenfs.store;

import io.kittenfs.log.Command;
import io.kittenfs.log.CommandLog;
import io.kittenfs.log.LogFactory;
import io.kittenfs.store.command.ClockCommand;
import io.kittenfs.store.command.CountCommand;
import io.kittenfs.store.command.FormatCommand;
import io.kittenfs.store.command.GapsCommand;
import io.kittenfs.store.legacy.UpgradeStep;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;

/** Keeps a store in an earlier format until a test raises it, by dropping the later commands. */
final class LogOfAnOldStore extends ForwardingLog {
  private final IntSupplier format;

  private LogOfAnOldStore(CommandLog log, IntSupplier format) {
    super(log);
    this.format = format;
  }

  static LogFactory inFormat(IntSupplier format) {
    return TestStores.log(log -> new LogOfAnOldStore(log, format));
  }

  @Override
  public <R> CompletableFuture<R> submit(Command<R> command) {
    if (firstFormatWith(command) <= format.getAsInt()) {
      return super.submit(command);
    }
    return command instanceof FormatCommand it
        ? super.submit(new UpgradeStep.FormatSlots(it.slots(), it.owned())).thenApply(_ -> null)
        : CompletableFuture.completedFuture(null);
  }

  private static int firstFormatWith(Command<?> command) {
    return switch (command) {
      case FormatCommand _ -> 8;
      case UpgradeStep.CountOverhead _, ClockCommand.Check _ -> 7;
      case GapsCommand.Begin _ -> 6;
      case UpgradeStep.BeginIndexes _ -> 5;
      case CountCommand.Begin begin when !begin.isAgain() -> 5;
      default -> 1;
    };
  }
}
