package io.kittenfs.commands.restic;

import com.google.common.hash.HashCode;
import com.google.common.io.Closer;
import io.kittenfs.commands.TempFiles;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The packs of a repository and their blobs, with what this run has found out about them. Not
 * thread-safe.
 */
final class Index implements Closeable {
  /** Stands for the file of a pack that no index file names. */
  static final int NO_FILE = -1;

  // The columns of a pack.
  private static final int FIRST_BLOB = 0;
  private static final int BLOB_COUNT = 1;
  private static final int FILE = 2;
  private static final int PACK_FLAGS = 3;

  // The columns of a blob.
  private static final int PACK = 0;
  private static final int TYPE = 1;
  private static final int OFFSET = 2;
  private static final int LENGTH = 3;
  private static final int PLAIN_LENGTH = 4;
  private static final int BLOB_FLAGS = 5;

  private final Closer tables = Closer.create();
  private final IdTable packs;
  private final IdTable blobs;
  private int damagedCopyCount;

  /** What is known of a pack or of a copy of a blob. */
  enum Flag {
    /** The last listing of the packs has shown it. */
    LISTED,
    /** Its file is missing, or has wrong bytes. */
    DAMAGED,
    /** A snapshot needs it. */
    USED,
    /** It is about to be deleted. */
    OBSOLETE;

    private int bit() {
      return switch (this) {
        case LISTED -> 1;
        case DAMAGED -> 2;
        case USED -> 4;
        case OBSOLETE -> 8;
      };
    }
  }

  Index(TempFiles tempFiles) throws IOException {
    packs = tables.register(new IdTable(tempFiles, PACK_FLAGS + 1));
    blobs = tables.register(new IdTable(tempFiles, BLOB_FLAGS + 1));
  }

  /**
   * Adds a pack that the index lacks.
   *
   * @param file the number of the index file that names it
   */
  Pack add(HashCode id, List<Blob> content, int file) throws IOException {
    int pack = packs.add(id);
    packs.set(pack, FIRST_BLOB, blobs.size());
    packs.set(pack, BLOB_COUNT, content.size());
    packs.set(pack, FILE, file);
    for (Blob blob : content) {
      int row = blobs.add(blob.id());
      blobs.set(row, PACK, pack);
      blobs.set(row, TYPE, blob.type() == Blob.Type.TREE ? 1 : 0);
      blobs.set(row, OFFSET, blob.offset());
      blobs.set(row, LENGTH, blob.length());
      blobs.set(row, PLAIN_LENGTH, blob.plainLength());
    }
    return new Pack(pack);
  }

  /** The packs that the index has now. */
  Iterable<Pack> packs() {
    int count = packs.size();
    return () -> IntStream.range(0, count).mapToObj(Pack::new).iterator();
  }

  Optional<Pack> pack(HashCode id) {
    return packs.rowsOf(id).stream().findFirst().map(Pack::new);
  }

  /** The copies of a blob that are not known to be damaged. */
  List<Copy> goodCopies(HashCode id, Blob.Type type) {
    List<Copy> copies = new ArrayList<>(1);
    for (int row : blobs.rowsOf(id)) {
      Copy copy = new Copy(row);
      if (copy.type() == type && !copy.is(Flag.DAMAGED)) {
        copies.add(copy);
      }
    }
    return copies;
  }

  /** How many copies of blobs have been marked as damaged. */
  int damagedCopyCount() {
    return damagedCopyCount;
  }

  @Override
  public void close() throws IOException {
    tables.close();
  }

  /** A pack of this index. */
  final class Pack {
    private final int row;

    private Pack(int row) {
      this.row = row;
    }

    HashCode id() {
      return packs.id(row);
    }

    String path() {
      return Repository.pathOf(Repository.PACKS, id());
    }

    List<Copy> copies() {
      int first = packs.get(row, FIRST_BLOB);
      return IntStream.range(first, first + packs.get(row, BLOB_COUNT))
          .mapToObj(Copy::new)
          .toList();
    }

    List<Blob> blobs() {
      return copies().stream().map(Copy::blob).toList();
    }

    int file() {
      return packs.get(row, FILE);
    }

    void setFile(int file) {
      packs.set(row, FILE, file);
    }

    boolean is(Flag flag) {
      return (packs.get(row, PACK_FLAGS) & flag.bit()) != 0;
    }

    void set(Flag flag, boolean value) {
      int others = packs.get(row, PACK_FLAGS) & ~flag.bit();
      packs.set(row, PACK_FLAGS, others | (value ? flag.bit() : 0));
    }
  }

  /** A blob in one pack. */
  final class Copy {
    private final int row;

    private Copy(int row) {
      this.row = row;
    }

    Pack pack() {
      return new Pack(blobs.get(row, PACK));
    }

    private Blob.Type type() {
      return blobs.get(row, TYPE) == 1 ? Blob.Type.TREE : Blob.Type.DATA;
    }

    Blob blob() {
      return new Blob(
          blobs.id(row),
          type(),
          blobs.get(row, OFFSET),
          blobs.get(row, LENGTH),
          blobs.get(row, PLAIN_LENGTH));
    }

    boolean is(Flag flag) {
      return (blobs.get(row, BLOB_FLAGS) & flag.bit()) != 0;
    }

    /** Sets a flag of this copy, and of its pack. */
    void mark(Flag flag) {
      if (flag == Flag.DAMAGED && !is(flag)) {
        damagedCopyCount++;
      }
      blobs.set(row, BLOB_FLAGS, blobs.get(row, BLOB_FLAGS) | flag.bit());
      pack().set(flag, true);
    }
  }
}
