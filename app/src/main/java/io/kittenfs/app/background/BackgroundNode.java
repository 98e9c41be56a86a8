package io.kittenfs.app.background;

import com.google.common.net.InetAddresses;
import com.google.common.primitives.Longs;
import io.kittenfs.app.home.Home;
import io.kittenfs.app.home.ThisProgram;
import io.kittenfs.files.TextFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A node that runs as a separate process, which outlives the command that started it. A file holds
 * the process ID.
 *
 * @param role master or worker
 */
public record BackgroundNode(Home home, String role, int port) {
  private static final int TIMEOUT_MILLIS = 1_000;

  Path data() {
    return home.data().resolve(name());
  }

  Path log() {
    return home.logs().resolve(name() + ".log");
  }

  Path pidFile() {
    return home.pidDirectory().resolve(name() + ".pid");
  }

  /** The JVM option by which the process of this node is recognized. */
  String identifyingJvmOption() {
    return "-Dkittenfs.node=" + data();
  }

  private String name() {
    return role + "-" + port;
  }

  /** Such as "worker on port 3001". */
  @Override
  public String toString() {
    return role + " on port " + port;
  }

  /** The process of the node, if it runs in the background. */
  Optional<ProcessHandle> process() throws IOException {
    if (!Files.exists(pidFile())) {
      return Optional.empty();
    }
    Long pid = Longs.tryParse(TextFile.readLeniently(pidFile()).strip());
    if (pid == null) {
      return Optional.empty();
    }
    Instant written = Files.getLastModifiedTime(pidFile()).toInstant();
    return ProcessHandle.of(pid)
        .filter(
            ThisProgram.IS_ON_WINDOWS ? it -> startedNoLaterThan(written, it) : this::isThisNode);
  }

  /**
   * Whether a process started no later than the PID file was written. A process that reuses the ID
   * starts later. For Windows, where command lines are invisible.
   */
  private static boolean startedNoLaterThan(Instant pidFileWrittenAt, ProcessHandle process) {
    return process
        .info()
        .startInstant()
        .filter(start -> !start.isAfter(pidFileWrittenAt))
        .isPresent();
  }

  /** Process IDs are reused, so the command line must also be that of this node. */
  private boolean isThisNode(ProcessHandle process) {
    String line = process.info().commandLine().orElse("") + " ";
    return line.contains(" " + identifyingJvmOption() + " ");
  }

  /**
   * Whether the command line of the node, where it is visible, shows that the node was given no
   * secret.
   */
  boolean runsWithoutSecret() throws IOException {
    return process()
        .flatMap(process -> process.info().commandLine())
        .filter(line -> line.contains(" --data=") && !line.contains(" --cluster-secret-file="))
        .isPresent();
  }

  /** Whether any program on this machine listens on the port of the node. */
  boolean isPortTaken() {
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(InetAddresses.forString("127.0.0.1"), port), TIMEOUT_MILLIS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** The {@code KITTEN_HOME} of another node that uses the port. */
  Optional<String> homeOfNodeUsingPort() {
    Pattern other = Pattern.compile(" -Dkittenfs.node=(.*?)/data/(?:master|worker)-" + port + " ");
    return ProcessHandle.allProcesses()
        .map(process -> other.matcher(process.info().commandLine().orElse("") + " "))
        .filter(Matcher::find)
        .map(found -> found.group(1))
        .findAny();
  }
}
