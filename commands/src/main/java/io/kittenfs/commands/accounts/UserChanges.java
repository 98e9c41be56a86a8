package io.kittenfs.commands.accounts;

import io.kittenfs.access.Account;
import io.kittenfs.access.Credential.Right;
import io.kittenfs.access.Grant;
import io.kittenfs.client.Body;
import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.wire.TokenInfo;
import io.kittenfs.wire.UserChange;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that change the rights or the status of a user. */
final class UserChanges {
  private UserChanges() {}

  /** A command that sends one change, and reports what the user may do afterwards. */
  abstract static class ChangeCommand extends ClientCommand {
    @Parameters(paramLabel = "NAME", description = "The user.")
    private String name;

    ChangeCommand(CommandContext context) {
      super(context);
    }

    abstract UserChange change(RemoteKeys keys) throws IOException;

    @Override
    protected final int run(RemoteKeys keys) throws IOException {
      Body change = Body.of(WireJson.write(change(keys)));
      TokenInfo before = UserCommands.find(keys, name);
      Call call = Call.of("POST", "/tokens/" + before.token().id() + "/change");
      TokenInfo user = keys.ask(call.withBody(change), TokenInfo.class);
      boolean isDisabled = user.is(Account.Flag.DISABLED);
      messages()
          .println(
              isDisabled
                  ? printable(name)
                      + " is disabled. Until kittenfs user enable, no password, key or link of this user works."
                  : printable(name) + " may now " + UserCommands.sentenceOf(user.may()) + ".");
      if (isDisabled || !user.token().rights().contains("admin")) {
        UserCommands.warnOfTokensIfAdmin(this, before);
      }
      return ExitCode.OK;
    }
  }

  @Command(
      name = "give",
      description =
          "Gives a user rights in a bucket or folder, or adds the user to a group. New rights replace the old ones for the same bucket or folder.")
  static final class Give extends ChangeCommand {
    @Mixin private RightFlags flags;

    @Option(
        names = "--all-buckets",
        description = "Give the rights for all buckets, also for future ones.")
    private boolean allBuckets;

    @Option(
        names = "--group",
        paramLabel = "NAME",
        description = "Add the user to this group; may be repeated.")
    private List<String> groups = new ArrayList<>();

    Give(CommandContext context) {
      super(context);
    }

    @Override
    UserChange change(RemoteKeys keys) throws IOException {
      List<Right> rights = flags.rights(this);
      boolean namesBuckets = flags.nameFolders() || allBuckets;
      if (rights.contains(Right.SAFE_WRITE)) {
        throw usageError(
            "safe_write holds for all of a user's buckets, and is chosen with user add. Give read or write.");
      }
      if (rights.contains(Right.ADMIN)) {
        if (namesBuckets) {
          throw usageError("An admin has all buckets. Give --rights admin alone.");
        }
        return new UserChange(null, null, null, groups, null, true, null);
      }
      if (!namesBuckets && (flags.areGiven() || groups.isEmpty())) {
        throw usageError(
            "Say what to give, such as --bucket family, --all-buckets or --group staff.");
      }
      List<Grant.PrefixAndVerbs> grants = new ArrayList<>(flags.asGrants(this));
      if (allBuckets) {
        grants.add(flags.grantForAllBuckets(this));
      }
      flags.warnOfMissingBuckets(this, keys);
      return new UserChange(grants, null, null, groups, null, null, null);
    }
  }

  @Command(
      name = "take",
      description = "Takes rights from a user, or removes the user from a group. The objects stay.")
  static final class Take extends ChangeCommand {
    @Option(
        names = "--bucket",
        paramLabel = "NAME",
        description = "Take all rights in this bucket or folder; may be repeated.")
    private List<String> folders = new ArrayList<>();

    @Option(
        names = "--all-buckets",
        description =
            "Remove the rights that were given for all buckets. Rights given for a specific bucket stay.")
    private boolean allBuckets;

    @Option(
        names = "--group",
        paramLabel = "NAME",
        description = "Remove the user from this group; may be repeated.")
    private List<String> groups = new ArrayList<>();

    @Option(names = "--admin", description = "Remove the user's admin right.")
    private boolean admin;

    Take(CommandContext context) {
      super(context);
    }

    @Override
    UserChange change(RemoteKeys keys) {
      List<String> prefixes =
          Stream.concat(
                  folders.stream().map(folder -> RemoteKeys.folder(keyOrFolder(folder))),
                  allBuckets ? Stream.of("") : Stream.empty())
              .toList();
      if (prefixes.isEmpty() && groups.isEmpty() && !admin) {
        throw usageError(
            "Say what to take, such as --bucket family, --all-buckets or --group staff.");
      }
      return new UserChange(null, prefixes, null, null, groups, admin ? Boolean.FALSE : null, null);
    }
  }

  @Command(
      name = "disable",
      description =
          "Ends a user's logins, and suspends the password, keys and links. Nothing is deleted.")
  static final class Disable extends ChangeCommand {
    Disable(CommandContext context) {
      super(context);
    }

    @Override
    UserChange change(RemoteKeys keys) {
      return new UserChange(null, null, null, null, null, null, true);
    }
  }

  @Command(
      name = "enable",
      description = "Lets a disabled user, and their keys and links, work again.")
  static final class Enable extends ChangeCommand {
    Enable(CommandContext context) {
      super(context);
    }

    @Override
    UserChange change(RemoteKeys keys) {
      return new UserChange(null, null, null, null, null, null, false);
    }
  }
}
