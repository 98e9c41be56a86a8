package io.kittenfs.app.minio;

import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.minio.drives.Ellipses;
import io.kittenfs.app.minio.drives.MinioDrives;
import io.kittenfs.app.minio.drives.ObjectSearch;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.backup.Restore;
import io.kittenfs.error.KittenException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;

/** The part of {@code kittenfs restore} that imports the drives of a MinIO. */
public final class RestoreFromMinio implements Restore.Importer {
  @Option(
      names = Loss.FLAG,
      split = ",",
      paramLabel = "KIND",
      converter = Loss.ArgumentConverter.class,
      description =
          "Import from MinIO even though these kinds of data are left behind; --check lists the kinds.")
  private Set<Loss> accepted = new HashSet<>();

  @Override
  public boolean run(Restore command, RemoteKeys keys, List<Path> files) throws IOException {
    List<Path> drives;
    try {
      drives = Files.isRegularFile(files.get(0)) ? List.of() : Ellipses.expandAll(files);
    } catch (KittenException e) {
      throw command.usageError(e.getMessage());
    }
    if (drives.stream().noneMatch(MinioDrives::isDrive)) {
      for (Path directory : drives) {
        ObjectSearch found = new ObjectSearch(directory);
        Optional<String> refusal =
            found
                .drive()
                .map(it -> directory + " is no drive of MinIO, but " + it + " is one. Name that.")
                .or(found::describeObjectsWithoutDrive);
        if (refusal.isPresent()) {
          throw new CommandFailure(refusal.get());
        }
      }
      return false;
    }
    if (command.isSelective()) {
      throw command.usageError(
          "An import from MinIO brings everything. It takes only --check and " + Loss.FLAG + ".");
    }
    MinioImport work =
        new MinioImport(
            new MinioDrives(drives),
            accepted,
            Optional.ofNullable(command.context().environment().get("MINIO_ROOT_USER")),
            command.messages(),
            command.context().clock(),
            new SecureRandom());
    if (command.isReadOnly()) {
      work.check();
    } else {
      work.prepare(keys, Optional.empty());
      work.run(keys);
      command
          .messages()
          .println("Keep MinIO stopped: a second import cannot bring its later changes.");
    }
    return true;
  }
}
