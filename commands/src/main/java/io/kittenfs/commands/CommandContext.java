package io.kittenfs.commands;

import com.google.common.util.concurrent.Uninterruptibles;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import okhttp3.Interceptor;

/**
 * What a command gets from its process.
 *
 * @param files resolves the paths among the arguments
 * @param in standard input
 * @param network sees each request to a cluster
 * @param pause waits between attempts
 * @param isAtTerminal whether a person can answer questions
 */
@RecordBuilder
public record CommandContext(
    Map<String, String> environment,
    FileSystem files,
    InputStream in,
    Interceptor network,
    InstantSource clock,
    Consumer<Duration> pause,
    BooleanSupplier isAtTerminal)
    implements CommandContextBuilder.With {
  /** Creates a context without a terminal, as in a script, where nobody can answer questions. */
  public CommandContext(
      Map<String, String> environment,
      FileSystem files,
      InputStream in,
      Interceptor network,
      InstantSource clock,
      Consumer<Duration> pause) {
    this(environment, files, in, network, clock, pause, () -> false);
  }

  /** The context of this process, with these variables. */
  public static CommandContext ofProcess(Map<String, String> environment) {
    return new CommandContext(
        environment,
        FileSystems.getDefault(),
        System.in,
        chain -> chain.proceed(chain.request()),
        InstantSource.system(),
        Uninterruptibles::sleepUninterruptibly,
        CommandContext::hasTerminal);
  }

  private static boolean hasTerminal() {
    // Select the basic console provider. With the default one, Java 22 to 24 return a console even
    // if input or output is a pipe.
    System.setProperty("jdk.console", "java.base");
    return Optional.ofNullable(System.console()).isPresent();
  }

  /** The time zone of the user. */
  ZoneId zone() {
    return Optional.ofNullable(environment.get("TZ"))
        .filter(ZoneId.getAvailableZoneIds()::contains)
        .map(ZoneId::of)
        .orElseGet(ZoneId::systemDefault);
  }
}
