package io.kittenfs.app.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.collect.Maps;
import com.google.common.collect.ObjectArrays;
import io.kittenfs.app.home.Home;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.error.KittenException;
import io.kittenfs.master.node.MasterSettings;
import io.kittenfs.worker.WorkerSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** {@code serve} takes each setting of its nodes as a flag. */
class FlagsOfServeTest {
  @TempDir private Path directory;

  private NodeSettings nodes(Map<String, String> variables, String... flags)
      throws IOException, GeneralSecurityException {
    CommandLine line = Serve.commandLine(variables);
    line.parseArgs(ObjectArrays.concat(flags, directory.toString()));
    return line.<Serve>getCommand().plan().nodes();
  }

  private WorkerSettings worker(NodeSettings nodes) {
    return nodes.worker(new Home.Node(directory, 0), "localhost:3000", List.of());
  }

  @Test
  void onlyTheFlagsOfASingleNodeAreMissing() {
    CommandLine serve = Serve.commandLine(Map.of());
    assertThat(
            Stream.of(io.kittenfs.master.Main.options(), io.kittenfs.worker.Main.options())
                .flatMap(List::stream)
                .map(OptionSpec::longestName)
                .filter(flag -> serve.getCommandSpec().findOption(flag) == null))
        .containsOnly("--data", "--data-pool", "--master", "--new-cluster");
    assertThat(serve.getUsageMessage())
        .containsSubsequence("--host", "Common settings", "--keep-deleted", "Further", "--engine");
  }

  @ParameterizedTest
  @CsvSource({
    "1, --port=0, ",
    "2, --port=0, ",
    "3, --port=0, 3",
    "5, --port=0, 3",
    "3, --replicas=1, 1",
    "3, --join=127.0.0.52, "
  })
  void aNewStoreOnThreeDisksKeepsThreeCopies(int disks, String flag, Integer copies)
      throws Exception {
    assertThat(requestedCopies(disks, flag))
        .isEqualTo(copies == null ? OptionalInt.empty() : OptionalInt.of(copies));
  }

  @Test
  void furtherDisksDoNotChangeTheCopiesOfAStore() throws Exception {
    KittenServer.start(ServerSettings.of(directory.resolve("0"))).close();

    assertThat(requestedCopies(3, "--port=0")).isEmpty();
  }

  private OptionalInt requestedCopies(int disks, String flag) throws Exception {
    CommandLine line = Serve.commandLine(Map.of());
    line.parseArgs(
        Stream.concat(
                Stream.of(flag),
                IntStream.range(0, disks).mapToObj(it -> directory.resolve("" + it).toString()))
            .toArray(String[]::new));
    NodeSettings nodes = line.<Serve>getCommand().plan().nodes();
    return nodes.master(new Home.Node(directory, 0), "--new-cluster").replicas();
  }

  @Test
  void flagsReachTheNodesAndWinOverVariables() throws Exception {
    NodeSettings nodes =
        nodes(
            Map.of("KITTEN_KEEP_DELETED", "1h", "KITTEN_MOVE_RATE", "2MB"),
            "--keep-deleted=14d",
            "--min-free",
            "1GB",
            "--allowed-host=a,b",
            "--allowed-host=c",
            "--auto-rebalance=false",
            "--start-without-master");
    MasterSettings master = nodes.master(new Home.Node(directory, 0), "--new-cluster");
    WorkerSettings worker = worker(nodes);

    assertThat(master.keepDeleted()).isEqualTo(Duration.ofDays(14));
    assertThat(master.autoRebalance()).isFalse();
    assertThat(List.of(master.minFree(), worker.minFree())).containsOnly(1_000_000_000L);
    assertThat(worker.http().allowedHosts()).containsOnly("a", "b", "c");
    assertThat(worker.moveRate()).isEqualTo(2_000_000);
    assertThat(worker.startWithoutMaster()).isTrue();
  }

  @Test
  void eachDiskGetsItsCapacityAndItsPorts(@TempDir Path other) throws Exception {
    NodeSettings nodes =
        nodes(
            Map.of("KITTEN_CAPACITY", other + "=2GB,1GB"),
            "--raft-port=4002",
            "--host=127.0.0.2",
            other.toString());
    assertThat(nodes.server(new Home.Node(other, 4000), Optional.empty(), true, false).workers())
        .extracting(it -> it.http().port(), WorkerSettings::raftPort, it -> it.capacity().orElse(0))
        .containsExactly(tuple(4001, 4002, 2_000_000_000L), tuple(4003, 4004, 1_000_000_000L));
  }

  @Test
  void thePoolOfSeparateWorkersIsIgnored() throws Exception {
    assertThat(worker(nodes(Map.of("KITTEN_DATA_POOL", "pool"))).data())
        .isEqualTo(worker(nodes(Map.of())).data());
  }

  static Stream<String> flags() {
    return Serve.commandLine(Map.of()).getCommandSpec().options().stream()
        .filter(option -> !option.usageHelp() && !option.versionHelp())
        .map(OptionSpec::longestName);
  }

  @ParameterizedTest
  @MethodSource("flags")
  void aBadValueInAVariableIsBlamedOnThat(String flag) throws Exception {
    String variable = EnvironmentDefaults.variable(flag);
    StringWriter messages = new StringWriter();
    // This is no host name, so nothing is looked up.
    CommandLine line =
        Serve.commandLine(Map.of(variable, "[/[")).setErr(new PrintWriter(messages, true));
    String[] arguments = {directory.toString()};
    try {
      line.parseArgs(arguments);
      NodeSettings nodes = line.<Serve>getCommand().plan().nodes();
      var _ = nodes.master(new Home.Node(directory, 0), "--new-cluster");
      worker(nodes);
    } catch (ParameterException | KittenException | IOException e) {
      line.getParameterExceptionHandler()
          .handleParseException(new ParameterException(line, e.getMessage()), arguments);
      if (e.getMessage().contains(flag)) {
        assertThat(messages.toString()).contains(variable);
      }
    }
  }

  @Test
  void theWorkersWarnOfNoVariableOfServe() {
    Map<String, String> all =
        Maps.toMap(flags().map(EnvironmentDefaults::variable).toList(), _ -> "set");
    List<String> ofWorker =
        io.kittenfs.worker.Main.options().stream().map(OptionSpec::longestName).toList();

    assertThat(new EnvironmentDefaults(all, Map.of()).warnings(ofWorker)).isEmpty();
  }

  @Test
  void theNodesKnowOfMinio() throws Exception {
    Map<String, String> root = Map.of("MINIO_ROOT_USER", "root", "MINIO_ROOT_PASSWORD", "password");

    assertThat(worker(nodes(root, "--minio")).http().s3().likeMinio()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "--min-free=much, --min-free",
    "--capacity=elsewhere=1GB, which is not among the directories",
    "--advertise=example.org:3000, without a port",
    "--move-rate=1, --move-rate must",
    "--tls-cert=cert.pem, --tls-cert cannot be used alone",
    "--access-log=no/such/place, The access log cannot be opened: no such directory",
    "--access-log=., --access-log cannot be '.'. The access log must be a regular file",
    "--cluster-secret-file=, --cluster-secret-file needs a value"
  })
  void anErrorNamesTheFlag(String flag, String message) {
    assertThatThrownBy(() -> worker(nodes(Map.of(), flag))).hasMessageContaining(message);
  }
}
