package io.kittenfs.app.backup;

import io.kittenfs.app.client.ClientCommand;
import io.kittenfs.app.client.CommandContext;
import io.kittenfs.app.client.CommandFailure;
import io.kittenfs.app.client.FailureLog;
import io.kittenfs.app.client.RemoteKeys;
import io.kittenfs.app.client.StandardOutput;
import io.kittenfs.error.ErrorCode;
import io.kittenfs.files.Directories;
import io.kittenfs.model.GivenTimes;
import io.kittenfs.model.Key;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import okhttp3.Response;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes all keys of a cluster to a file. */
@Command(
    name = "backup",
    description = {
      "Writes all keys of the cluster to a tar file, while clients read and write.",
      "A key that changes meanwhile is saved with one of its values. Restore: kittenfs restore."
    })
public final class Backup extends ClientCommand {
  @Parameters(paramLabel = "FILE", description = "File to create; a dash for standard output.")
  private Path file;

  @Option(
      names = "--since",
      paramLabel = "BACKUP",
      description =
          "Leave out values that this earlier backup has. To restore, name it before the new"
              + " one.")
  private Path since;

  private long copied;
  private long bytes;
  private long unchanged;

  public Backup(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    FailureLog failures = new FailureLog(messages());
    if (file.toString().equals(StandardOutput.NAME)) {
      write(keys, new StandardOutput(), failures);
    } else if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw wrong(file + " exists.");
    } else {
      create(keys, failures);
    }
    messages()
        .printf(
            "%,d keys saved (%,d bytes), %,d unchanged (earlier backup: %s)%s%n",
            copied,
            bytes,
            unchanged,
            since == null ? "none" : since,
            failures.count() == 0 ? "" : ", %,d failed".formatted(failures.count()));
    return failures.exitCode();
  }

  /** The file gets its name only when it is complete and on the disk. */
  private void create(RemoteKeys keys, FailureLog failures) throws IOException {
    Path directory = file.toAbsolutePath().getParent().toRealPath();
    // Only its owner can read a temporary file.
    Path part = Files.createTempFile(directory, ".kittenfs-backup-", ".part");
    part.toFile().deleteOnExit();
    try {
      try (FileChannel channel = FileChannel.open(part, StandardOpenOption.WRITE)) {
        write(keys, Channels.newOutputStream(channel), failures);
        channel.force(true);
      }
      Files.move(part, file);
      Directories.sync(directory);
    } catch (FileAlreadyExistsException e) {
      throw new CommandFailure(file + " was created by another program meanwhile.");
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private void write(RemoteKeys keys, OutputStream out, FailureLog failures) throws IOException {
    OutputStream buffered = new BufferedOutputStream(out, 64 << 10);
    try (Archive.Keys before = since == null ? null : Archive.read(since).keys();
        ArchiveWriter archive = new ArchiveWriter(buffered)) {
      keys.salvage(
          entry -> {
            Archive.Line line = new Archive.Line(Key.of(entry.key()), entry.etag(), entry.times());
            if (before != null && before.has(line)) {
              archive.list(line);
              unchanged++;
            } else {
              save(keys, line, archive, failures);
            }
          });
      archive.finish();
    }
    buffered.flush();
  }

  private void save(
      RemoteKeys keys, Archive.Line listed, ArchiveWriter archive, FailureLog failures)
      throws IOException {
    Key key = listed.key();
    try (Response value = keys.send("GET", key.text())) {
      archive.add(key.text(), value);
      // The list has milliseconds, but the key may have changed since.
      archive.list(listed.etag().equals(value.header("ETag")) ? listed : line(key, value));
      copied++;
      bytes += value.body().contentLength();
    } catch (CommandFailure e) {
      if (e.concernsAllKeys()) {
        throw e;
      }
      // A missing key was deleted since it was listed.
      if (!e.is(ErrorCode.NOT_FOUND)) {
        failures.add("kv:" + key.text(), e);
        archive.list(Archive.Line.ofUnsaved(key));
      }
    }
  }

  private static Archive.Line line(Key key, Response value) {
    return new Archive.Line(
        key,
        value.header("ETag"),
        new GivenTimes(
            Archive.httpDate(value.header("Last-Modified")),
            Archive.httpDate(value.header("Expires"))));
  }
}
