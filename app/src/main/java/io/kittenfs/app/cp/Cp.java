package io.kittenfs.app.cp;

import io.kittenfs.app.client.ClientCommand;
import io.kittenfs.app.client.CommandContext;
import io.kittenfs.app.client.FailureLog;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.app.client.StandardOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies files and folders to the cluster, or from it. */
@Command(
    name = "cp",
    description = {
      "Copies a file or folder to the cluster, back, or within it: kittenfs cp photos kv:photos",
      "Skips files that are there already, so it can continue an interrupted copy.",
      "Leaves out empty folders, and does not keep the times of files."
    })
public final class Cp extends ClientCommand {
  @Parameters(
      arity = "2..*",
      paramLabel = "FROM... TO",
      hideParamSyntax = true,
      description = {
        "FROM: files and folders, kv:KEY, or a dash for standard input.",
        "TO: kv:KEY, a file or a folder. A folder's files go below it. A file"
            + " keeps its name if TO ends in a slash. Several files need that slash. A dash prints"
            + " the value."
      })
  private List<String> places;

  @Option(
      names = {"-r", "-R", "--recursive"},
      description = "Has no effect: folders are always copied.")
  private boolean unusedRecursive;

  public Cp(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    List<String> sources = places.subList(0, places.size() - 1);
    String to = places.get(places.size() - 1);
    if (places.contains("")) {
      throw wrong("An argument is empty. Write . for the current folder.");
    }
    if (places.stream().allMatch(ClientCommand::isRemote)) {
      return RemoteCopy.run(this, keys, places, false);
    }
    if (sources.stream().anyMatch(from -> isRemote(from) == isRemote(to))) {
      throw wrong(
          isRemote(to)
              ? "Copy either files or keys, not both at once."
              : "Either FROM or TO must be in the cluster, such as kv:photos.");
    }
    if (sources.contains(StandardOutput.NAME)) {
      if (sources.size() > 1 || key(to).isEmpty() || to.endsWith("/")) {
        throw wrong("Standard input goes to one key, as in: kittenfs cp - kv:dumps/monday");
      }
      PipeUpload.store(keys, context().in(), key(to));
      return ExitCode.OK;
    }
    FailureLog failures = new FailureLog(messages());
    Transfers transfers = new Transfers(messages(), failures, "copied");
    if (!isRemote(to)) {
      if (sources.size() > 1) {
        throw wrong("Copy one key or folder at a time from the cluster.");
      }
      if (to.equals(StandardOutput.NAME)) {
        Download.write(keys, key(sources.get(0)), new StandardOutput());
        return ExitCode.OK;
      }
      return transfers.run(
          new DownloadPlan(keys, failures).of(key(sources.get(0)), to, localPath(to)));
    }
    if (sources.size() > 1 && !to.endsWith("/") && !to.equals("kv:")) {
      throw wrong("To copy several files, end TO with a slash: " + to + "/");
    }
    UploadPlan plan = new UploadPlan(keys, failures);
    for (String from : sources) {
      Path source = localPath(from);
      boolean keepsName = sources.size() > 1 && Files.isDirectory(source);
      plan.add(source, key(to) + (keepsName ? name(source) + "/" : ""));
    }
    return transfers.run(plan.uploads());
  }

  /** The name of a folder, also of {@code .}; a link keeps its own. */
  private static Path name(Path folder) throws IOException {
    return (Files.isSymbolicLink(folder) ? folder : folder.toRealPath()).getFileName();
  }
}
