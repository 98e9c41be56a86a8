package io.kittenfs.cli;

import io.kittenfs.tasks.SystemScheduler;
import io.kittenfs.tasks.TaskQueue;
import java.io.Closeable;
import java.io.IOException;
import java.security.Security;
import java.util.Locale;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/** Starts a KittenFS process, and shuts it down cleanly. */
public final class NodeProcess {
  private NodeProcess() {}

  /** Executes a command line, and ends the process if that fails. */
  public static void run(Supplier<CommandLine> command, String[] arguments) {
    // Programs read the log, so its dates must not depend on the locale.
    Locale.setDefault(Locale.ROOT);
    // DNS answers are cached only briefly, because a container that restarts keeps its host name
    // but gets a new address.
    Security.setProperty("networkaddress.cache.ttl", "2");
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
    int exitCode = command.get().execute(arguments);
    if (exitCode != CommandLine.ExitCode.OK) {
      System.exit(exitCode);
    }
  }

  /** Keeps the heap of a node small, and closes the node when the process is stopped. */
  public static void runUntilExit(Closeable node) {
    if (Boolean.getBoolean(HeapTrim.ENABLING_PROPERTY)) {
      Runtime java = Runtime.getRuntime();
      new TaskQueue(new SystemScheduler(), "heap-trim")
          .runEvery(
              HeapTrim.INTERVAL,
              new HeapTrim(() -> java.totalMemory() - java.freeMemory(), java::gc)::poll);
    }
    Runtime.getRuntime().addShutdownHook(new Thread(() -> close(node), "shutdown"));
  }

  private static void close(Closeable node) {
    try {
      node.close();
    } catch (IOException e) {
      LoggerFactory.getLogger(NodeProcess.class).error("KittenFS did not stop cleanly", e);
    }
  }
}
