package io.kittenfs.commands.snapshots;

import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.TempFiles;
import io.kittenfs.commands.restic.Storage;
import io.kittenfs.commands.restic.Surroundings;
import io.kittenfs.commands.targets.Target;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.IntConsumer;

/**
 * The target that a command works on. Ctrl-C leaves neither a lock nor temporary files behind. Used
 * by one thread.
 */
public final class CommandTarget implements Closeable {
  private final Closer parts = Closer.create();
  private final Thread shutdownHook = new Thread(this::closeAtShutdown, "shutdown");
  private final TargetConnection connection;

  /**
   * @param verb says in the command's locks what it does
   * @param progress gets the number of bytes that go to or come from the target
   */
  public CommandTarget(ClientCommand command, String text, String verb, IntConsumer progress)
      throws IOException {
    Target target = new Target(text, command.variables(), command.context().files());
    Storage storage = target.open(progress);
    Path directory = Files.createTempDirectory("kittenfs-");
    parts.register(
        () -> MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE));
    connection =
        parts.register(
            new TargetConnection(
                target,
                storage,
                Surroundings.ofProcess(TempFiles.in(directory), command.context().clock()),
                "kittenfs " + verb + " " + UUID.randomUUID()));
    Runtime.getRuntime().addShutdownHook(shutdownHook);
  }

  public TargetConnection connection() {
    return connection;
  }

  private synchronized void closeParts() throws IOException {
    parts.close();
  }

  private void closeAtShutdown() {
    try {
      closeParts();
    } catch (IOException e) {
      // A lock that stays becomes stale, and nobody can be told any more.
    }
  }

  @Override
  public void close() throws IOException {
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException e) {
      // The process is ending, and the hook runs.
    }
    closeParts();
  }
}
