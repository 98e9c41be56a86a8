package io.kittenfs.commands.cluster;

import io.kittenfs.client.internal.Call;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Display;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.model.cluster.MemberState;
import io.kittenfs.wire.WireJson;
import io.kittenfs.wire.cluster.GroupRecovery;
import io.kittenfs.wire.cluster.WorkerStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for workers and copies. */
@Command(
    name = "cluster",
    description = "Lists, drains and removes disks, and sets the number of copies.",
    footer = "%nThe commands show their progress until they are done. Moves go on after Ctrl-C.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND")
public final class ClusterCommands {
  private ClusterCommands() {}

  /** The command with its subcommands. */
  public static CommandLine all(CommandContext context) {
    return new CommandLine(new ClusterCommands())
        .addSubcommand(new Show(context))
        .addSubcommand(new Drain(context))
        .addSubcommand(new Remove(context))
        .addSubcommand(new Copies(context))
        .addSubcommand(new Rebalance(context))
        .addSubcommand(new Recover(context))
        .addSubcommand(new Takeover(context));
  }

  @Command(name = "ls", description = "Lists the disks.")
  private static final class Show extends ClientCommand {

    Show(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      Status.printWorkers(out(), keys.workers());
      return ExitCode.OK;
    }
  }

  @Command(name = "drain", description = "Moves a disk's data to the other disks.")
  private static final class Drain extends ClientCommand {
    @Parameters(paramLabel = "DISK", description = "The disk's number in kittenfs cluster ls.")
    private int index;

    @Option(names = "--cancel", description = "Stop draining, and move data back to the disk.")
    private boolean isCancelled;

    Drain(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {

      if (isCancelled) {
        keys.ask(Call.of("DELETE", "/workers/" + index + "/drain"));
      } else {
        ClusterWork work = new ClusterWork(keys, messages());
        long local = work.worker(index).keys();
        work.drain(index, false);
        messages()
            .println(
                "Disk "
                    + index
                    + " is drained"
                    + (local == 0
                        ? "."
                        : ", except for " + Display.count(local, "node-local key") + "."));
      }
      return ExitCode.OK;
    }
  }

  @Command(name = "rm", description = "Drains a disk, and removes it for good.")
  private static final class Remove extends ClientCommand {
    @Parameters(paramLabel = "DISK", description = "The disk's number in kittenfs cluster ls.")
    private int index;

    @Option(
        names = "--discard",
        description = "For a lost disk: give up the objects that have no other copy.")
    private boolean discardsData;

    @Option(
        names = {"-y", "--yes"},
        description = "Do not ask for confirmation.")
    private boolean isSure;

    Remove(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {

      ClusterWork work = new ClusterWork(keys, messages());
      WorkerStatus worker = work.worker(index);
      if (!discardsData && worker.keys() > 0) {
        throw new CommandFailure(
            "Disk "
                + index
                + " has node-local keys. Adopt them in the console, or give them up with --discard. Nothing was changed.");
      }
      if (!discardsData && worker.state() == MemberState.DOWN) {
        throw new CommandFailure(
            "Disk "
                + index
                + " is down. Start it or, if it is lost, add --discard. Nothing was changed.");
      }
      if (discardsData
          && !isSure
          && !isConfirmed(
              "Remove disk " + index + " at " + worker.url() + "? " + work.describeLoss(worker))) {
        throw new CommandFailure("Nothing was changed.");
      }
      work.remove(index, discardsData);
      messages()
          .println(
              "Disk "
                  + index
                  + " is removed. Take its directory out of the command that starts the server, or an empty directory there joins as a new disk.");
      return ExitCode.OK;
    }
  }

  @Command(name = "copies", description = "Sets the number of copies of each object.")
  private static final class Copies extends ClientCommand {
    @Parameters(paramLabel = "N", description = "1, or 3 with at least three disks.")
    private int copies;

    @Option(
        names = {"-y", "--yes"},
        description = "Do not ask for confirmation.")
    private boolean isSure;

    Copies(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {

      if (copies != 1 && copies != 3) {
        throw usageError("A store keeps 1 copy, or 3.");
      }
      ClusterWork work = new ClusterWork(keys, messages());
      if (copies < work.copies()) {
        messages()
            .println(
                "This deletes two of the three copies of each object. Afterwards, a lost disk loses its share of every bucket.");
        if (!isSure) {
          confirmAtTerminal();
        }
      }
      work.setCopies(copies);
      messages().println("Each object has " + (copies == 1 ? "one copy." : "three copies."));
      return ExitCode.OK;
    }
  }

  @Command(
      name = "rebalance",
      description =
          "Spreads the data in proportion to the sizes of the disks. Use it after enlarging a disk.")
  private static final class Rebalance extends ClientCommand {

    Rebalance(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      new ClusterWork(keys, messages()).rebalance();
      messages().println("Each disk has its share.");
      return ExitCode.OK;
    }
  }

  @Command(
      name = "recover",
      description =
          "Shows what is left of a disk set after two of its disks are lost for good. A disk set is three disks that keep the same objects.")
  private static final class Recover extends ClientCommand {
    @Parameters(
        index = "0",
        paramLabel = "SET",
        description = "The disk set's number in kittenfs status.")
    private int group;

    @Parameters(index = "1", paramLabel = "DISK", description = "The number of the remaining disk.")
    private int workerIndex;

    @Option(
        names = "--accept-loss",
        description =
            "Continue with the copy on DISK. Changes that only the other disks had are lost.")
    private boolean acceptsLoss;

    Recover(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {

      GroupRecovery recovery =
          keys.ask(
              Call.of("POST", "/groups/" + group + "/recover")
                  .with("worker", workerIndex)
                  .with("accept_loss", acceptsLoss),
              GroupRecovery.class);
      out()
          .println(new String(WireJson.indented(WireJson.write(recovery)), StandardCharsets.UTF_8));
      out().flush();
      messages().println(describe(recovery.copy()));
      messages()
          .println(
              acceptsLoss
                  ? "The disk set continues with this copy. Receivers of events may know changes that are lost now; let them compare their data with their buckets."
                  : "Nothing was changed. To continue with this copy, add --accept-loss.");
      return ExitCode.OK;
    }

    private String describe(GroupRecovery.Replica copy) {
      if (copy == null) {
        return "The copy on disk "
            + workerIndex
            + " is from a backup, or from before an earlier recovery. It lacks all later changes.";
      }
      return "The copy on disk %d has %s with %s, and lacks %s. It last changed at %s, and is %s behind."
          .formatted(
              workerIndex,
              Display.count(copy.keys(), "object"),
              Display.size(copy.bytes()),
              Display.count(copy.missingBlobs(), "large object"),
              copy.lastChange(),
              copy.behind() != null
                  ? "at least " + Display.count(copy.behind(), "change")
                  : "an unknown number of changes");
    }
  }

  @Command(
      name = "takeover",
      description = "Makes the standby at KITTEN_URL take over, if the master is lost for good.")
  private static final class Takeover extends ClientCommand {
    @Option(
        names = "--accept-loss",
        required = true,
        description =
            "Accept that the latest changes to tokens and to the list of disks may be lost.")
    private boolean acceptsLoss;

    Takeover(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(RemoteKeys keys) throws IOException {
      keys.ask(Call.of("POST", "/takeover").with("accept_loss", acceptsLoss));
      messages().println("This master acts now.");
      return ExitCode.OK;
    }
  }
}
