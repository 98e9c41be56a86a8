package io.kittenfs.app;

import io.kittenfs.commands.CommandContext;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import okhttp3.Interceptor;

/** Runs commands with a chosen file system, input and network, and without pauses. */
final class CommandRun {
  final Map<String, String> environment = new HashMap<>();
  final List<Duration> pauses = new ArrayList<>();
  FileSystem files = FileSystems.getDefault();
  String input = "";
  boolean isAtTerminal;
  Interceptor network = chain -> chain.proceed(chain.request());
  String out = "";
  String messages = "";

  CommandRun(OneMachine cluster) {
    this(url(cluster));
  }

  CommandRun(String url) {
    environment.put("KITTEN_URL", url);
  }

  static String url(OneMachine cluster) {
    return "http://localhost:" + cluster.client().port();
  }

  /** Returns the exit code. */
  int run(Object... arguments) {
    StringWriter results = new StringWriter();
    StringWriter errors = new StringWriter();
    int exitCode =
        Main.commandLine(
                new CommandContext(
                    environment,
                    files,
                    new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                    network,
                    InstantSource.system(),
                    pauses::add,
                    () -> isAtTerminal))
            .setOut(new PrintWriter(results, true))
            .setErr(new PrintWriter(errors, true))
            .execute(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
    out = results.toString();
    messages = errors.toString();
    return exitCode;
  }
}
