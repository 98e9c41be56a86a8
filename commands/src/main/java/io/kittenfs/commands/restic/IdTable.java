package io.kittenfs.commands.restic;

import com.google.common.hash.HashCode;
import io.kittenfs.commands.TempFiles;
import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * A table in a temporary file that is mapped into memory. Each row has a SHA-256 and some numbers.
 * Rows are numbered in the order in which they were added, and several may have the same id. Not
 * thread-safe.
 */
final class IdTable implements Closeable {
  private static final int ID_BYTES = 32;
  private static final int FIRST_CAPACITY = 256;

  // Each row also serves as one bucket of a hash table. A link is the number of a row plus one.
  private static final int LINK_OF_BUCKET = -2;
  private static final int LINK_TO_NEXT = -1;

  private final TempFiles tempFiles;
  private final int rowBytes;
  private Mapping rows;
  private int capacity = FIRST_CAPACITY;
  private int size;

  private record Mapping(Path file, Arena arena, MemorySegment bytes) implements Closeable {
    @Override
    public void close() throws IOException {
      arena.close();
      Files.delete(file);
    }
  }

  IdTable(TempFiles tempFiles, int columns) throws IOException {
    this.tempFiles = tempFiles;
    this.rowBytes = ID_BYTES + Integer.BYTES * (2 + columns);
    this.rows = map((long) capacity * rowBytes);
  }

  @SuppressWarnings("MustBeClosedChecker") // The mapping closes its arena.
  private Mapping map(long bytes) throws IOException {
    Path file = tempFiles.create();
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      // A full disk must fail here, and not in a later access to the memory.
      ByteBuffer zeros = ByteBuffer.allocate((int) Math.min(bytes, 64 << 10));
      while (channel.position() < bytes) {
        channel.write(zeros.clear());
      }
      Arena arena = Arena.ofShared();
      return new Mapping(file, arena, channel.map(FileChannel.MapMode.READ_WRITE, 0, bytes, arena));
    } catch (IOException e) {
      Files.delete(file);
      throw e;
    }
  }

  int size() {
    return size;
  }

  /** Adds a row whose numbers are zero, and returns its number. */
  int add(HashCode id) throws IOException {
    if (size == capacity) {
      grow();
    }
    MemorySegment.copy(id.asBytes(), 0, rows.bytes(), ValueLayout.JAVA_BYTE, start(size), ID_BYTES);
    link(size, id);
    return size++;
  }

  private void grow() throws IOException {
    Mapping larger = map(2L * capacity * rowBytes);
    try (Mapping old = rows) {
      rows = larger;
      larger.bytes().copyFrom(old.bytes());
    }
    capacity *= 2;
    for (int row = 0; row < size; row++) {
      set(row, LINK_OF_BUCKET, 0);
    }
    for (int row = 0; row < size; row++) {
      link(row, id(row));
    }
  }

  private void link(int row, HashCode id) {
    set(row, LINK_TO_NEXT, get(bucketOf(id), LINK_OF_BUCKET));
    set(bucketOf(id), LINK_OF_BUCKET, row + 1);
  }

  private int bucketOf(HashCode id) {
    return id.asInt() & (capacity - 1);
  }

  /** The rows with an id, the newest first. */
  List<Integer> rowsOf(HashCode id) {
    List<Integer> found = new ArrayList<>(1);
    for (int link = get(bucketOf(id), LINK_OF_BUCKET);
        link > 0;
        link = get(link - 1, LINK_TO_NEXT)) {
      if (id(link - 1).equals(id)) {
        found.add(link - 1);
      }
    }
    return found;
  }

  HashCode id(int row) {
    byte[] bytes = new byte[ID_BYTES];
    MemorySegment.copy(rows.bytes(), ValueLayout.JAVA_BYTE, start(row), bytes, 0, ID_BYTES);
    return HashCode.fromBytes(bytes);
  }

  int get(int row, int column) {
    return rows.bytes().get(ValueLayout.JAVA_INT, positionOf(row, column));
  }

  void set(int row, int column, int value) {
    rows.bytes().set(ValueLayout.JAVA_INT, positionOf(row, column), value);
  }

  private long start(int row) {
    return (long) row * rowBytes;
  }

  private long positionOf(int row, int column) {
    return start(row) + ID_BYTES + Integer.BYTES * (2L + column);
  }

  @Override
  public void close() throws IOException {
    rows.close();
  }
}
