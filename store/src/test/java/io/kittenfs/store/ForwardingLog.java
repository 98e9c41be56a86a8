package io.kittenfs.store;

import io.kittenfs.log.Command;
import io.kittenfs.log.CommandLog;
import io.kittenfs.log.Leadership;
import io.kittenfs.log.LogStatus;
import io.kittenfs.tasks.Scheduler;
import io.kittenfs.tasks.SystemScheduler;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** A log that forwards every call to another one; tests override parts of it. */
class ForwardingLog implements CommandLog {
  private final Scheduler scheduler = new SystemScheduler();
  private final CommandLog log;

  ForwardingLog(CommandLog log) {
    this.log = log;
  }

  @Override
  public <R> CompletableFuture<R> submit(Command<R> command) {
    return log.submit(command);
  }

  @Override
  public <R> R submitAndWait(Command<R> command) {
    return CommandLog.await(scheduler, submit(command));
  }

  @Override
  public void awaitReadable() {
    log.awaitReadable();
  }

  @Override
  public CompletableFuture<Void> readable() {
    return log.readable();
  }

  @Override
  public void requireLeader() {
    log.requireLeader();
  }

  @Override
  public LogStatus status() {
    return log.status();
  }

  @Override
  public OptionalLong pendingWrite() {
    return log.pendingWrite();
  }

  @Override
  public long commandIndex() {
    return log.commandIndex();
  }

  @Override
  public void makeDurable() {
    log.makeDurable();
  }

  @Override
  public void onLeadership(Leadership listener) {
    log.onLeadership(listener);
  }

  @Override
  public void close() {
    log.close();
  }
}
