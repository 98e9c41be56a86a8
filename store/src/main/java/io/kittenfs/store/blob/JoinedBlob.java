package io.kittenfs.store.blob;

import io.kittenfs.files.SyncedFile;
import io.kittenfs.store.value.BlobId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A blob that is a directory: hard links to the files of its parts, named by their ids, and an
 * index. For each part, the index has the offset of its end in the value (8) and its id (32). Only
 * one part is open at a time.
 */
final class JoinedBlob implements BlobReader {
  private static final String INDEX = "index";
  private static final int ENTRY_BYTES = Long.BYTES + BlobId.BYTES;

  private final Path directory;
  private final FileChannel index;
  private final Runnable onClose;
  private final long partCount;
  private final long size;
  private long position;
  private long end;
  private boolean isClosed;

  /** The open part; null between parts. */
  private BlobFile part;

  private JoinedBlob(Path directory, FileChannel index, Runnable onClose) throws IOException {
    this.directory = directory;
    this.index = index;
    this.onClose = onClose;
    this.partCount = index.size() / ENTRY_BYTES;
    this.size = startOf(partCount);
    this.end = size;
  }

  /** Opens a directory, which must stay until {@code onClose} runs. */
  static JoinedBlob open(Path directory, Runnable onClose) throws IOException {
    FileChannel index = FileChannel.open(directory.resolve(INDEX));
    try {
      return new JoinedBlob(directory, index, onClose);
    } catch (IOException e) {
      index.close();
      throw e;
    }
  }

  /** Whether there is a joined blob at a path. */
  static boolean isAt(Path path) {
    return path.resolve(INDEX).toFile().isFile();
  }

  /**
   * Creates the directory of a joined blob with durable content.
   *
   * @throws IOException also when a part is missing or has too many links, or the file system has
   *     no hard links
   */
  static void create(Path directory, List<PartFile> parts) throws IOException {
    Files.createDirectory(directory);
    Set<BlobId> linked = new HashSet<>();
    ByteBuffer entries = ByteBuffer.allocate(parts.size() * ENTRY_BYTES);
    long size = 0;
    for (PartFile part : parts) {
      if (linked.add(part.id())) {
        Files.createLink(directory.resolve(part.id().hex()), part.path());
      }
      size += part.size();
      entries.putLong(size).put(part.id().bytes());
    }
    SyncedFile.replace(directory.resolve(INDEX), entries.array());
  }

  /**
   * The files of this blob, in their order.
   *
   * @throws IOException also when one is missing or does not fit the index
   */
  List<PartFile> parts() throws IOException {
    List<PartFile> parts = new ArrayList<>();
    for (long number = 0; number < partCount; number++) {
      PartFile listed = listedPart(number);
      openPart(listed).close();
      parts.add(listed);
    }
    return parts;
  }

  private PartFile listedPart(long number) throws IOException {
    ByteBuffer entry = BlobFile.readFully(index, number * ENTRY_BYTES, ENTRY_BYTES);
    long partSize = entry.getLong() - startOf(number);
    String id = StandardCharsets.US_ASCII.decode(entry).toString();
    if (!BlobId.isHex(id)) {
      throw damagedIndex();
    }
    return new PartFile(new BlobId(id), directory.resolve(id), partSize);
  }

  private static IOException damagedIndex() {
    return new IOException("the index of the parts is damaged");
  }

  private static BlobFile openPart(PartFile listed) throws IOException {
    BlobFile file = PartFile.open(listed.path(), listed.id());
    if (file.size() != listed.size()) {
      file.close();
      throw new IOException(
          "the part " + listed.id().hex() + " has another size than the index says");
    }
    return file;
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public boolean hasChecksums() {
    return true;
  }

  @Override
  public synchronized void select(long offset, long length) {
    position = offset;
    end = offset + length;
    if (part != null) {
      part.select(0, 0);
    }
  }

  /** Synchronized, because a client that disconnects closes this from another thread. */
  @Override
  public synchronized int read(ByteBuffer target) throws IOException {
    if (position == end) {
      return -1;
    }
    int read = part == null ? -1 : part.read(target);
    if (read < 0) {
      closePart();
      openAtPosition();
      read = part.read(target);
    }
    position += read;
    return read;
  }

  private void openAtPosition() throws IOException {
    long number = 0;
    for (long last = partCount - 1; number < last; ) {
      long middle = (number + last + 1) / 2;
      if (startOf(middle) <= position) {
        number = middle;
      } else {
        last = middle - 1;
      }
    }
    long start = startOf(number);
    PartFile listed = listedPart(number);
    long partEnd = start + listed.size();
    if (partEnd <= position) {
      throw damagedIndex();
    }
    part = openPart(listed);
    part.select(position - start, Math.min(end, partEnd) - position);
  }

  private long startOf(long partIndex) throws IOException {
    return partIndex == 0
        ? 0
        : BlobFile.readFully(index, (partIndex - 1) * ENTRY_BYTES, Long.BYTES).getLong();
  }

  private void closePart() throws IOException {
    if (part != null) {
      part.close();
      part = null;
    }
  }

  @Override
  public boolean isOpen() {
    return index.isOpen();
  }

  @Override
  public synchronized void close() throws IOException {
    if (!isClosed) {
      isClosed = true;
      try (index) {
        closePart();
      } finally {
        onClose.run();
      }
    }
  }
}
