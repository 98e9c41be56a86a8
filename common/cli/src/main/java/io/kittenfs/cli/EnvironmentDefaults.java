package io.kittenfs.cli;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Reads flags from environment variables: {@code --max-value} from {@code KITTEN_MAX_VALUE}. A flag
 * overrides its variable, which overrides the default of this kind of node. Empty variables are
 * ignored.
 */
public final class EnvironmentDefaults implements IDefaultValueProvider {
  private static final String PREFIX = "KITTEN_";

  /**
   * Variables that cause no warning even if this command has no flag for them, because other
   * programs in the same environment read them: the other kind of node, scripts, containers and
   * commands.
   */
  private static final Set<String> OTHER_VARIABLES =
      Set.of(
          "KITTEN_AUTO_REBALANCE",
          "KITTEN_BACKUP_EVERY",
          "KITTEN_BACKUP_KEEP_DAILY",
          "KITTEN_BACKUP_KEEP_MONTHLY",
          "KITTEN_BACKUP_PASSWORD",
          "KITTEN_BACKUP_RATE",
          "KITTEN_BACKUP_TO",
          "KITTEN_BASE_PORT",
          "KITTEN_BUILD_IMAGE",
          "KITTEN_CAPACITY",
          "KITTEN_CLUSTER",
          NodeProtection.SECRET_VARIABLE,
          "KITTEN_CONSOLE_ADDRESS",
          "KITTEN_DATA_POOL",
          "KITTEN_HOME",
          "KITTEN_IMPORT_DIR",
          NodeProtection.IMAGE_VARIABLE,
          "KITTEN_JOIN",
          "KITTEN_KEEP_DELETED",
          "KITTEN_LEAVE_BEHIND",
          "KITTEN_LOG_KEPT",
          "KITTEN_MASTER",
          "KITTEN_MASTER_PORT",
          "KITTEN_MAX_GROUPS",
          "KITTEN_MAX_VALUE",
          "KITTEN_MINIO",
          "KITTEN_MOVE_PAUSE",
          "KITTEN_MOVE_RATE",
          "KITTEN_NEW_CLUSTER",
          "KITTEN_PATIENCE",
          "KITTEN_PLAIN_HTTP",
          "KITTEN_RAFT_PORT",
          "KITTEN_REMEMBER_STORE",
          "KITTEN_REPLACE_AFTER",
          "KITTEN_REPLICAS",
          "KITTEN_RESTORE",
          S3Options.ROOT_PASSWORD_VARIABLE,
          OpenIdOptions.CLIENT_SECRET_VARIABLE,
          S3Options.ROOT_USER_VARIABLE,
          "KITTEN_RUNTIME_IMAGE",
          "KITTEN_START_WITHOUT_MASTER",
          "KITTEN_TAG",
          "KITTEN_TO_TLS_CA",
          "KITTEN_TO_TOKEN",
          "KITTEN_TO_URL",
          "KITTEN_TOKEN",
          "KITTEN_URL",
          "KITTEN_VERIFY_RATE",
          "KITTEN_CACHE_SIZE",
          "KITTEN_WORKER_PORTS",
          "KITTEN_ZONE");

  private final Map<String, String> environment;
  private final Map<String, String> nodeDefaults;

  /**
   * @param environment the variables
   * @param nodeDefaults defaults in which this kind of node differs from the others, by flag such
   *     as {@code --port}
   */
  public EnvironmentDefaults(Map<String, String> environment, Map<String, String> nodeDefaults) {
    this.environment = Map.copyOf(environment);
    this.nodeDefaults = Map.copyOf(nodeDefaults);
  }

  Map<String, String> variables() {
    return environment;
  }

  /** The environment variable of a flag. */
  public static String variable(String flag) {
    return "KITTEN" + flag.replaceFirst("^-", "").replace('-', '_').toUpperCase(Locale.ROOT);
  }

  /** Whether the variable of this flag has a value. */
  boolean isSet(String flag) {
    return read(environment, variable(flag)).isPresent();
  }

  /**
   * The name by which an error refers to a value when the flag was not given: its variable if set,
   * else the flag.
   */
  String nameOf(String flag) {
    return isSet(flag) ? variable(flag) : flag;
  }

  /** Makes an error name the variable instead of its flag, if the value came from the variable. */
  static String withNamesOfVariables(String message, CommandLine command, List<String> arguments) {
    if (!(command.getDefaultValueProvider() instanceof EnvironmentDefaults defaults)) {
      return message;
    }

    List<String> given = arguments.stream().map(UsageErrors::flagOf).toList();
    String named = message;
    for (OptionSpec option : command.getCommandSpec().options()) {
      String flag = option.longestName();
      if (defaults.isSet(flag) && !given.contains(flag) && !message.contains(variable(flag))) {
        // Picocli writes "option '--port' (PORT)". Any later mention is an example, and stays.
        named =
            named.replaceFirst(
                "option '%1$s'( \\(\\S+\\))?|%1$s(?![\\w-])".formatted(flag), variable(flag));
      }
    }
    return named;
  }

  /**
   * One sentence for each unknown variable that starts with {@code KITTEN_}.
   *
   * @param flags of this command, such as {@code --port}
   */
  public List<String> warnings(Collection<String> flags) {
    Set<String> known = new TreeSet<>(OTHER_VARIABLES);
    flags.forEach(flag -> known.add(variable(flag)));
    return environment.entrySet().stream()
        .filter(entry -> entry.getKey().startsWith(PREFIX) && !entry.getValue().isEmpty())
        .map(Map.Entry::getKey)
        .filter(variable ->
            !known.contains(variable) && !variable.startsWith(WebhookOptions.TOKEN_VARIABLE_PREFIX))
        .sorted()
        .map(variable ->
            "Unknown environment variable "
                + variable
                + "."
                + NearestName.of(variable.substring(PREFIX.length()), withoutPrefix(known))
                    .map(near -> " Did you mean " + PREFIX + near + "?")
                    .orElse(" --help lists the known ones."))
        .toList();
  }

  private static List<String> withoutPrefix(Collection<String> variables) {
    return variables.stream().map(variable -> variable.substring(PREFIX.length())).toList();
  }

  /** The value of any variable; empty if it has none. */
  public static Optional<String> read(Map<String, String> environment, String variable) {
    // A file with CRLF leaves a CR at the end of each value.
    return Optional.ofNullable(environment.get(variable))
        .map(String::strip)
        .filter(value -> !value.isEmpty());
  }

  @Override
  public String defaultValue(ArgSpec argument) {
    if (!(argument instanceof OptionSpec option) || option.usageHelp() || option.versionHelp()) {
      return null;
    }
    String flag = option.longestName();
    return read(environment, variable(flag)).orElse(nodeDefaults.get(flag));
  }
}
