package io.kittenfs.commands.restic;

import com.google.common.hash.HashCode;
import com.google.common.io.ByteSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The end of a pack, which lists its blobs: the encrypted entries, and then their length. */
final class PackHeader {
  private static final int TREE_BIT = 1;
  private static final int COMPRESSED_BIT = 2;
  private static final int ID_BYTES = 32;

  /** The limit of restic. */
  private static final int MAX_BYTES = 17 << 20;

  private PackHeader() {}

  private static int entryBytes(Blob blob) {
    return 1 + Integer.BYTES * (blob.plainLength() > 0 ? 2 : 1) + ID_BYTES;
  }

  /** The size of the pack that has exactly these blobs. */
  static long packSize(List<Blob> blobs) {
    return blobs.stream().mapToLong(blob -> (long) blob.length() + entryBytes(blob)).sum()
        + CipherKey.OVERHEAD
        + Integer.BYTES;
  }

  static void write(List<Blob> blobs, Repository repository, OutputStream pack) throws IOException {
    ByteBuffer entries =
        littleEndian(new byte[blobs.stream().mapToInt(PackHeader::entryBytes).sum()]);
    for (Blob blob : blobs) {
      boolean isCompressed = blob.plainLength() > 0;
      entries.put(
          (byte)
              ((blob.type() == Blob.Type.TREE ? TREE_BIT : 0)
                  | (isCompressed ? COMPRESSED_BIT : 0)));
      entries.putInt(blob.length());
      if (isCompressed) {
        entries.putInt(blob.plainLength());
      }
      entries.put(blob.id().asBytes());
    }
    repository.key().seal(ByteSource.wrap(entries.array()), pack, repository.around().random());
    pack.write(
        littleEndian(new byte[Integer.BYTES])
            .putInt(entries.capacity() + CipherKey.OVERHEAD)
            .array());
  }

  /** The blobs of a pack of this size; empty if the pack is gone, or its header is damaged. */
  static Optional<List<Blob>> read(Repository repository, HashCode pack, long size)
      throws IOException {
    String path = Repository.pathOf(Repository.PACKS, pack);
    long end = size - Integer.BYTES;
    if (end < CipherKey.OVERHEAD || size > Integer.MAX_VALUE) {
      return Optional.empty();
    }
    try (Buffer sealed = repository.newBuffer()) {
      repository.storage().read(path, Optional.of(new Storage.Range(end, Integer.BYTES)), sealed);
      int length = sealed.size() < Integer.BYTES ? 0 : littleEndian(sealed.bytes().read()).getInt();
      if (length < CipherKey.OVERHEAD || length > Math.min(end, MAX_BYTES)) {
        return Optional.empty();
      }
      repository.storage().read(path, Optional.of(new Storage.Range(end - length, length)), sealed);
      ByteArrayOutputStream entries = new ByteArrayOutputStream();
      return repository.key().unseal(sealed.bytes(), entries)
          ? Optional.of(parse(littleEndian(entries.toByteArray())))
              .filter(blobs -> packSize(blobs) == size)
          : Optional.empty();
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  private static List<Blob> parse(ByteBuffer entries) {
    List<Blob> blobs = new ArrayList<>();
    for (int offset = 0; entries.hasRemaining(); offset += blobs.getLast().length()) {
      byte bits = entries.get();
      int length = entries.getInt();
      int plainLength = (bits & COMPRESSED_BIT) == 0 ? 0 : entries.getInt();
      byte[] id = new byte[ID_BYTES];
      entries.get(id);
      Blob.Type type = (bits & TREE_BIT) == 0 ? Blob.Type.DATA : Blob.Type.TREE;
      blobs.add(new Blob(HashCode.fromBytes(id), type, offset, length, plainLength));
    }
    return blobs;
  }

  private static ByteBuffer littleEndian(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
