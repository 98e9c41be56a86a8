package io.kittenfs.commands.backup;

import com.google.common.collect.PeekingIterator;
import com.google.common.io.Closer;
import io.kittenfs.commands.SortedSpool;
import io.kittenfs.commands.TempFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;

/** The files of one section of a snapshot, in the order of its list. Not thread-safe. */
final class SavedFiles implements Closeable {
  private static final Comparator<KeyLine.Json> BY_KEY =
      Comparator.comparing(
          line -> line.key().getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

  private final Comparator<KeyLine.Json> order;
  private final SortedSpool<SavedFile> spool;

  SavedFiles(Section part, TempFiles tempFiles) {
    order =
        part == Section.HISTORY
            ? BY_KEY.thenComparing(line -> line.version().id(), Comparator.reverseOrder())
            : BY_KEY;
    spool =
        new SortedSpool<>(
            SavedFile.class,
            Comparator.comparing(file -> file.details().line(), order),
            file -> SavedFile.weightOf(file.chunks()),
            tempFiles);
  }

  void add(SavedFile file) {
    spool.add(file);
  }

  KeyList.Reader openKeyList() throws IOException {
    Cursor cursor = open();
    return new KeyList.Reader(
        () ->
            cursor.files.hasNext()
                ? Optional.of(KeyLine.of(cursor.files.next().details().line()))
                : Optional.empty(),
        cursor);
  }

  Cursor open() throws IOException {
    return new Cursor();
  }

  @Override
  public void close() throws IOException {
    spool.close();
  }

  /** Looks up the values of lines, in the order of their list. */
  final class Cursor implements Closeable {
    private final Closer closer = Closer.create();
    private final PeekingIterator<SavedFile> files;

    private Cursor() throws IOException {
      files = spool.iterator(closer);
    }

    Optional<SavedFile> find(KeyLine line) {
      KeyLine.Json wanted = line.json();
      while (line.hasValue()
          && files.hasNext()
          && order.compare(files.peek().details().line(), wanted) <= 0) {
        SavedFile file = files.next();
        KeyLine.Json saved = file.details().line();
        if (saved.key().equals(wanted.key()) && saved.etag().equals(wanted.etag())) {
          return Optional.of(file);
        }
      }
      return Optional.empty();
    }

    @Override
    public void close() throws IOException {
      closer.close();
    }
  }
}
