package io.kittenfs.commands.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import io.kittenfs.api.internal.ApiJson;
import io.kittenfs.commands.CommandFailure;
import io.kittenfs.commands.Sequence;
import io.kittenfs.commands.TempFiles;
import io.kittenfs.commands.legacy.OldBackups;
import io.kittenfs.error.KittenException;
import io.kittenfs.model.Key;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Keys in ascending order, as lines of JSON in a temporary file. Not thread-safe. */
final class KeyList implements Closeable {
  private static final ObjectMapper JSON = ApiJson.builder().build();

  private static final int MAX_LINE_BYTES = 256 << 10;

  private final String backupName;
  private final TempFiles tempFiles;

  /** The file and its stream are null while the list is empty. */
  private Path file;

  private OutputStream out;

  /**
   * @param backupName what messages call the backup
   */
  KeyList(String backupName, TempFiles tempFiles) {
    this.backupName = backupName;
    this.tempFiles = tempFiles;
  }

  private OutputStream out() throws IOException {
    if (out == null) {
      file = tempFiles.create();
      out = new BufferedOutputStream(Files.newOutputStream(file));
    }
    return out;
  }

  void add(KeyLine line) throws IOException {
    out().write(JSON.writeValueAsString(line.json()).getBytes(StandardCharsets.UTF_8));
    out().write('\n');
  }

  /**
   * Adds the {@link #bytes} of a list. Refuses a line that no backup has, and that may fill the
   * heap.
   */
  void addAll(InputStream lines) throws IOException {
    byte[] buffer = new byte[8 << 10];
    int lineBytes = 0;
    for (int count = lines.read(buffer); count >= 0; count = lines.read(buffer)) {
      for (int i = 0; i < count; i++) {
        lineBytes = buffer[i] == '\n' ? 0 : lineBytes + 1;
      }
      if (lineBytes > MAX_LINE_BYTES) {
        throw new CommandFailure("its list of objects is damaged");
      }
      out().write(buffer, 0, count);
    }
  }

  /** Adds all lines to another list. */
  void copyTo(KeyList other) throws IOException {
    if (out != null) {
      bytes().copyTo(other.out());
    }
  }

  ByteSource bytes() throws IOException {
    if (out == null) {
      return ByteSource.empty();
    }
    out.flush();
    return MoreFiles.asByteSource(file);
  }

  Reader open() throws IOException {
    BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(bytes().openStream(), StandardCharsets.UTF_8.newDecoder()));
    return new Reader(() -> parse(lines), lines);
  }

  private Optional<KeyLine> parse(BufferedReader lines) throws IOException {
    try {
      String line = lines.readLine();
      return line == null
          ? Optional.empty()
          : Optional.of(KeyLine.of(JSON.readValue(OldBackups.keyLine(line), KeyLine.Json.class)));
    } catch (CharacterCodingException | JsonProcessingException | KittenException e) {
      throw new CommandFailure("The list of objects in " + backupName + " is damaged.");
    }
  }

  @Override
  public void close() throws IOException {
    if (out != null) {
      try {
        out.close();
      } finally {
        Files.deleteIfExists(file);
      }
    }
  }

  /** Gives the lines of a list in turn; nothing after the last. */
  interface Lines {
    Optional<KeyLine> next() throws IOException;
  }

  /** Reads a list once. Not thread-safe. */
  static final class Reader implements Closeable {
    private final Lines lines;
    private final Closeable source;
    private Optional<KeyLine> next;

    /**
     * @param source is closed together with this reader
     */
    Reader(Lines lines, Closeable source) throws IOException {
      this.lines = lines;
      this.source = source;
      next = lines.next();
    }

    static Reader ofNothing() throws IOException {
      return new Reader(Optional::empty, () -> {});
    }

    /** The next key; empty after the last one. */
    Optional<KeyLine> read() throws IOException {
      Optional<KeyLine> line = next;
      if (line.isPresent()) {
        next = lines.next();
      }
      return line;
    }

    /** Reads all lines that are left. */
    void forEach(Sequence.Visitor<? super KeyLine> visitor) throws IOException {
      while (hasNext()) {
        visitor.visit(read().orElseThrow());
      }
    }

    /** The line that {@link #read} returns next. */
    Optional<KeyLine> peek() {
      return next;
    }

    boolean hasNext() {
      return next.isPresent();
    }

    /** Whether the next key comes before this one. */
    boolean isBefore(Key key) {
      return next.filter(line -> line.key().compareTo(key) < 0).isPresent();
    }

    /** Reads up to a key, and returns its line if the list has it. */
    Optional<KeyLine> find(Key key) throws IOException {
      while (isBefore(key)) {
        next = lines.next();
      }
      return next.filter(line -> line.key().equals(key)).isPresent() ? read() : Optional.empty();
    }

    /** Reads a list of histories up to a version of a key, and returns whether the list has it. */
    boolean has(KeyLine wanted) throws IOException {
      while (isBefore(wanted.key())
          || next.filter(
                  line -> line.key().equals(wanted.key()) && line.id().compareTo(wanted.id()) > 0)
              .isPresent()) {
        next = lines.next();
      }
      return next.filter(
              line -> line.key().equals(wanted.key()) && line.etag().equals(wanted.etag()))
          .isPresent();
    }

    @Override
    public void close() throws IOException {
      source.close();
    }
  }
}
