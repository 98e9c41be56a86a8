package io.kittenfs.app.home;

import io.kittenfs.cli.NodeProtection;
import io.kittenfs.commands.ClientCommand;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The jar and the Java that run this program, for starting further processes. */
public final class ThisProgram {
  public static final boolean IS_ON_WINDOWS = File.separatorChar == '\\';

  /** A regular expression for paths that need no quotes in any shell. */
  private static final String UNQUOTED_PATH_REGEX =
      "[-\\w:.+" + (IS_ON_WINDOWS ? "\\\\" : "/") + "]+";

  private static final String CLASS_ARCHIVE_OPTIONS = "-XX:AOTCache=.*|-Xlog:(cds|aot)=off";

  private static final Set<String> JVM_VARIABLES = Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS");

  private ThisProgram() {}

  private static Path jar() {
    try {
      return Path.of(ThisProgram.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Whether the jar is newer than a process that started at this time. */
  public static boolean isNewerThan(Instant start) {
    return start.toEpochMilli() < jar().toFile().lastModified();
  }

  /** The shell command that runs this program. On Windows, the shell is PowerShell. */
  public static String name() {
    String command = System.getProperty("kittenfs.command");
    if (command == null) {
      return "java -jar " + quoted(jar());
    }
    return command.matches(UNQUOTED_PATH_REGEX)
        ? command
        : (IS_ON_WINDOWS ? "& " : "") + quoted(Path.of(command));
  }

  /**
   * The command that runs curl. In Windows PowerShell, the name without its extension runs another
   * program.
   */
  public static String curlCommand() {
    return IS_ON_WINDOWS ? "curl.exe" : "curl";
  }

  /** Quotes a path, so that a shell reads it as one argument. */
  public static String quoted(Path path) {
    return ClientCommand.quoted(path.toString());
  }

  /**
   * This program as a process that outlives the terminal.
   *
   * @param environment {@code JAVA_OPTS} replaces the options of this Java
   * @param identifyingJvmOption the first option of Java, by which the process is recognized
   */
  public static ProcessBuilder inBackground(
      Map<String, String> environment, String identifyingJvmOption, String... arguments) {
    List<String> line = new ArrayList<>();
    if (!IS_ON_WINDOWS) {
      line.addAll(List.of("sh", "-c", "trap '' HUP INT QUIT; exec \"$@\"", "kittenfs"));
    }
    // On Windows, java would end with its terminal, and javaw has none.
    String java = IS_ON_WINDOWS ? "javaw" : "java";
    line.add(Path.of(System.getProperty("java.home"), "bin", java).toString());
    line.add(identifyingJvmOption);
    line.addAll(jvmOptions(environment));
    line.addAll(List.of("-jar", jar().toString()));
    line.addAll(Arrays.asList(arguments));
    ProcessBuilder builder = new ProcessBuilder(line);
    // The options in these variables are already among the options of this JVM.
    builder.environment().keySet().removeAll(JVM_VARIABLES);
    // A node gets the secret of its home as a file.
    builder.environment().remove(NodeProtection.SECRET_VARIABLE);
    return builder;
  }

  private static List<String> jvmOptions(Map<String, String> environment) {
    List<String> own = ManagementFactory.getRuntimeMXBean().getInputArguments();
    String wanted = environment.get("JAVA_OPTS");
    return wanted == null
        ? own
        : Stream.concat(
                own.stream().filter(option -> option.matches(CLASS_ARCHIVE_OPTIONS)),
                Arrays.stream(wanted.split("\\s+")).filter(option -> !option.isEmpty()))
            .toList();
  }
}
