package io.kittenfs.commands;

import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.cli.SettingsFile;
import io.kittenfs.cli.UserHome;
import io.kittenfs.client.internal.Addresses;
import io.kittenfs.error.KittenException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Variables that users keep in {@code ~/.config/kittenfs/config}, one per line, such as {@code
 * KITTEN_URL=https://storage-1:3000}. Environment variables take precedence. A token in the file
 * goes only to the addresses in the file. Variables of AWS open the target of backups.
 */
public final class UserConfig {
  private static final Pattern HOME_PREFIX = Pattern.compile("^(~|\\$HOME|\\$\\{HOME})(?=[/\\\\])");

  private UserConfig() {}

  /**
   * The variables of the environment and those of the file.
   *
   * @param warn receives a message about each unknown variable in the file
   * @throws CommandFailure if a line of the file is not a variable
   */
  public static Map<String, String> mergeWith(
      Map<String, String> environment, Consumer<String> warn) throws IOException {
    Path home = UserHome.of(environment);
    String directory =
        EnvironmentDefaults.read(environment, "XDG_CONFIG_HOME")
            .orElse(home.resolve(".config").toString());
    Path file = Path.of(directory, "kittenfs", "config");
    Map<String, String> all = Files.exists(file) ? read(file) : new HashMap<>();
    new EnvironmentDefaults(all, Map.of())
        .warnings(List.of("--tls-ca"))
        .forEach(warning -> warn.accept(file + ": " + warning));
    for (String store : List.of("KITTEN_", "KITTEN_TO_")) {
      if (!mayUseSavedToken(store, all, environment)) {
        all.remove(store + "TOKEN");
      }
    }
    environment
        .keySet()
        .forEach(name ->
            EnvironmentDefaults.read(environment, name).ifPresent(value -> all.put(name, value)));
    for (String variable : List.of("KITTEN_TLS_CA", "KITTEN_TO_TLS_CA")) {
      all.computeIfPresent(
          variable,
          (name, path) ->
              HOME_PREFIX.matcher(path).replaceFirst(Matcher.quoteReplacement(home.toString())));
    }
    return all;
  }

  /**
   * Whether the environment names only addresses that the file names, and has no credentials in
   * them.
   *
   * @param store the beginning of the variables of one store
   */
  private static boolean mayUseSavedToken(
      String store, Map<String, String> saved, Map<String, String> environment) {
    if (EnvironmentDefaults.read(environment, store + "URL").isEmpty()) {
      return true;
    }
    try {
      Addresses wanted = addresses(store, environment, saved);
      return wanted.authorization().isEmpty()
          && addresses(store, saved, environment).nodes().containsAll(wanted.nodes());
    } catch (CommandFailure e) {
      // A command that needs the malformed address reports it.
      return false;
    }
  }

  /** The addresses in some variables. An authority in either set turns a bare host into HTTPS. */
  private static Addresses addresses(
      String store, Map<String, String> variables, Map<String, String> others)
      throws CommandFailure {
    Map<String, String> own = new HashMap<>();
    EnvironmentDefaults.read(variables, store + "URL").ifPresent(url -> own.put("KITTEN_URL", url));
    EnvironmentDefaults.read(variables, store + "TLS_CA")
        .or(() -> EnvironmentDefaults.read(others, store + "TLS_CA"))
        .ifPresent(file -> own.put("KITTEN_TLS_CA", file));
    return ClusterVariables.read(own).addresses();
  }

  private static Map<String, String> read(Path file) throws IOException {
    Map<String, String> variables = new HashMap<>();
    try {
      SettingsFile.read(file, "(?:KITTEN|AWS)_[A-Z_]+", "KITTEN_URL=https://host:3000")
          .forEach(variable -> variables.put(variable.name(), variable.value()));
    } catch (KittenException e) {
      throw new CommandFailure(e.getMessage(), CommandFailure.USAGE);
    }
    return variables;
  }
}
