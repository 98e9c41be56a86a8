package io.kittenfs.app.client;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import io.kittenfs.api.Token;
import io.kittenfs.cli.TimeSpan;
import io.kittenfs.client.KittenClient;
import io.kittenfs.master.routes.ClientSetup;
import io.kittenfs.model.AccessToken;
import io.kittenfs.model.BucketName;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for tokens. */
@Command(
    name = "token",
    description = "Creates, lists and deletes tokens, with their keys for S3.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND")
public final class TokenCommands {

  private TokenCommands() {}

  /** The command with its subcommands. */
  public static CommandLine all(CommandContext context) {
    return new CommandLine(new TokenCommands())
        .addSubcommand(new Create(context))
        .addSubcommand(new Show(context))
        .addSubcommand(new Remove(context));
  }

  @Command(
      name = "create",
      description = {
        "Creates a token, and prints its configuration for a shell, once:",
        "eval \"$(kittenfs token create laptop --bucket backups --for restic)\""
      })
  private static final class Create extends ClientCommand {
    @Parameters(paramLabel = "NAME", description = "Who uses it, such as laptop.")
    private String name;

    @Option(
        names = "--for",
        paramLabel = "PROGRAM",
        defaultValue = "kittenfs",
        description = "restic, rclone, aws, mc, or by default kittenfs.")
    private String program;

    @Option(
        names = {"--bucket", "--folder"},
        paramLabel = "NAME",
        description = "Limit it to this bucket or folder; may be repeated.")
    private List<String> folders = new ArrayList<>();

    @Option(
        names = "--rights",
        split = ",",
        paramLabel = "RIGHT",
        defaultValue = "read,write",
        description = "Of read, write, safe_write and admin; read,write by default.")
    private List<String> rights;

    @Option(
        names = "--ttl",
        converter = TimeSpan.class,
        paramLabel = "TIME",
        description = "Let it expire after this time, such as 30d.")
    private Duration ttl;

    @Option(names = "--json", description = "Print the token and its keys for S3 as JSON instead.")
    private boolean isJson;

    Create(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      program = Ascii.toLowerCase(program);
      rights = rights.stream().map(right -> Ascii.toLowerCase(right.strip())).toList();
      List<String> prefixes =
          folders.stream().map(folder -> RemoteKeys.folder(keyOrFolder(folder))).toList();
      check(prefixes);
      for (String prefix : prefixes) {
        warnIfNoBucket(keys, prefix, ", so no quota limits this token");
      }
      Token made =
          keys.use(
              client ->
                  client.createToken(name, rights, prefixes.isEmpty() ? null : prefixes, ttl));
      messages()
          .println("Created the token " + name + " (" + made.id() + "). It is not shown again.");
      ClientSetup setup =
          new ClientSetup(
              CharMatcher.is('/').trimTrailingFrom(keys.liveUrl("/")),
              keys.authorities().map(file -> file.toAbsolutePath().toString()),
              made.token(),
              made.accessKey(),
              made.secretKey(),
              prefixes);
      out().print(isJson ? WireJson.text(made) + "\n" : setup.of(program));
      return ExitCode.OK;
    }

    private void check(List<String> prefixes) {
      if (!ClientSetup.PROGRAMS.contains(program)) {
        throw wrong("--for takes one of " + String.join(", ", ClientSetup.PROGRAMS) + ".");
      }
      List<String> known =
          Stream.of(AccessToken.Right.values()).map(AccessToken.Right::wireName).toList();
      if (!known.containsAll(rights)) {
        throw wrong("--rights takes some of " + String.join(", ", known) + ".");
      }
      if (!program.equals("kittenfs")
          && !prefixes.stream()
              .allMatch(prefix -> BucketName.isValid(prefix.substring(0, prefix.indexOf('/'))))) {
        throw wrong(
            "The name of a bucket has 3 to 63 lower-case letters, digits, dots and hyphens.");
      }
    }
  }

  @Command(name = "ls", description = "Lists the tokens, with the day on which each was last used.")
  private static final class Show extends ClientCommand {
    private static final String ROW = "%-12s  %-16s  %-15s  %-20s  %-20s  %s%n";

    Show(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      List<Token> tokens = keys.use(KittenClient::tokens);
      out().printf(ROW, "id", "name", "rights", "expires", "keys", "last used");
      for (Token token : tokens) {
        out()
            .printf(
                ROW,
                token.id(),
                token.name(),
                joined(token.rights()),
                Optional.ofNullable(token.expiresAt()).map(Ls::seconds).orElse("never"),
                token.prefixes() != null ? joined(token.prefixes()) : "all",
                Objects.toString(token.lastUsedOn(), "-"));
      }
      return ExitCode.OK;
    }

    private static String joined(List<String> texts) {
      return printable(String.join(",", texts));
    }
  }

  @Command(name = "rm", description = "Deletes a token. The URLs that it signed stop working.")
  private static final class Remove extends ClientCommand {
    @Parameters(paramLabel = "NAME", description = "Its name or id.")
    private String name;

    Remove(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      List<String> ids =
          keys.use(KittenClient::tokens).stream()
              .filter(token -> token.name().equals(name) || token.id().equals(name))
              .map(token -> token.id())
              .toList();
      if (ids.isEmpty()) {
        throw new CommandFailure(
            "There is no token " + name + ". kittenfs token ls lists all.",
            CommandFailure.NOT_FOUND);
      }
      if (ids.size() > 1) {
        throw new CommandFailure(
            "Several tokens have this name. Give one of their ids: " + String.join(", ", ids));
      }
      return keys.use(
          client -> {
            client.deleteToken(ids.get(0));
            return ExitCode.OK;
          });
    }
  }
}
