package io.kittenfs.commands.accounts;

import com.google.common.base.CharMatcher;
import io.kittenfs.api.Token;
import io.kittenfs.client.Body;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.wire.TokenInfo;
import io.kittenfs.wire.WireJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The commands for users, which are tokens with a name and a password, and for people who have
 * logged in through single sign-on.
 */
@Command(
    name = "user",
    description = "Adds, lists and deletes users, and sets their passwords.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND")
public final class UserCommands {
  private UserCommands() {}

  /** The command with its subcommands. */
  public static CommandLine all(CommandContext context) {
    return new CommandLine(new UserCommands())
        .addSubcommand(new Add(context))
        .addSubcommand(new Show(context))
        .addSubcommand(new Passwd(context))
        .addSubcommand(new Remove(context));
  }

  /** A part of the answer to {@code GET /whoami}. */
  record WhoAmIResponse(String id, String user) {}

  private static String idOf(RemoteKeys keys, String name) throws IOException {
    return TokenCommands.idOfOnlyMatch(
        keys,
        it ->
            it.belongsToPerson()
                ? it.token().name().equals(name) || it.token().id().equals(name)
                : it.belongsToUser() && it.token().accessKey().equals(name),
        "There is no user " + name + ". kittenfs user ls lists all.",
        "people");
  }

  /**
   * Reads a password from the terminal or standard input; never from an argument, which other users
   * of the machine can see.
   */
  private static String readPassword(ClientCommand command) throws IOException {
    Optional<java.io.Console> terminal =
        Optional.ofNullable(System.console())
            .filter(any -> command.context().isAtTerminal().getAsBoolean());
    if (terminal.isPresent()) {
      char[] first = terminal.get().readPassword("New password: ");
      if (first == null || !Arrays.equals(first, terminal.get().readPassword("Repeat it: "))) {
        throw command.usageError("The two passwords differ. Nothing was changed.");
      }
      return new String(first);
    }
    String line =
        new BufferedReader(new InputStreamReader(command.context().in(), StandardCharsets.UTF_8))
            .readLine();
    if (line == null) {
      throw command.usageError("Type the password at a terminal, or give it on standard input.");
    }
    return CharMatcher.is((char) 0xfeff).trimLeadingFrom(line);
  }

  @Command(
      name = "add",
      description = "Adds a user. Asks for the password, or reads it from standard input.")
  private static final class Add extends ClientCommand {
    @Parameters(paramLabel = "NAME", description = "Also its access key for S3.")
    private String name;

    @Mixin private RightFlags rights;

    Add(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      Token made =
          rights.create(
              this,
              keys,
              Map.of("name", name, "access_key", name, "secret_key", readPassword(this)));
      messages()
          .printf(
              "Added the user %s, who may %s %s.%n",
              name,
              String.join(" and ", made.rights()),
              made.prefixes() == null
                  ? "all buckets"
                  : printable(String.join(", ", made.prefixes())));
      return ExitCode.OK;
    }
  }

  @Command(name = "ls", description = "Lists the users, and the people who have signed on.")
  private static final class Show extends ClientCommand {
    Show(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      for (TokenInfo user : TokenCommands.list(keys)) {
        if (user.belongsToUser() || user.belongsToPerson()) {
          Token token = user.token();
          out()
              .printf(
                  "%-20s  %-15s  %s%s%n",
                  user.belongsToPerson() ? printable(token.name()) : token.accessKey(),
                  String.join(",", token.rights()),
                  token.prefixes() != null
                      ? printable(String.join(",", token.prefixes()))
                      : token.rights().isEmpty() ? "none" : "all",
                  TokenCommands.details(user)
                      + (user.belongsToPerson() ? "  id " + token.id() : ""));
        }
      }
      return ExitCode.OK;
    }
  }

  @Command(name = "passwd", description = "Sets a password. The user's signed URLs stop working.")
  private static final class Passwd extends ClientCommand {
    @Parameters(paramLabel = "NAME", description = "Any other than your own needs admin.")
    private String name;

    Passwd(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      WhoAmIResponse self = keys.ask("/whoami", WhoAmIResponse.class);
      String id = name.equals(self.user()) ? self.id() : idOf(keys, name);
      keys.ask(
          Call.of("PUT", "/tokens/" + id + "/password")
              .withBody(Body.of(WireJson.write(Map.of("password", readPassword(this))))));
      messages().println("Set the password of " + name + ".");
      return ExitCode.OK;
    }
  }

  @Command(
      name = "rm",
      description =
          "Deletes a user or a person, and ends their sessions and keys. Their objects stay.")
  private static final class Remove extends ClientCommand {
    @Parameters(paramLabel = "NAME", description = "As user ls shows it, such as ann or sso:ann.")
    private String name;

    Remove(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      keys.ask(Call.of("DELETE", "/tokens/" + idOf(keys, name)));
      return ExitCode.OK;
    }
  }
}
