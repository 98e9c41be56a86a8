package io.kittenfs.commands.backup;

import com.google.common.io.ByteSource;
import com.google.common.io.CountingOutputStream;
import io.kittenfs.client.Value;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.StoredFields;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Writes a {@link TarArchive}. Not thread-safe. */
final class TarWriter implements ArchiveWriter {

  private final TarArchiveOutputStream tar;
  private final InstantSource clock;

  /** Writes to a stream, which stays open. */
  TarWriter(OutputStream out, InstantSource clock) {
    this.clock = clock;
    tar = new TarArchiveOutputStream(out, "UTF-8");
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    tar.setAddPaxHeadersForNonAsciiNames(true);
  }

  @Override
  public void write(String runName, KeyLine line, Value value) throws IOException {
    long size = value.size();
    String key = line.key().text();
    // Former values get other names, or tar would unpack them over the present value.
    boolean isFormer = Section.ofRun(runName) == Section.HISTORY;
    TarArchiveEntry entry =
        entry(FileNames.pathOf(isFormer ? "kittenfs-history/" + line.id() + "/" + key : key), size);
    line.times().modified().map(FileTime::from).ifPresent(entry::setLastModifiedTime);
    if (isFormer) {
      entry.addPaxHeader(TarArchive.VERSION_HEADER, line.id());
    }
    if (!runName.equals(TarArchive.FIRST_RUN)) {
      entry.addPaxHeader(TarArchive.RUN_HEADER, runName);
    }
    entry.addPaxHeader(TarArchive.KEY_HEADER, key);
    entry.addPaxHeader(TarArchive.ETAG_HEADER, line.etag());
    entry.addPaxHeader(TarArchive.DIGEST_HEADER, value.header("Repr-Digest").orElseThrow());
    for (String name : StoredFields.NAMES) {
      value
          .header(name)
          .ifPresent(text -> entry.addPaxHeader(TarArchive.HEADER_PREFIX + name, text));
    }
    tar.putArchiveEntry(entry);
    CountingOutputStream written = new CountingOutputStream(tar);
    try {
      RemoteKeys.copy(value, written);
    } catch (CommandFailure e) {
      endEntry(size - written.getCount());
      throw e;
    }
    endEntry(0);
  }

  /**
   * Ends an entry. Fills its missing bytes with zeros, because the header has announced the size.
   */
  private void endEntry(long missingBytes) throws IOException {
    byte[] zeros = new byte[(int) Math.min(missingBytes, 64 << 10)];
    for (long left = missingBytes; left > 0; left -= zeros.length) {
      tar.write(zeros, 0, (int) Math.min(left, zeros.length));
    }
    tar.closeArchiveEntry();
  }

  private TarArchiveEntry entry(String name, long size) {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(size);
    entry.setLastModifiedTime(FileTime.from(clock.instant()));
    return entry;
  }

  @Override
  public void finish(Manifest manifest, KeyList formerValues, KeyList presentKeys)
      throws IOException {
    byte[] json = manifest.json();
    TarArchiveEntry entry = entry(TarArchive.MANIFEST, json.length);
    entry.addPaxHeader(TarArchive.DIGEST_HEADER, Manifest.digest(json));
    tar.putArchiveEntry(entry);
    tar.write(json);
    tar.closeArchiveEntry();
    if (formerValues.bytes().size() > 0) {
      add(Section.HISTORY.keyListEntryName(), formerValues.bytes());
    }
    add(Section.PRESENT.keyListEntryName(), presentKeys.bytes());
    tar.finish();
  }

  private void add(String name, ByteSource list) throws IOException {
    tar.putArchiveEntry(entry(name, list.size()));
    list.copyTo(tar);
    tar.closeArchiveEntry();
  }
}
