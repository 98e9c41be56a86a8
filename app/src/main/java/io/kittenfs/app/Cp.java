package io.kittenfs.app;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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
final class Cp extends ClientCommand {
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

  Cp(Map<String, String> environment) {
    super(environment);
  }

  @Override
  int run(RemoteKeys keys) throws IOException {
    List<String> sources = places.subList(0, places.size() - 1);
    String to = places.get(places.size() - 1);
    if (sources.stream().anyMatch(from -> isRemote(from) == isRemote(to))) {
      throw wrong("Either FROM or TO must be in the cluster, such as kv:photos.");
    }
    Transfers transfers = new Transfers(messages());
    if (!isRemote(to)) {
      if (sources.size() > 1) {
        throw wrong("Copy one key or folder at a time from the cluster.");
      }
      if (to.equals("-")) {
        Download.write(keys, key(sources.get(0)), System.out);
        return ExitCode.OK;
      }
      return transfers.run(downloads(keys, transfers, key(sources.get(0)), Path.of(to)));
    }
    if (sources.size() > 1 && !to.endsWith("/") && !to.equals("kv:")) {
      throw wrong("To copy several files, end TO with a slash: " + to + "/");
    }
    List<Upload> uploads = new ArrayList<>();
    for (String from : sources) {
      Path source = Path.of(from);
      boolean keepsName = sources.size() > 1 && Files.isDirectory(source);
      String name = keepsName ? source.toRealPath().getFileName() + "/" : "";
      uploads.addAll(uploads(keys, transfers, source, key(to) + name));
    }
    return transfers.run(uploads);
  }

  static HashCode sha256(Path file) throws IOException {
    return MoreFiles.asByteSource(file).hash(Hashing.sha256());
  }

  private static List<Upload> uploads(
      RemoteKeys keys, Transfers transfers, Path source, String target) throws IOException {
    if (!Files.exists(source)) {
      throw new Refusal(source + " does not exist.", Refusal.NOT_FOUND);
    }
    boolean isFolder = Files.isDirectory(source);
    String prefix = isFolder ? folder(target) : keyOfFile(source, target);
    Map<String, RemoteKeys.Entry> there = new HashMap<>();
    keys.list(prefix, entry -> there.put(entry.key(), entry));
    List<Upload> uploads = new ArrayList<>();
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : (Iterable<Path>) files::iterator) {
        if (!Path.of(file.toString()).equals(file)) {
          transfers.leaveOut(file.toString(), "the name is not valid UTF-8; skipped. Rename it.");
        } else if (Files.isRegularFile(file)) {
          String key = isFolder ? prefix + relative(source, file) : prefix;
          uploads.add(new Upload(keys, file, key, Files.size(file), there.get(key)));
        } else if (!Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
          transfers.leaveOut(file.toString(), "neither a file nor a folder; skipped");
        }
      }
    }
    return uploads;
  }

  /** The prefix of all keys below a folder. */
  private static String folder(String key) {
    return key.isEmpty() || key.endsWith("/") ? key : key + "/";
  }

  private static String keyOfFile(Path file, String target) {
    return target.isEmpty() || target.endsWith("/") ? target + file.getFileName() : target;
  }

  private static String relative(Path folder, Path file) {
    List<String> names = new ArrayList<>();
    folder.relativize(file).forEach(name -> names.add(name.toString()));
    return String.join("/", names);
  }

  private static List<Download> downloads(
      RemoteKeys keys, Transfers transfers, String source, Path target) throws IOException {
    List<RemoteKeys.Entry> found = new ArrayList<>();
    String folder = folder(source);
    keys.list(
        source,
        entry -> {
          if (entry.key().equals(source) || entry.key().startsWith(folder)) {
            found.add(entry);
          }
        });
    if (found.isEmpty()) {
      throw new Refusal("There is nothing under kv:" + source + ".", Refusal.NOT_FOUND);
    }
    // A key can have a value and also be the folder of other keys.
    boolean isFile = found.size() == 1 && found.get(0).key().equals(source);
    if (isFile && !Files.isDirectory(target)) {
      Path parent = target.toAbsolutePath().getParent();
      return List.of(new Download(keys, found.get(0), parent, target));
    }
    List<Download> downloads = new ArrayList<>();
    for (RemoteKeys.Entry entry : found) {
      boolean isItself = entry.key().equals(source);
      String name = isItself ? lastName(source) : entry.key().substring(folder.length());
      Path file = Download.place(target, name);
      if (file == null) {
        transfers.leaveOut("kv:" + entry.key(), "cannot be a file below " + target);
      } else {
        downloads.add(new Download(keys, entry, target, file));
      }
    }
    return downloads;
  }

  private static String lastName(String key) {
    return key.substring(key.lastIndexOf('/') + 1);
  }
}
