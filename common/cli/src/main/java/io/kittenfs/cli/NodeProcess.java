package io.kittenfs.cli;

import java.io.Closeable;
import java.io.IOException;
import java.security.Security;
import java.util.Locale;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/** The beginning and the end of a process of KittenFS. */
public final class NodeProcess {
  private NodeProcess() {}

  /** Executes a command line, and ends the process if that fails. */
  public static void run(Supplier<CommandLine> command, String[] arguments) {
    // Programs read the log, so its dates must not depend on the locale.
    Locale.setDefault(Locale.ROOT);
    // A container that restarts keeps its name, but not its address.
    Security.setProperty("networkaddress.cache.ttl", "2");
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
    int exitCode = command.get().execute(arguments);
    if (exitCode != CommandLine.ExitCode.OK) {
      System.exit(exitCode);
    }
  }

  /** Closes a node when the process is stopped. */
  public static void closeAtExit(Closeable node) {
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
