package io.kittenfs.cli;

import com.google.common.collect.Iterables;
import io.kittenfs.api.internal.Passwords;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Prints one sentence about an error in the command line. It suggests the right flag for a mistyped
 * one, and names the environment variable that a wrong value came from.
 */
final class UsageErrors implements IParameterExceptionHandler {
  private final EnvironmentDefaults defaults;

  UsageErrors(EnvironmentDefaults defaults) {
    this.defaults = defaults;
  }

  @Override
  public int handleParseException(ParameterException failure, String[] arguments) {
    CommandLine command = failure.getCommandLine();
    String name = command.getCommandSpec().qualifiedName();
    Iterable<String> typed =
        Iterables.concat(Arrays.asList(arguments), defaults.variables().values());
    command.getErr().println(name + ": " + Passwords.hide(errorMessage(failure, arguments), typed));
    command.getErr().println("Try " + name + " --help.");
    return CommandLine.ExitCode.USAGE;
  }

  private String errorMessage(ParameterException failure, String[] arguments) {
    List<String> unknown = failure.getCommandLine().getUnmatchedArguments();
    if (failure instanceof MissingParameterException && !unknown.isEmpty()) {
      // The value of an unknown flag was taken for the start of the parameters.
      return errorMessage(
          new UnmatchedArgumentException(failure.getCommandLine(), unknown), arguments);
    }
    if (failure instanceof UnmatchedArgumentException unmatched) {
      String typed = unmatched.getUnmatched().get(0);
      Set<String> commands = unmatched.getCommandLine().getSubcommands().keySet();
      if (!commands.isEmpty() && !typed.startsWith("-")) {
        return "There is no command '"
            + typed
            + "'."
            + NearestName.ofCommand(typed, commands)
                .map(name -> " Did you mean " + name + "?")
                .orElse("");
      }
      return failure.getMessage() + suggestion(unmatched);
    }
    return EnvironmentDefaults.withNamesOfVariables(
        failure.getMessage(), failure.getCommandLine(), Arrays.asList(arguments));
  }

  private static String suggestion(UnmatchedArgumentException unmatched) {
    List<OptionSpec> options = unmatched.getCommandLine().getCommandSpec().options();
    String typed = flagOf(unmatched.getUnmatched().get(0));
    return NearestName.of(typed, options.stream().map(OptionSpec::longestName).toList())
        .filter(flag -> typed.startsWith("-"))
        .map(flag -> ". Did you mean " + flag + "?")
        .orElse("");
  }

  /** The part of an argument before its value. */
  static String flagOf(String argument) {
    return argument.replaceFirst("=.*", "");
  }
}
