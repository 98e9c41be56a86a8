package io.kittenfs.app.minio.drives;

import com.google.common.collect.Streams;
import com.google.common.graph.Traverser;
import io.kittenfs.commands.NodeDirectories;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes objects of MinIO by their own files, where no drive describes them. */
public final class ObjectSearch {
  /** Every path through a bucket ends at an object, so the first directories decide. */
  private static final int MAX_DIRECTORIES = 200;

  private final Path directory;
  private final Optional<Path> drive;
  private final Optional<Path> objectWithoutDrive;

  /** Searches a directory, and those below it. */
  public ObjectSearch(Path directory) {
    Optional<Path> near =
        anyDrive(Stream.concat(Stream.of(directory), foldersIn(directory).stream()));
    Optional<Path> object = near.isPresent() ? Optional.empty() : anyObjectBelow(directory);
    Stream<Path> aboveObject =
        object.stream()
            .flatMap(it -> Stream.iterate(it, up -> !up.equals(directory), Path::getParent));
    this.directory = directory;
    this.drive = near.or(() -> anyDrive(aboveObject));
    this.objectWithoutDrive = drive.isPresent() ? Optional.empty() : object;
  }

  private static Optional<Path> anyDrive(Stream<Path> directories) {
    return directories.filter(MinioDrives::isDrive).findFirst();
  }

  /** The directory of some object in this folder or below it. Follows links. */
  static Optional<Path> anyObjectIn(Path folder) {
    return Streams.stream(Traverser.forTree(ObjectSearch::foldersIn).depthFirstPreOrder(folder))
        .limit(MAX_DIRECTORIES)
        .filter(it -> Files.isRegularFile(it.resolve(XlMeta.NAME)))
        .findFirst();
  }

  private static List<Path> foldersIn(Path directory) {
    return Stream.ofNullable(directory.toFile().listFiles(File::isDirectory))
        .flatMap(Stream::of)
        .sorted()
        .map(File::toPath)
        .toList();
  }

  private static Optional<Path> anyObjectBelow(Path directory) {
    return foldersIn(directory).stream()
        .filter(it -> !it.getFileName().toString().startsWith(".") && !isOfNode(it))
        .flatMap(it -> anyObjectIn(it).stream())
        .findFirst();
  }

  private static boolean isOfNode(Path folder) {
    try {
      return NodeDirectories.isOfNode(folder);
    } catch (IOException e) {
      return false;
    }
  }

  /** The directory if it is a drive of MinIO, or else a drive below it. */
  public Optional<Path> drive() {
    return drive;
  }

  /** A message if the directory has objects of MinIO, but no drive that they belong to. */
  public Optional<String> describeObjectsWithoutDrive() {
    return objectWithoutDrive.map(object ->
        """
        %s has objects of MinIO, such as %s, but lacks the hidden directory %s, which the import needs. \
        Copy that directory too. If it is gone, start MinIO on these drives once: it creates a new one, \
        without users and bucket settings.\
        """
            .formatted(directory, directory.relativize(object), MinioDrives.SYSTEM_DIRECTORY));
  }
}
