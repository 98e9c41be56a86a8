package io.kittenfs.app;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import io.kittenfs.model.Key;
import io.kittenfs.model.Metadata;
import io.kittenfs.model.RepresentationFields;
import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import okhttp3.Response;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes all keys of a cluster to a file. */
@Command(
    name = "backup",
    description = {
      "Writes all keys of the cluster to a tar file, while clients read and write.",
      "A key that changes meanwhile is saved with one of its values. Restore: kittenfs restore."
    })
final class Backup extends ClientCommand {
  @Parameters(paramLabel = "FILE", description = "File to create.")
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

  Backup(Map<String, String> environment) {
    super(environment);
  }

  @Override
  int run(RemoteKeys keys) throws IOException {
    if (Files.exists(file)) {
      throw wrong(file + " exists.");
    }
    Path list = Files.createTempFile("kittenfs-", ".keys");
    try (Archive.Keys before = since == null ? null : new Archive.Keys(since);
        TarArchiveOutputStream tar =
            new TarArchiveOutputStream(
                new BufferedOutputStream(Files.newOutputStream(file)), "UTF-8")) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
      tar.setAddPaxHeadersForNonAsciiNames(true);
      try (BufferedWriter lines = Files.newBufferedWriter(list)) {
        keys.list("", entry -> add(keys, entry, before, tar, lines));
      }
      TarArchiveEntry last = new TarArchiveEntry(Archive.LIST);
      last.setSize(Files.size(list));
      tar.putArchiveEntry(last);
      Files.copy(list, tar);
      tar.closeArchiveEntry();
    } finally {
      Files.delete(list);
    }
    messages()
        .printf(
            "%,d keys saved (%,d bytes), %,d unchanged (earlier backup: %s)%n",
            copied, bytes, unchanged, since == null ? "none" : since);
    return ExitCode.OK;
  }

  private void add(
      RemoteKeys keys,
      RemoteKeys.Entry entry,
      Archive.Keys before,
      TarArchiveOutputStream tar,
      BufferedWriter lines)
      throws IOException {
    Key key = Key.of(entry.key());
    String etag = entry.etag();
    Optional<String> known = before == null ? Optional.empty() : before.etag(key);
    if (known.filter(etag::equals).isPresent()) {
      unchanged++;
    } else {
      try (Response value = keys.send("GET", entry.key())) {
        etag = value.header("ETag");
        write(entry.key(), value, tar);
      } catch (Refusal refusal) {
        if (refusal.exitCode() == Refusal.NOT_FOUND) {
          // Deleted since it was listed.
          return;
        }
        throw refusal;
      }
    }
    lines.write(new Archive.Line(key, etag).json());
    lines.newLine();
  }

  private void write(String key, Response value, TarArchiveOutputStream tar) throws IOException {
    long size = value.body().contentLength();
    // In a tar file, a name that ends in a slash is a folder.
    TarArchiveEntry entry = new TarArchiveEntry(key.endsWith("/") ? key + "value" : key);
    entry.setSize(size);
    entry.addPaxHeader(Archive.KEY, key);
    entry.addPaxHeader(Archive.ETAG, value.header("ETag"));
    entry.addPaxHeader(Archive.DIGEST, value.header("Repr-Digest"));
    if (value.header("Expires") != null) {
      entry.addPaxHeader(Archive.EXPIRES, value.header("Expires"));
    }
    for (String name : RepresentationFields.NAMES) {
      if (value.header(name) != null) {
        entry.addPaxHeader(Archive.FIELD + name, value.header(name));
      }
    }
    tar.putArchiveEntry(entry);
    HashingInputStream hashing =
        new HashingInputStream(Hashing.sha256(), value.body().byteStream());
    hashing.transferTo(tar);
    tar.closeArchiveEntry();
    if (!Metadata.reprDigestOf(hashing.hash()).equals(value.header("Repr-Digest"))) {
      throw new Refusal("kv:" + key + " was damaged in transit; back up again.");
    }
    copied++;
    bytes += size;
  }
}
