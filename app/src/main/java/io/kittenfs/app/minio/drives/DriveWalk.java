package io.kittenfs.app.minio.drives;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.base.Utf8;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multimaps;
import io.kittenfs.app.imports.Findings;
import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.minio.drives.XlMeta.Shard;
import io.kittenfs.commands.CommandFailure;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Walks the same directory on all drives as one tree of keys. It keeps no list of a directory, and
 * follows a link only where it starts, as for a bucket. A drive that cannot be read counts as
 * unknown for the {@link Quorum}.
 */
public record DriveWalk(List<Drive> drives, Visitor visitor, Findings findings) {
  private static final String FOLDER_SUFFIX = "__XLDIR__";

  /**
   * The message for a remnant: data left on a few drives that MinIO has deleted, or whose write it
   * never acknowledged.
   */
  public static final String REMNANT_NOTE =
      "not imported, because too few drives have it for MinIO to show it.";

  /** Receives each key with its versions, the newest first. */
  public interface Visitor {
    void visit(String key, List<MinioVersion> versions) throws IOException;
  }

  private record DrivePath(Drive drive, Path path) {
    DrivePath resolve(Path name) {
      return new DrivePath(drive, path.resolve(name));
    }
  }

  /** Visits a key and all below it, in any order. */
  void walkFrom(String key) throws IOException {
    List<DrivePath> starts = new ArrayList<>();
    Map<Drive, Loss.LossException> failed = new HashMap<>();
    for (Drive drive : drives) {
      Path path = drive.path().resolve(key);
      try {
        starts.add(new DrivePath(drive, Files.isSymbolicLink(path) ? path.toRealPath() : path));
      } catch (IOException e) {
        failed.put(
            drive,
            Loss.DAMAGED.because(
                path
                    + " is a link whose target cannot be read, so all its objects would stay behind. Mount that target.",
                e));
      }
    }
    reportIfVersionsMayBeHidden(key, Map.of(), failed);
    enter(key, starts, failed, false);
  }

  /**
   * The name of a file; empty if it is not UTF-8. Without a locale, only the file's URI has the
   * original bytes.
   */
  private static Optional<String> nameOf(Path entry) {
    String name = entry.getFileName().toString();
    if (CharMatcher.inRange(' ', '~').matchesAllOf(name) && !name.contains("?")) {
      return Optional.of(name);
    }
    String escaped =
        Iterables.getLast(Splitter.on('/').omitEmptyStrings().split(entry.toUri().toASCIIString()));
    byte[] bytes =
        URLDecoder.decode(escaped.replace("+", "%2B"), StandardCharsets.ISO_8859_1)
            .getBytes(StandardCharsets.ISO_8859_1);
    return Optional.of(bytes)
        .filter(Utf8::isWellFormed)
        .map(it -> new String(it, StandardCharsets.UTF_8));
  }

  /**
   * @param drivesFailedInParent the drives on which a parent directory cannot be read
   * @param isInObjectDirectory whether the parent directory has an {@code xl.meta}, so that this
   *     directory may hold the part files of that object
   */
  private void enter(
      String key,
      List<DrivePath> pathsOnDrives,
      Map<Drive, Loss.LossException> drivesFailedInParent,
      boolean isInObjectDirectory)
      throws IOException {
    Map<Drive, Loss.LossException> failed = new HashMap<>(drivesFailedInParent);
    List<DrivePath> directories = new ArrayList<>();
    List<DrivePath> files = new ArrayList<>();
    List<DrivePath> lists = new ArrayList<>();
    for (DrivePath place : pathsOnDrives) {
      try {
        Optional<BasicFileAttributes> found = attributes(place.path());
        if (found.filter(BasicFileAttributes::isDirectory).isPresent()) {
          DrivePath list = place.resolve(Path.of(XlMeta.NAME));
          attributes(list.path())
              .filter(BasicFileAttributes::isRegularFile)
              .ifPresent(any -> lists.add(list));
          directories.add(place);
        } else if (found.isPresent()) {
          files.add(place);
        }
      } catch (IOException e) {
        failed.put(place.drive(), unreadable(e));
      }
    }
    reportStrayFiles(key, files, failed.keySet());
    Map<Drive, Loss.LossException> failedForKey = new HashMap<>(failed);
    List<Shard> shards = readShards(lists, failedForKey);
    String name =
        key.endsWith(FOLDER_SUFFIX) ? key.substring(0, key.lastIndexOf(FOLDER_SUFFIX)) + "/" : key;
    reportIfVersionsMayBeHidden(name, drivesFailedInParent, failedForKey);
    visit(name, shards, lists, failedForKey.keySet());
    Map<Drive, Loss.LossException> failedBelow = new HashMap<>(failed);
    enterChildren(key, directories, lists, failedBelow, isInObjectDirectory);
    reportIfVersionsMayBeHidden(key + "/", failed, failedBelow);
  }

