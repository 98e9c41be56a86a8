package io.kittenfs.app;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.kittenfs.commands.CommandContext;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import okhttp3.Interceptor;

/** Runs lines of commands with files in memory, typed answers and a network that may fail. */
final class Shell implements AutoCloseable {
  private final FileSystem files = Jimfs.newFileSystem(Configuration.unix());
  private final Map<String, String> variables = new HashMap<>();
  private Interceptor network = chain -> chain.proceed(chain.request());
  private StringWriter out = new StringWriter();
  private StringWriter messages = new StringWriter();

  Shell(OneMachine machine) {
    variables.put("KITTEN_URL", "localhost:" + machine.client().port());
  }

  void set(String variable, String value) {
    variables.put(variable, value);
  }

  void connectThrough(Interceptor other) {
    network = other;
  }

  Path file(String name) {
    return files.getPath(name);
  }

  void write(String name, String text) throws IOException {
    Files.createDirectories(file(name).toAbsolutePath().getParent());
    Files.writeString(file(name), text);
  }

  /** Splits a line at each space, runs it without input, and returns the exit code. */
  int run(String line) {
    return run(line, "");
  }

  int run(String line, String input) {
    out = new StringWriter();
    messages = new StringWriter();
    CommandContext context =
        new CommandContext(
            variables,
            files,
            new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
            network,
            InstantSource.system(),
            time -> {});
    return Main.commandLine(context)
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(messages, true))
        .execute(line.split(" ", -1));
  }

  List<String> lines() {
    return out.toString().lines().toList();
  }

  String messages() {
    return messages.toString();
  }

  @Override
  public void close() throws IOException {
    files.close();
  }
}
