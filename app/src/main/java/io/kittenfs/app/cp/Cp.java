package io.kittenfs.app.cp;

import io.kittenfs.app.client.ClientCommand;
import io.kittenfs.app.client.FailureLog;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.app.client.StandardOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** Copies files and folders to the cluster, or from it. */
@Command(
    name = "cp",
    description = {
      "Copies a file or folder to the cluster, or back: kittenfs cp photos kv:photos",
      "Skips files that are there already, so it can continue an interrupted copy.",
      "Leaves out empty folders, and does not keep the times of files."
    })
public final class Cp extends ClientCommand {
  @Parameters(
      arity = "2..*",
      paramLabel = "FROM... TO",
      hideParamSyntax = true,
      description = {
        "FROM: files and folders, or one kv:KEY.",
        "TO: kv:KEY if FROM is local, else a file or folder. A folder's files go below it. A file"
            + " keeps its name if TO ends in a slash. Several files need that slash. A dash prints"
            + " the value."
      })
  private List<String> places;

  public Cp(Map<String, String> environment) {
    super(environment);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    List<String> sources = places.subList(0, places.size() - 1);
    String to = places.get(places.size() - 1);
    if (places.contains("")) {
      throw wrong("An argument is empty. Write . for the current folder.");
    }
    if (sources.stream().anyMatch(from -> isRemote(from) == isRemote(to))) {
      throw wrong(
          isRemote(to)
              ? "FROM and TO are both in the cluster. cp copies between it and local files."
              : "Either FROM or TO must be in the cluster, such as kv:photos.");
    }
    FailureLog failures = new FailureLog(messages());
    Transfers transfers = new Transfers(messages(), failures);
    if (!isRemote(to)) {
      if (sources.size() > 1) {
        throw wrong("Copy one key or folder at a time from the cluster.");
      }
      if (to.equals(StandardOutput.NAME)) {
        Download.write(keys, key(sources.get(0)), new StandardOutput());
        return ExitCode.OK;
      }
      return transfers.run(new DownloadPlan(keys, failures).of(key(sources.get(0)), to));
    }
    if (sources.size() > 1 && !to.endsWith("/") && !to.equals("kv:")) {
      throw wrong("To copy several files, end TO with a slash: " + to + "/");
    }
    UploadPlan plan = new UploadPlan(keys, failures);
    for (String from : sources) {
      Path source = Path.of(from);
      boolean keepsName = sources.size() > 1 && Files.isDirectory(source);
      plan.add(source, key(to) + (keepsName ? name(source) + "/" : ""));
    }
    return transfers.run(plan.uploads());
  }

  /** The name of a folder, also of {@code .}; a link keeps its own. */
  private static Path name(Path folder) throws IOException {
    return (Files.isSymbolicLink(folder) ? folder : folder.toRealPath()).getFileName();
  }

  /** The prefix of all keys below a folder. */
  static String folder(String key) {
    return key.isEmpty() || key.endsWith("/") ? key : key + "/";
  }
}