  /**
   * Walks the entries of a directory on all drives. Each name is visited once, when it is found on
   * the first drive that has it.
   */
  private void enterChildren(
      String key,
      List<DrivePath> directories,
      List<DrivePath> xlMetaFiles,
      Map<Drive, Loss.LossException> failedDrives,
      boolean isInObjectDirectory)
      throws IOException {
    List<DrivePath> done = new ArrayList<>();
    for (DrivePath directory : directories) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory.path())) {
        for (Path entry : entries) {
          Path name = entry.getFileName();
          boolean isOwnFile =
              xlMetaFiles.contains(directory.resolve(name))
                  || (isInObjectDirectory
                      && name.toString().startsWith("part.")
                      && !Files.isDirectory(entry));
          if (!isOwnFile
              && done.stream()
                  .noneMatch(
                      it -> Files.exists(it.path().resolve(name), LinkOption.NOFOLLOW_LINKS))) {
            enterChild(key, entry, directories, failedDrives, !xlMetaFiles.isEmpty());
          }
        }
        done.add(directory);
      } catch (FileSystemException e) {
        failedDrives.put(directory.drive(), unreadable(e));
      } catch (DirectoryIteratorException e) {
        failedDrives.put(directory.drive(), unreadable(e.getCause()));
      }
    }
  }

  private void enterChild(
      String parentKey,
      Path entry,
      List<DrivePath> directories,
      Map<Drive, Loss.LossException> failedDrives,
      boolean isInObjectDirectory)
      throws IOException {
    Optional<String> name = nameOf(entry);
    if (name.isEmpty()) {
      findings.reportLoss(
          parentKey + "/" + entry.getFileName(), Loss.UNSUPPORTED.because("its name is no UTF-8."));
      return;
    }
    enter(
        parentKey + "/" + name.get(),
        directories.stream()
            .filter(it -> !failedDrives.containsKey(it.drive()))
            .map(it -> it.resolve(entry.getFileName()))
            .toList(),
        failedDrives,
        isInObjectDirectory);
  }

  private static Loss.LossException unreadable(IOException failure) {
    return Loss.DAMAGED.because(CommandFailure.of(failure).getMessage(), failure);
  }

  private static Optional<BasicFileAttributes> attributes(Path place) throws IOException {
    try {
      return Optional.of(
          Files.readAttributes(place, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  private void reportStrayFiles(String key, List<DrivePath> files, Set<Drive> failed) {
    String name = key.substring(key.lastIndexOf('/') + 1);
    for (DrivePath file : files) {
      if (Files.isSymbolicLink(file.path()) && ObjectSearch.anyObjectIn(file.path()).isPresent()) {
        findings.reportLoss(
            key,
            Loss.UNSUPPORTED.because(
                file.path()
                    + " is a link, and all objects behind it would stay behind. Move its target here."));
        return;
      }
    }
    if (files.isEmpty() || name.matches("\\..*|xl\\.meta\\.bkp")) {
      return;
    }
    if (!name.matches("part\\.[0-9]+")) {
      findings.reportLoss(
          key,
          Loss.FILES.because(files.get(0).path() + " is a link, or a file that is no object."));
    } else if (quorum(files.get(0).drive().set(), failed, files).isRemnant(files.size())) {
      findings.noteGrouped(key, REMNANT_NOTE);
    } else {
      findings.reportLoss(key, Loss.DAMAGED.because("no " + XlMeta.NAME + " describes it."));
    }
  }

  private Quorum quorum(List<String> erasureSet, Set<Drive> failed, List<DrivePath> pathsFound) {
    return Quorum.forData(
        erasureSet,
        drives.stream().filter(drive -> !failed.contains(drive)).toList(),
        pathsFound.stream().map(DrivePath::drive).toList());
  }

  /** Reports a key for which so many drives have failed that it may have unknown versions. */
  private void reportIfVersionsMayBeHidden(
      String key,
      Map<Drive, Loss.LossException> failedBefore,
      Map<Drive, Loss.LossException> failed) {
    failed.entrySet().stream()
        .filter(it -> !failedBefore.containsKey(it.getKey()))
        .filter(it -> quorum(it.getKey().set(), failed.keySet(), List.of()).mayHideKeys())
        .findFirst()
        .ifPresent(it -> findings.reportLoss(key, it.getValue()));
  }

  private static List<Shard> readShards(
      List<DrivePath> xlMetaFiles, Map<Drive, Loss.LossException> failedDrives) {
    List<Shard> shards = new ArrayList<>();
    for (DrivePath list : xlMetaFiles) {
      try {
        shards.addAll(new XlMeta(list.drive(), list.path()).read());
      } catch (Loss.LossException e) {
        failedDrives.put(list.drive(), e);
      }
    }
    return shards;
  }

  private void visit(String key, List<Shard> shards, List<DrivePath> xlMetaFiles, Set<Drive> failed)
      throws IOException {
    List<MinioVersion> versions = new ArrayList<>();
    Multimaps.asMap(Multimaps.index(shards, shard -> shard.meta().drive().set()))
        .forEach((set, ofSet) -> versions.addAll(quorum(set, failed, xlMetaFiles).versions(ofSet)));
    // As in MinIO, a marker is below an object of the same time.
    versions.sort(
        Comparator.comparingLong((MinioVersion it) -> -it.facts().nanos())
            .thenComparing(MinioVersion::isMarker));
    List<MinioVersion> shown = new ArrayList<>();
    // Skip duplicates: a version that MinIO was moving between pools is in both of them.
    Set<String> ids = new HashSet<>();
    for (MinioVersion version : versions) {
      if (version.state() == MinioVersion.State.REMNANT) {
        findings.noteGrouped(version.name(key), REMNANT_NOTE);
      } else if (ids.add(version.facts().id())) {
        shown.add(version);
      }
    }
    if (!shown.isEmpty()) {
      visitor.visit(key, shown);
    }
  }
}
