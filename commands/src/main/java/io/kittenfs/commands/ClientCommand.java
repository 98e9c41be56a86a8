package io.kittenfs.commands;

import com.google.common.base.Suppliers;
import io.kittenfs.api.internal.Passwords;
import io.kittenfs.cli.EnvironmentDefaults;
import io.kittenfs.client.KittenClientException;
import io.kittenfs.client.internal.Call;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.model.BucketName;
import io.kittenfs.wire.KvProtocol;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** A command that uses a cluster as its client. */
@Command(
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:done",
      "1:failed",
      "2:wrong usage",
      "3:not found",
      "4:a condition failed",
      "5:unavailable; nothing was stored",
      "6:unknown; the object may have been stored"
    },
    footerHeading = "%n",
    footer = {
      "kv: stands for the store, as in kv:photos/cat.jpg. Choose the store with",
      "these variables, or with the same lines in ~/.config/kittenfs/config:",
      "  KITTEN_URL      http://localhost:3000 by default; several with commas",
      "  KITTEN_TOKEN    token, if the store has a secret",
      "  KITTEN_TLS_CA   certificate file of its authority, if Java does not trust it"
    })
public abstract class ClientCommand implements Callable<Integer> {
  private static final String REMOTE_PREFIX = "kv:";

  /** An address of S3 clients, also as the value of a flag. One with a password does not match. */
  private static final Pattern S3_ADDRESS_PATTERN =
      Pattern.compile("(?is)(?:--[a-z-]+=)?(s3a?://([^/@:]*(?:/.*)?))");

  /** The first part of a path that is only spaces, or is a folder without a name. */
  private static final Pattern BLANK_NAME = Pattern.compile("(?U)(^|/)(\\s*/|\\s+\\z)");

  private static final String NO_WILDCARD =
      "A star is no wildcard here. Name each object, or a folder. cp, mv and rm take --exclude for what they should leave out.";

  private final CommandContext context;
  private final BufferedReader userInput;

  public ClientCommand(CommandContext context) {
    this.context = context;
    this.userInput =
        new BufferedReader(new InputStreamReader(context.in(), Charset.defaultCharset()));
  }

  @Spec private CommandSpec command;

  /** The connections to the store of {@code KITTEN_URL} with other tokens. */
  private final List<RemoteKeys> furtherConnections = new ArrayList<>();

  private final Supplier<PrintWriter> out =
      Suppliers.memoize(() -> new PrintWriter(new SafeText(command.commandLine().getOut()), true));
  private final Supplier<PrintWriter> messages =
      Suppliers.memoize(() ->
          new PrintWriter(new SafeText(new UntilShutdown(command.commandLine().getErr())), true));

  @Override
  public final Integer call() {
    printHintsOnS3Addresses();
    RemoteKeys keys;
    try {
      keys =
          new RemoteKeys(
              context.withEnvironment(
                  UserConfig.mergeWith(context.environment(), messages()::println)),
              isPatient(),
              messages()::println);
    } catch (IOException | UncheckedIOException e) {
      return report(e);
    }
    int exitCode;
    try {
      exitCode = run(keys);
      out().flush();
      StandardOutput.check();
    } catch (StandardOutput.ClosedPipeException e) {
      exitCode = mayLoseItsReader() && !keys.hasWritten() ? CommandFailure.CLOSED_PIPE : report(e);
    } catch (IOException | UncheckedIOException | KittenClientException e) {
      exitCode = report(e);
    }
    if (exitCode == CommandFailure.NOT_FOUND && hasStarInArgument()) {
      messages().println(NO_WILDCARD);
    }
    return keys.hasWritten() || furtherConnections.stream().anyMatch(RemoteKeys::hasWritten)
        ? CommandFailure.exitCodeAfterChanges(exitCode)
        : exitCode;
  }

  /**
   * Whether the command ends without a message when its reader closes the pipe. A command that has
   * changed the store always reports that, since its output may be the only copy of a new key.
   */
  protected boolean mayLoseItsReader() {
    return true;
  }

  /**
   * Whether the command may run for long, and so should outlast overload and a restart of the
   * store.
   */
  protected boolean isPatient() {
    return false;
  }

