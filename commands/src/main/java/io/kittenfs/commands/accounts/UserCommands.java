package io.kittenfs.commands.accounts;

import io.kittenfs.access.Credential;
import io.kittenfs.access.Credential.Right;
import io.kittenfs.access.TokenName;
import io.kittenfs.api.Token;
import io.kittenfs.client.Body;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.error.KittenException;
import io.kittenfs.files.TextFile;
import io.kittenfs.wire.TokenInfo;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The commands for users, which are tokens with a name and a password, and for people who have
 * logged in through single sign-on.
 */
@Command(
    name = "user",
    description = "Adds and deletes users, and changes their rights and passwords.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND")
public final class UserCommands {
  private UserCommands() {}

  /** The command with its subcommands. */
  public static CommandLine all(CommandContext context) {
    return new CommandLine(new UserCommands())
        .addSubcommand(new Add(context))
        .addSubcommand(new Show(context))
        .addSubcommand(new UserInfoCommand(context))
        .addSubcommand(new UserChanges.Give(context))
        .addSubcommand(new UserChanges.Take(context))
        .addSubcommand(new Passwd(context))
        .addSubcommand(new UserChanges.Disable(context))
        .addSubcommand(new UserChanges.Enable(context))
        .addSubcommand(new Remove(context));
  }

  /** A part of the answer to {@code GET /whoami}. */
  record WhoAmIResponse(String id, String name, String user) {}

  /** A part of the answer to {@code POST /tokens}. */
  record NewUser(List<String> may) {}

  /** The flag that says how a password is stored. */
  private static final class PasswordFlag {
    @Option(
        names = "--s3-key",
        description =
            "Let the password also be a secret key for S3, with the user's name as the access key. The store must then keep it readable on its disks, instead of as a hash.")
    private boolean isS3Key;

    void printHint(ClientCommand command, String user) {
      if (!isS3Key) {
        command
            .messages()
            .printf(
                "The password is no key for S3. Make one under My keys in the console, or with kittenfs token create NAME --parent %s --for rclone.%n",
                ClientCommand.printable(user));
      }
    }
  }

  private static boolean isUser(TokenInfo info, String name) {
    return info.belongsToPerson()
        ? info.token().name().equals(name) || info.token().id().equals(name)
        : info.belongsToUser() && info.token().accessKey().equals(name);
  }

  static TokenInfo find(RemoteKeys keys, String name) throws IOException {
    return TokenCommands.onlyMatch(
        keys,
        it -> isUser(it, name),
        "There is no user " + name + ". kittenfs user ls lists all.",
        "users");
  }

  /** Called when a user loses access. The store does not record which admin has created a token. */
  static void warnOfTokensIfAdmin(ClientCommand command, TokenInfo before) {
    if (before.token().rights().contains("admin")) {
      command
          .messages()
          .println(
              "Tokens and users that this admin has created keep working. Check kittenfs token ls.");
    }
  }

  /** Joins the phrases of {@link TokenInfo#may}, so that they continue "ann may". */
  static String sentenceOf(List<String> phrases) {
    return ClientCommand.printable(String.join("; ", phrases));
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
    try {
      return TextFile.readValue(command.context().in(), "The password on standard input")
          .orElseThrow(() ->
              command.usageError("Type the password at a terminal, or give it on standard input."));
    } catch (KittenException e) {
      throw command.usageError(e.getMessage());
    }
  }

  @Command(
      name = "add",
      description =
          "Adds a user, who gets only the rights that you name. Asks for the password, or reads it from standard input.")
  private static final class Add extends ClientCommand {
    @Parameters(paramLabel = "NAME", description = "The user's name.")
    private String name;

    @Mixin private RightFlags rights;

    @Option(
        names = "--all-buckets",
        description = "Give the rights for all buckets, also for future ones.")
    private boolean allBuckets;

    @Mixin private PasswordFlag password;

    Add(CommandContext context) {
      super(context);
    }

