package io.kittenfs.app.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Stopwatch;
import io.kittenfs.app.client.ClientCommand;
import io.kittenfs.app.client.CommandContext;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.wire.WireJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Keeps a copy of a folder somewhere else. */
@Command(
    name = "mirror",
    description = {
      "Keeps a local folder, or one of a second cluster, equal to a folder of this one.",
      "It continues where it stopped, and does not notice changes that others make to the copy."
    })
public final class Mirror extends ClientCommand {
  private static final Duration REPORT_INTERVAL = Duration.ofMinutes(1);

  @Parameters(
      index = "0",
      paramLabel = "kv:FROM",
      description = "Such as kv:photos/; kv: for all keys.")
  private String from;

  @Parameters(
      index = "1",
      paramLabel = "TO",
      description =
          "A local folder, or kv:FOLDER in the cluster of KITTEN_TO_URL, KITTEN_TO_TOKEN and KITTEN_TO_TLS_CA.")
  private String to;

  @Option(
      names = {"-f", "--follow"},
      description = "Go on until Ctrl-C, also through outages, and print the lag each minute.")
  private boolean follows;

  @Option(names = "--delete", description = "Delete from the copy what the source does not have.")
  private boolean deletes;

  @Option(
      names = "--reset",
      description =
          "Compare all keys, and take the source as right even if it is new or has lost data.")
  private boolean resets;

  public Mirror(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    if (!isRemote(from) || to.isEmpty()) {
      throw wrong(
          "Name a folder of the cluster and a place for its copy, as in: kittenfs mirror kv:photos/ photos");
    }
    Feed feed = new Feed(keys, RemoteKeys.folder(key(from)));
    MirrorTarget target = target(feed);
    try (MirrorSteps steps =
        new MirrorSteps(
            feed, target, state(target, feed.prefix()), deletes, messages(), context().clock())) {
      return follows ? follow(steps) : catchUp(steps);
    }
  }

  private MirrorTarget target(Feed source) throws IOException {
    if (!isRemote(to)) {
      Path folder = localPath(to);
      return new FolderTarget(
          (Files.isDirectory(folder) ? folder : Files.createDirectories(folder)).toRealPath());
    }
    String prefix = RemoteKeys.folder(key(to));
    RemoteKeys second;
    JsonNode id;
    try {
      second = targetCluster();
      id = second.ask("/").path("cluster");
    } catch (CommandFailure e) {
      throw e.ofTarget();
    }
    if ((prefix.startsWith(source.prefix()) || source.prefix().startsWith(prefix))
        && id.equals(source.keys().ask("/").path("cluster"))) {
      throw wrong("KITTEN_TO_URL names the same cluster, and one folder is inside the other.");
    }
    return new ClusterTarget(second, prefix);
  }

  private MirrorState state(MirrorTarget target, String prefix) throws IOException {
    Optional<byte[]> saved = resets ? Optional.empty() : target.readState();
    MirrorState state;
    try {
      state =
          saved.isEmpty()
              ? MirrorState.first(prefix)
              : WireJson.read(saved.get(), MirrorState.class);
    } catch (IOException e) {
      throw new CommandFailure(MirrorState.NAME + " in " + to + " is damaged. Add --reset.");
    }
    if (!state.prefix().equals(prefix)) {
      throw new CommandFailure(
          to
              + " is the copy of kv:"
              + printable(state.prefix())
              + ". To change that, add --reset.");
    }
    return state;
  }

  private int catchUp(MirrorSteps steps) throws IOException {
    try {
      Feed.Page page = steps.step(false, true);
      while (page.more()) {
        page = steps.step(false, false);
      }
      if (page.delayed().isPresent()) {
        throw new CommandFailure("The copy is not complete. " + page.delayed().get());
      }
      return steps.hasDoneAll() ? ExitCode.OK : CommandFailure.FAILED;
    } finally {
      messages().println(steps.report());
    }
  }

  private int follow(MirrorSteps steps) throws IOException {
    Retries retries = new Retries(messages());
    Stopwatch sinceReport = Stopwatch.createUnstarted();
    while (true) {
      boolean isReportDue =
          !sinceReport.isRunning() || sinceReport.elapsed().compareTo(REPORT_INTERVAL) >= 0;
      try {
        Feed.Page page = steps.step(!isReportDue, isReportDue);
        retries.succeeded();
        if (isReportDue) {
          messages().println(steps.report() + page.delayed().map(why -> " " + why).orElse(""));
          sinceReport.reset().start();
        }
      } catch (CommandFailure e) {
        if (!e.mayPass()) {
          throw e;
        }
        retries.failed(steps.report() + " " + e.getMessage());
      }
    }
  }
}