  private boolean hasStarInArgument() {
    return command.commandLine().getParseResult().originalArgs().stream()
            .anyMatch(argument -> argument.matches("(?s)(--[a-z-]+=)?kv:.*\\*.*"))
        || command.positionalParameters().stream()
            .flatMap(parameter -> parameter.stringValues().stream())
            .anyMatch(argument -> argument.contains("*"));
  }

  /**
   * Fails for a prefix with a star, unless objects have such names. For commands that would
   * otherwise wait forever for objects that the star was meant to match.
   */
  public final void requireNoWildcard(RemoteKeys keys, String prefix) throws IOException {
    if (prefix.contains("*") && keys.isEmpty(prefix.substring(0, prefix.lastIndexOf('*') + 1))) {
      throw CommandFailure.nothingUnder(printable(prefix));
    }
  }

  private void printHintsOnS3Addresses() {
    for (String argument : command.commandLine().getParseResult().originalArgs()) {
      Matcher address = S3_ADDRESS_PATTERN.matcher(argument);
      if (address.matches()) {
        messages()
            .println(
                printable(
                    "%s is an address for S3 clients. In kittenfs, write kv:%s"
                        .formatted(address.group(1), address.group(2))));
      }
    }
  }

  /** Prints a failure, and returns its exit code. */
  private int report(Exception failure) {
    CommandFailure refusal = CommandFailure.of(failure);
    out().flush();
    messages()
        .println(
            Passwords.hide(
                refusal.getMessage(), command.commandLine().getParseResult().originalArgs()));
    return refusal.exitCode();
  }

  public final CommandContext context() {
    return context;
  }

  /**
   * Converts an argument to the path of a local file. Throws a usage error if {@link LocalPath}
   * rejects the argument.
   */
  public final Path localPath(String argument) {
    try {
      return new LocalPath(context.files()).convert(argument);
    } catch (TypeConversionException e) {
      throw usageError(e.getMessage());
    }
  }

  /** Standard output, for results that programs may read. */
  public final PrintWriter out() {
    return out.get();
  }

  /** Clears the terminal. This bypasses {@link #out}, which filters out control characters. */
  protected final void clearScreen() {
    command.commandLine().getOut().print("\033[H\033[2J");
  }

  /** Standard error, for human-readable messages. */
  public final PrintWriter messages() {
    return messages.get();
  }

  /** Runs the command and returns its exit code, {@link ExitCode#OK} on success. */
  protected abstract int run(RemoteKeys keys) throws IOException;

  public static boolean isRemote(String argument) {
    return argument.startsWith(REMOTE_PREFIX);
  }

  /** The key or prefix in an argument, without {@code kv:}. */
  public static String key(String argument) {
    return isRemote(argument) ? argument.substring(REMOTE_PREFIX.length()) : argument;
  }

  /**
   * Returns the key or prefix in an argument, like {@link #key}. Throws a usage error for an empty
   * argument, a URL, or a misspelled {@code kv:} such as {@code KV:}.
   */
  public final String prefix(String argument) {
    if (argument.isEmpty()) {
      throw usageError("An argument is empty. Name a key, such as kv:photos/cat.jpg.");
    }
    if (!isRemote(argument) && LocalPath.looksRemote(argument)) {
      throw usageError(
          printable(argument) + " is not a key. Write kv:KEY, and name the store in KITTEN_URL.");
    }
    return key(argument);
  }

  /**
   * Returns the key or folder in an argument, with the checks of {@link #prefix}. Also refuses
   * {@code kv:} and {@code kv:/}, which an unset shell variable leaves of {@code kv:$NAME} and
   * {@code kv:$NAME/}.
   */
  public final String keyOrFolder(String argument) {
    String key = prefix(argument);
    if (key.isEmpty() || key.equals("/")) {
      throw emptyNameError(argument);
    }
    return key;
  }

  /**
   * Refuses a target with an empty or blank name, such as {@code a//b}, unless the store already
   * has keys that begin so. Such a name usually comes from an unset shell variable.
   */
  public final void requireNoBlankName(RemoteKeys keys, String target) throws IOException {
    Matcher blank = BLANK_NAME.matcher(target);
    try {
      if (blank.find() && keys.isEmpty(target.substring(0, blank.end()))) {
        throw usageError(
            printable(quoted("kv:" + target))
                + " has a blank name in it; is a variable empty? If you mean it, add --yes.");
      }
    } catch (CommandFailure e) {
      // A write-only token cannot list the folder, so the check is skipped for it.
      if (!e.hasStatusOf(ErrorCode.FORBIDDEN)) {
        throw e;
      }
    }
  }