    /** The fields of {@code POST /tokens} for the rights that the flags name, and no others. */
    private Map<String, Object> namedRights() {
      List<Right> named = rights.rights(this);
      if (allBuckets && rights.nameFolders()) {
        throw usageError("Give either --all-buckets, or some buckets with --bucket or --grant.");
      }
      if (rights.nameFolders() || named.contains(Right.ADMIN)) {
        return rights.fields(this);
      }
      if (!allBuckets && rights.areGiven()) {
        throw usageError("Say where these rights apply: add --bucket NAME, or --all-buckets.");
      }
      Map<String, Object> fields = new TreeMap<>();
      fields.put("grants", allBuckets ? List.of(rights.grantForAllBuckets(this)) : List.of());
      if (named.contains(Right.SAFE_WRITE)) {
        fields.put("rights", List.of(Right.SAFE_WRITE));
      }
      return fields;
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      Map<String, Object> fields = namedRights();
      Optional<String> whyInvalid = TokenName.whyInvalid(name);
      if (whyInvalid.isPresent()) {
        throw new CommandFailure(whyInvalid.get());
      }
      if (TokenCommands.list(keys).stream()
          .anyMatch(it -> it.belongsToUser() && isUser(it, name))) {
        throw new CommandFailure(
            "The user %1$s exists. To give another bucket, run kittenfs user give %1$s --bucket NAME."
                .formatted(name));
      }
      fields.put("name", name);
      fields.put("access_key", name);
      fields.put(password.isS3Key ? "secret_key" : "password", readPassword(this));
      NewUser made = rights.create(this, keys, fields, NewUser.class);
      if (rights.areGiven() || allBuckets) {
        messages().printf("Added the user %s, who may %s.%n", name, sentenceOf(made.may()));
      } else {
        messages()
            .printf(
                "Added the user %1$s, who has no rights yet. Give some with kittenfs user give %1$s --bucket NAME, or with --all-buckets.%n",
                name);
      }
      password.printHint(this, name);
      return ExitCode.OK;
    }
  }

  @Command(name = "ls", description = "Lists the users, including those who use single sign-on.")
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
                  TokenCommands.rightsColumn(user),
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

  @Command(
      name = "info",
      description =
          "Shows what a user may do, and when the user was last active. Shows the same for each of the user's keys.")
  private static final class UserInfoCommand extends ClientCommand {
    @Parameters(paramLabel = "NAME", description = "As user ls shows it, such as ann or sso:ann.")
    private String name;

    UserInfoCommand(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      TokenInfo user = find(keys, name);
      String id = user.token().id();
      print(user);
      for (TokenInfo key : TokenCommands.list(keys)) {
        if (key.account() != null && id.equals(key.account().parent())) {
          out().println();
          print(key);
        }
      }
      return ExitCode.OK;
    }

    private void print(TokenInfo info) {
      Token token = info.token();
      boolean isKey = !info.belongsToUser() && !info.belongsToPerson();
      printLine(isKey ? "key" : "user", printable(token.name()) + " (" + token.id() + ")");
      printLine("may", sentenceOf(info.may()));
      printLine("last used", Objects.toString(token.lastUsedOn(), "not known"));
      if (token.expiresAt() != null) {
        printLine("expires", Display.timeInSeconds(token.expiresAt()));
      }
    }

    private void printLine(String label, String text) {
      out().printf("%-10s %s%n", label, text);
    }
  }

  @Command(name = "passwd", description = "Sets a password. The user's shared links stop working.")
  private static final class Passwd extends ClientCommand {
    @Parameters(
        paramLabel = "NAME",
        description = "The user. Only an admin can set another user's password.")
    private String name;

    @Mixin private PasswordFlag password;

    Passwd(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      WhoAmIResponse self = keys.ask("/whoami", WhoAmIResponse.class);
      if (Credential.ROOT_ID.equals(self.id()) && name.equals(self.name())) {
        throw new CommandFailure(
            name + " is the root user. Change KITTEN_ROOT_PASSWORD, and restart the server.",
            CommandFailure.NOT_FOUND);
      }
      String id = name.equals(self.user()) ? self.id() : find(keys, name).token().id();
      keys.ask(
          Call.of("PUT", "/tokens/" + id + "/password")
              .withBody(
                  Body.of(
                      WireJson.write(
                          Map.of(
                              "password", readPassword(this), "login_only", !password.isS3Key)))));
      messages()
          .printf(
              "Set the password of %1$s. Shared links have ended; keys keep working (kittenfs user info %1$s).%n",
              name);
      password.printHint(this, name);
      return ExitCode.OK;
    }
  }

  @Command(
      name = "rm",
      description = "Deletes a user, and ends their sessions, keys and links. Their objects stay.")
  private static final class Remove extends ClientCommand {
    @Parameters(paramLabel = "NAME", description = "As user ls shows it, such as ann or sso:ann.")
    private String name;

    Remove(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      TokenInfo user = find(keys, name);
      keys.ask(Call.of("DELETE", "/tokens/" + user.token().id()));
      warnOfTokensIfAdmin(this, user);
      return ExitCode.OK;
    }
  }
}
