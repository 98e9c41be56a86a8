package io.kittenfs.commands.backup;

import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.FailureLog;
import io.kittenfs.commands.NodeDirectories;
import io.kittenfs.commands.PartFile;
import io.kittenfs.commands.Progress;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.Spool;
import io.kittenfs.commands.StandardOutput;
import io.kittenfs.commands.selection.PatternCheck;
import io.kittenfs.commands.selection.Selection;
import io.kittenfs.commands.targets.S3Address;
import io.kittenfs.files.Directories;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.wrapped.ProgressBarWrappedOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a cluster, or one of its folders, to a file. */
@Command(
    name = "backup",
    description = {
      "Saves the store as a snapshot in an encrypted restic repository, with --to. Otherwise it writes all objects of the store or of a folder to a tar file.",
      "An admin's backup includes held objects. An admin's backup of the whole store also includes tokens and bucket settings.",
      "It fails if there is nothing to save. If a part of the store cannot be read, it saves the rest and fails.",
      "An object that changes during the backup is saved as it was either before or after the change. See also kittenfs restore."
    })
public final class Backup extends ClientCommand {
  @Parameters(
      arity = "0..2",
      paramLabel = "[kv:FOLDER] FILE",
      hideParamSyntax = true,
      description = "File to create; a dash for standard output.")
  private List<String> folderAndFileArguments = new ArrayList<>();

  @Option(
      names = "--to",
      paramLabel = "TARGET",
      description =
          "Add a snapshot to the repository in this directory, or at s3:https://HOST/BUCKET/FOLDER, and make the repository if needed. Needs an admin's token and KITTEN_BACKUP_PASSWORD; for S3 also AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.")
  private String target;

  @Option(
      names = "--since",
      paramLabel = "BACKUP",
      description =
          "Leave out objects that this earlier backup has. To restore, name both backups, the earlier one first.")
  private Path earlierBackup;

  @Mixin private Selection selection;

  public Backup(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys wholeStore) throws IOException {
    if (target != null) {
      if (!folderAndFileArguments.isEmpty()
          || earlierBackup != null
          || selection.needsKeyListing()) {
        throw usageError("--to saves the whole store, and takes no other argument or flag.");
      }
      return new SnapshotBackup(this, wholeStore, target).run();
    }
    if (folderAndFileArguments.isEmpty()) {
      throw usageError("Name a file to create, or a repository with --to.");
    }
    String folder = folder();
    Optional<Path> file = file();
    FailureLog failures = new FailureLog(messages());
    try (Archive before =
        earlierBackup == null ? null : TarArchive.read(earlierBackup, context().in())) {
      BackupSource source = BackupSource.open(wholeStore, folder, failures);
      source.requireObjects(
          id -> before != null && before.manifest().filter(it -> it.isOfStore(id)).isPresent());
      requireUsefulPatterns(source.keys(), folder);
      BackupRun run =
          new BackupRun(
              source,
              selection,
              Optional.ofNullable(before).filter(it -> canContinue(it, source.keys())),
              failures,
              Spool::create);
      if (selection.isDryRun()) {
        run.preview(key -> Selection.printDryRunLine(this, "save", "kv:" + key));
        printSummary(run);
      } else {
        Manifest manifest =
            file.isPresent() ? create(run, file.get()) : write(run, new StandardOutput());
        printSummary(run);
        if (manifest.settings().filter(SettingsDocument::hasTokens).isPresent()) {
          messages()
              .println(
                  "Keep a copy of the store's secret: only it opens the saved tokens. It is the file cluster-secret in the server's data directory, unless a variable or flag gives the server its secret.");
        }
        messages().println(printable(manifest.omissionsMessage(List.of(), false)));
      }
    }
    return failures.exitCode();
  }

  /**
   * Warns and returns false if the earlier backup is of another store. A refusal would leave a
   * store that was just restored without its nightly backups.
   */
  private boolean canContinue(Archive earlier, RemoteKeys keys) {
    if (earlier.manifest().filter(it -> it.isOfOtherStoreThan(keys.storeId())).isEmpty()) {
      return true;
    }
    messages()
        .println(
            printable(
                "Warning: %s is of another store, so this is a full backup. Restore it alone."
                    .formatted(earlier)));
    return false;
  }

  private void printSummary(BackupRun run) {
    messages().println(run.summary());
    run.exclusions().forEach(messages()::println);
  }

  private void requireUsefulPatterns(RemoteKeys keys, String folder) throws IOException {
    new PatternCheck(this, keys, selection).requireRelativePatterns(List.of("kv:" + folder));
    if (selection.excludesAny()
        && !keys.isEmpty(folder)
        && !keys.hasAny(folder, key -> !selection.excludes(key, folder))) {
      throw new CommandFailure(
          "--exclude leaves out every object below kv:"
              + printable(folder)
              + ". No backup was made.",
          CommandFailure.NOT_FOUND);
    }
  }

  @Override
  protected boolean mayLoseItsReader() {
    return selection.isDryRun();
  }

  private String folder() {
    if (folderAndFileArguments.size() == 1) {
      return "";
    }
    if (!isRemote(folderAndFileArguments.get(0))) {
      throw usageError(
          "Name a folder such as kv:photos/ before the file, or none for all objects.");
    }
    return RemoteKeys.folder(keyOrFolder(folderAndFileArguments.get(0)));
  }

  /** The file to create; empty for standard output. */
  private Optional<Path> file() throws IOException {
    String name = folderAndFileArguments.get(folderAndFileArguments.size() - 1);
    if (name.equals(StandardOutput.NAME)) {
      return Optional.empty();
    }
    if (S3Address.isMeant(name)) {
      throw usageError("To save the store on an S3 server, write --to before its address.");
    }
    Path file = localPath(name);
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw usageError(file + " exists.");
    }
    NodeDirectories.requireOutside(file);
    return Optional.of(file);
  }

  /**
   * Writes the backup to a new file, which gets its final name only when it is complete and synced
   * to disk.
   */
  private Manifest create(BackupRun run, Path file) throws IOException {
    Path directory = file.toAbsolutePath().getParent().toRealPath();
    PartFile.removeAbandoned(directory);
    try (PartFile part = new PartFile(directory, true)) {
      Manifest manifest = write(run, part.out());
      part.sync();
      Files.move(part.path(), file);
      Directories.sync(directory);
      return manifest;
    } catch (FileAlreadyExistsException e) {
      throw new CommandFailure(file + " was created by another program meanwhile.");
    }
  }

  private Manifest write(BackupRun run, OutputStream out) throws IOException {
    try (ProgressBar progress = Progress.ofBytes("backup", Progress.UNKNOWN)) {
      OutputStream buffered =
          new BufferedOutputStream(new ProgressBarWrappedOutputStream(out, progress), 64 << 10);
      Manifest manifest =
          run.write(new TarWriter(buffered, context().clock()), context().clock().instant());
      buffered.flush();
      return manifest;
    }
  }
}