  /** Warns if the bucket of a folder does not exist, since its name may be misspelled. */
  public final void warnIfNoBucket(RemoteKeys keys, String folder, String consequence)
      throws IOException {
    String bucket = folder.substring(0, Math.max(0, folder.indexOf('/')));
    try {
      if (BucketName.isValid(bucket)) {
        keys.ask(Call.of("GET", KvProtocol.BUCKETS_ROUTE + "/" + bucket));
        return;
      }
      if (!keys.isEmpty(bucket + "/")) {
        return;
      }
    } catch (CommandFailure e) {
      if (!e.hasStatusOf(ErrorCode.NOT_FOUND)) { // The command itself may still work.
        return;
      }
    }
    messages()
        .printf(
            "Warning: there is no bucket %s%s. kittenfs bucket ls lists all.%n",
            printable(bucket), consequence);
  }

  protected final ParameterException emptyNameError(String argument) {
    return usageError(
        argument
            + " has no name; is a variable empty? Name a key, or a folder that ends in a slash.");
  }

  public ParameterException usageError(String message) {
    return new ParameterException(command.commandLine(), message);
  }

  /** Text from users, with a question mark for each character that could control a terminal. */
  public static String printable(String text) {
    return SafeText.UNSAFE.replaceFrom(text, '?');
  }

  /** Any text as one word of a shell. On Windows, the shell is PowerShell. */
  public static String quoted(String text) {
    return "'" + text.replace("'", File.separatorChar == '\\' ? "''" : "'\\''") + "'";
  }

  /** Asks the user a yes-or-no question. Returns false if there is no answer. */
  public final boolean isConfirmed(String question) throws IOException {
    return isConfirmed(question, messages(), userInput);
  }

  /**
   * Asks whether to continue after a warning, and fails unless the answer is yes. Without a
   * terminal, the command continues.
   */
  public final void confirmAtTerminal() throws IOException {
    if (context.isAtTerminal().getAsBoolean() && !isConfirmed("Continue?")) {
      throw new CommandFailure("Nothing was changed.");
    }
  }

  /** Asks a question on these streams. */
  public static boolean isConfirmed(String question, PrintWriter messages, BufferedReader answers)
      throws IOException {
    messages.print(question + " [y/N] ");
    messages.flush();
    String answer = answers.readLine();
    return answer != null && answer.strip().toLowerCase(Locale.ROOT).startsWith("y");
  }

  /** The variables of the environment and of the user's file. */
  public final Map<String, String> variables() throws IOException {
    return UserConfig.mergeWith(context.environment(), warning -> {});
  }

  /** The store of {@code KITTEN_URL}, with this token instead of the user's. */
  public final RemoteKeys connectWithToken(String token) throws IOException {
    Map<String, String> own = new HashMap<>(variables());
    own.computeIfPresent("KITTEN_URL", (_, urls) -> urls.replaceAll("[^,/]*@", ""));
    own.put("KITTEN_TOKEN", token);
    furtherConnections.add(
        new RemoteKeys(context.withEnvironment(own), isPatient(), messages()::println));
    return furtherConnections.getLast();
  }

  /**
   * The second cluster, which the variables {@code KITTEN_TO_…} name. It never gets the token of
   * the first.
   */
  protected final RemoteKeys targetCluster() throws IOException {
    Map<String, String> all = variables();
    Map<String, String> own = new HashMap<>();
    for (String name : List.of("URL", "TOKEN", "TLS_CA")) {
      EnvironmentDefaults.read(all, "KITTEN_TO_" + name)
          .ifPresent(value -> own.put("KITTEN_" + name, value));
    }
    if (!own.containsKey("KITTEN_URL")) {
      throw usageError(
          "Set KITTEN_TO_URL to the second store, and KITTEN_TO_TOKEN and KITTEN_TO_TLS_CA if it needs them.");
    }
    return new RemoteKeys(context.withEnvironment(own), isPatient(), messages()::println);
  }
}
