package io.kittenfs.app.model;

import io.kittenfs.app.Main;
import io.kittenfs.app.model.FaultyNetwork.Fault;
import io.kittenfs.commands.CommandContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import okhttp3.ConnectionPool;

/** Two clusters and a user's files, on which commands run. Nobody answers their questions. */
record World(
    Cluster first, Cluster second, LocalFiles files, ConnectionPool pool, List<String> log) {
  World(Cluster first, Cluster second, LocalFiles files, ConnectionPool pool) {
    this(first, second, files, pool, new ArrayList<>());
  }

  Snapshot snapshot() throws IOException {
    return Snapshot.of(first, second, files);
  }

  /** Runs a command without a fault, and returns its exit code. */
  int run(Cluster cluster, List<String> arguments) {
    return run(cluster, arguments, new FaultyNetwork(pool, Fault.NONE, 0, () -> {}));
  }

  int run(Cluster cluster, List<String> arguments, FaultyNetwork network) {
    StringWriter messages = new StringWriter();
    int exitCode =
        Main.commandLine(
                new CommandContext(
                    Map.of("KITTEN_URL", cluster.url(), "KITTEN_TO_URL", second.url()),
                    files.system(),
                    InputStream.nullInputStream(),
                    network,
                    InstantSource.system(),
                    pause -> {}),
                arguments.get(0))
            .setOut(new PrintWriter(new StringWriter()))
            .setErr(new PrintWriter(messages, true))
            .execute(arguments.toArray(String[]::new));
    Stream.of(first, second)
        .filter(it -> network.hasWrittenTo(it.port()))
        .forEach(Cluster::changed);
    log.add(
        "%s with fault %s: exit %d%n%s"
            .formatted(arguments, network.fault(), exitCode, messages.toString().indent(4))
            .stripTrailing());
    return exitCode;
  }
}
